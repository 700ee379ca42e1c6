package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.course.Rubrics;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.ManualQuestion;
import io.faultline.course.assignments.RubricEdit;
import io.faultline.course.assignments.RubricPreview;
import io.faultline.course.classes.CourseClass;
import io.faultline.lab.Question;
import io.faultline.lab.RubricItem;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.source.ProblemException;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.course.grades.CheckNames;
import io.faultline.ui.field.LinesField;
import io.faultline.units.Plural;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Shows and edits the rubric of one manually graded question.
final class RubricPane extends Section {

    private static final int LONGEST = 20_000;

    private final Rubrics rubrics;
    private final CourseClass courseClass;
    private final Assignment given;
    private final ManualQuestion question;
    private final boolean editable;
    private final Told told = new Told();

    RubricPane(Rubrics rubrics, CourseClass courseClass, Assignment given, ManualQuestion question, boolean editable) {
        this.rubrics = rubrics;
        this.courseClass = courseClass;
        this.given = given;
        this.question = question;
        this.editable = editable;
        addClassNames("terms-pane", "rubric-pane");
        show();
    }

    private void show() {
        removeAll();
        Div head = head();
        if (editable) {
            var edit = new NativeButton("Edit rubric…", _ -> edit());
            edit.addClassNames("btn", "small");
            edit.setAriaLabel("Edit rubric for “" + ask() + "”" + (step().isEmpty() ? "" : " in " + step()));
            head.add(edit);
        }
        add(head, new Paragraph(ask()), list(question.rubric().items()));
        totalNote(question.rubric().total(), question.check().points()).ifPresent(note -> add(new Paragraph(note)));
        if (question.toReview() > 0) {
            String path = Desk.path(
                    courseClass, "marking", given.id(), question.check().id());
            add(new Paragraph(new Anchor(
                    path, "Review " + Plural.of(question.toReview(), "score", "scores") + " from an earlier rubric")));
        }
    }

    /// Returns a note if the items do not add up to what the question is worth.
    static Optional<String> totalNote(BigDecimal total, int points) {
        int comparison = total.compareTo(BigDecimal.valueOf(points));
        return comparison == 0
                ? Optional.empty()
                : Optional.of("The items add up to " + Count.points(total) + ". The question is worth " + points
                        + (comparison > 0 ? ", so a score is capped at that." : "."));
    }

    static UnorderedList list(List<RubricItem> items) {
        var list = new UnorderedList();
        list.addClassName("rubric-items");
        for (RubricItem item : items) {
            var points = new Span(Count.points(item.points()));
            points.addClassName("num");
            list.add(new ListItem(points, new Span(item.text())));
        }
        return list;
    }

    private Div head() {
        var summary = new Span(Plural.of(question.check().points(), "point", "points")
                + (question.isEdited() ? " · edited for this assignment" : ""));
        summary.addClassNames("dim", "s");
        var head = new Div(new H4(step().isEmpty() ? "Rubric" : "Rubric: " + step()), summary);
        head.addClassName("group-head");
        return head;
    }

    private String step() {
        return CheckNames.plain(question.stepTitle());
    }

    private String ask() {
        return CheckNames.plain(question.check().question().map(Question::ask).orElse(""));
    }

    private void edit() {
        removeAll();
        told.hush();
        var lines = new LinesField(Math.min(12, question.rubric().items().size() + 3), LONGEST);
        lines.setId("rubric-" + question.check().id());
        lines.setValue(text(question.rubric().items()));
        var label = new NativeLabel("Rubric (one item per line: points, then criterion)");
        label.setFor(lines);
        var save = new NativeButton("Save rubric", _ -> preview(lines.getValue()));
        save.addClassNames("btn", "primary");
        var cancel = new NativeButton("Cancel", _ -> show());
        cancel.addClassName("btn");
        var acts = new Div(save, cancel);
        acts.addClassName("act");
        if (question.isEdited()) {
            var original = new NativeButton(
                    "Use original items",
                    _ -> lines.setValue(text(question.check().rubric())));
            original.addClassName("btn");
            acts.add(original);
        }
        add(head(), new Paragraph(ask()), label, lines, told, acts);
        lines.getElement().callJsFunction("focus");
    }

    private static String text(List<RubricItem> items) {
        return items.stream().map(RubricItem::line).collect(Collectors.joining("\n", "", "\n"));
    }

    private void preview(String text) {
        List<RubricItem> items;
        try {
            items = DecisionLab.rubric(text);
        } catch (ProblemException unreadable) {
            refuse(unreadable.problems().stream()
                    .map(problem -> problem.message() + " " + problem.maybe())
                    .collect(Collectors.joining("\n")));
            return;
        }
        Function<Boolean, RubricPreview> previews = keepReworded ->
                rubrics.preview(given.id(), new RubricEdit(question.check().id(), items, keepReworded));
        switch (previews.apply(false)) {
            case RubricPreview.Refused(var why) -> refuse(why);
            case RubricPreview.Ready ready -> {
                told.hush();
                if (ready.scored() == 0
                        || (ready.retiredItems().isEmpty() && ready.addedItems().isEmpty())) {
                    save(ready);
                } else {
                    new RubricChangeDialog(ready, previews, given.isReleased(), this::save).open();
                }
            }
        }
    }

    private void save(RubricPreview.Ready change) {
        rubrics.save(given.id(), change).ifPresentOrElse(this::refuse, () -> {
            Said.done(change.after().equals(change.before()) ? "The rubric is unchanged." : "The rubric was saved.");
            Desk.again();
        });
    }

    private void refuse(String why) {
        told.refuse("Nothing was changed.", why);
    }
}
