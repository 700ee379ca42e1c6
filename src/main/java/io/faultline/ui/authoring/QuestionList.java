package io.faultline.ui.authoring;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.rehearsal.exercise.ExerciseQuestion;
import io.faultline.ui.form.FormError;
import io.faultline.ui.form.FormModal;
import io.faultline.ui.form.FormValues;
import io.faultline.units.Plural;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// The questions of a recorded exercise, with buttons to add, edit and remove them.
final class QuestionList extends Section {

    private static final int MAX_QUESTIONS = 20;

    private final List<ExerciseQuestion> questions;
    private final Runnable changed;
    private final UnorderedList rows = new UnorderedList();
    private final NativeButton add = Controls.button("Add question…", this::addQuestion);

    QuestionList(List<ExerciseQuestion> initial, Runnable changed) {
        this.questions = new ArrayList<>(initial);
        this.changed = changed;
        addClassName("exercise-questions");
        add(
                new H3("Questions"),
                Controls.note("Optional, up to " + MAX_QUESTIONS
                        + ". For example, ask what caused the problem. With a multiple-choice or number question, "
                        + "the lab cannot be assigned as an exam, because learners could share the answer."),
                rows,
                add);
        render();
    }

    List<ExerciseQuestion> questions() {
        return List.copyOf(questions);
    }

    private void render() {
        rows.removeAll();
        for (int i = 0; i < questions.size(); i++) {
            rows.add(row(i));
        }
        rows.setVisible(!questions.isEmpty());
        add.setEnabled(questions.size() < MAX_QUESTIONS);
    }

    private ListItem row(int index) {
        ExerciseQuestion question = questions.get(index);
        Runnable edit = () -> open(
                "Edit the question",
                "Save question",
                QuestionForm.fill(question),
                edited -> questions.set(index, edited));
        var actions = Controls.box(
                "lab-actions",
                Controls.button("Edit…", edit, "small"),
                Controls.button("Remove", () -> change(() -> questions.remove(index)), "small"));
        actions.getElement().setAttribute("role", "group").setAttribute("aria-label", question.ask());
        String facts = Plural.of(question.points(), "point", "points") + " · " + describeAnswer(question);
        return new ListItem(new Div(new Span(question.ask()), Controls.note(facts)), actions);
    }

    private static String describeAnswer(ExerciseQuestion question) {
        return switch (question) {
            case ExerciseQuestion.MultipleChoice choice ->
                "Correct: " + choice.options().get(choice.correct());
            case ExerciseQuestion.Numeric number ->
                "Correct: "
                        + BigDecimal.valueOf(number.answer())
                                .stripTrailingZeros()
                                .toPlainString() + " " + number.unit();
            case ExerciseQuestion.FreeText _ -> "Written answer, graded by you";
        };
    }

    private void addQuestion() {
        open("Add a question", "Add question", QuestionForm.create().defaults(), questions::add);
    }

    private void open(String title, String verb, FormValues initial, Consumer<ExerciseQuestion> store) {
        Function<FormValues, List<FormError>> submit = values -> {
            change(() -> store.accept(QuestionForm.read(values)));
            return List.of();
        };
        new FormModal(title, verb, initial, submit).open();
    }

    private void change(Runnable edit) {
        edit.run();
        render();
        add.focus();
        changed.run();
    }
}
