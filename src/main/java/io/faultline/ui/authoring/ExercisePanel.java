package io.faultline.ui.authoring;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Span;
import io.faultline.authoring.AuthoringException;
import io.faultline.authoring.ExerciseInput;
import io.faultline.authoring.RecordedExercises;
import io.faultline.authoring.SolutionRecording;
import io.faultline.rehearsal.exercise.ExerciseProposal;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Told;
import io.faultline.ui.form.FormPanel;
import java.util.List;
import java.util.Optional;

/// The form of a recorded exercise. It saves the input as it is typed, and generates the lab.
final class ExercisePanel extends Div {

    private static final int SAVE_DELAY_MILLIS = 600;

    private final RecordedExercises exercises;
    private final SolutionRecording recording;
    private final QuestionList questions;
    private final ExerciseForm form;
    private final FormPanel fields;
    private final Div inputs = new Div();
    private final Span summary = new Span();
    private final Span saveState = new Span();
    private final Told told = new Told();
    private ExerciseInput saved;
    private boolean generating;

    ExercisePanel(RecordedExercises exercises, SolutionRecording recording, ExerciseProposal proposal) {
        this.exercises = exercises;
        this.recording = recording;
        Optional<ExerciseInput> stored = exercises.findInput(recording.id());
        questions = new QuestionList(
                stored.map(input -> input.selection().questions()).orElse(List.of()), this::questionsChanged);
        form = new ExerciseForm(proposal, questions::questions);
        fields = new FormPanel(stored.map(form::restore).orElseGet(form::defaults));
        saved = form.input(fields.values());
        fields.onChange(_ -> showSummary());
        fields.getElement().addEventListener("input", _ -> save()).debounce(SAVE_DELAY_MILLIS);
        fields.getElement().addEventListener("change", _ -> save());
        inputs.add(fields, questions);
        summary.getElement().setAttribute("role", "status");
        saveState.addClassNames("dim", "s");
        String verb = exercises.findLab(recording.id()).isPresent() ? "Update lab" : "Create lab";
        var actions = Controls.box("lab-actions", Controls.button(verb, this::submit, "primary"), summary, saveState);
        add(new H2("Exercise"), inputs, Controls.box("exercise-footer", told, actions));
        showSummary();
        fields.focusFirstField();
    }

    private void showSummary() {
        summary.setText(form.summarize(fields.values()));
        if (!form.input(fields.values()).equals(saved)) {
            saveState.setText("");
        }
    }

    private void questionsChanged() {
        fields.setValues(fields.values()); // recalculates the automatic points
        save();
    }

    private void save() {
        ExerciseInput input = form.input(fields.values());
        if (input.equals(saved)) {
            return;
        }
        try {
            exercises.saveInput(recording.id(), input);
            saved = input;
            saveState.setText("Input saved");
            told.hush();
        } catch (AuthoringException refused) {
            told.refuse("Your input was not saved.", refused.reason());
        }
    }

    private void submit() {
        if (generating || !fields.validate()) {
            return;
        }
        save();
        reportRefusal(() -> {
            if (exercises
                    .findLab(recording.id())
                    .filter(lab -> lab.draftVersion() != recording.labVersion())
                    .isEmpty()) {
                generate();
                return;
            }
            String text = "The lab was changed in the editor, and updating replaces all its files. "
                    + "You can restore them for 24 hours under Own labs > Deleted.";
            new Question(
                            "Replace the changes made in the editor?",
                            text,
                            "Cancel",
                            "Replace files",
                            () -> reportRefusal(this::generate))
                    .open();
        });
    }

    private void generate() {
        var request = exercises.generate(recording.id(), form.selection(fields.values()));
        setGenerating(true);
        Controls.await(
                this,
                request,
                () -> setGenerating(false),
                files -> reportRefusal(() -> Desk.go(OwnLabsView.pathOf(exercises.saveLab(recording.id(), files)))),
                this::refuse);
    }

    private void setGenerating(boolean running) {
        generating = running;
        inputs.getElement().setAttribute("inert", running);
        if (running) {
            told.note("Generating the lab and testing it with wrong solutions…", "Keep this page open.");
        } else {
            told.hush();
        }
    }

    private void reportRefusal(Runnable action) {
        try {
            action.run();
        } catch (AuthoringException refused) {
            refuse(refused.reason());
        }
    }

    private void refuse(String reason) {
        told.refuse("The lab was not generated.", reason);
    }
}
