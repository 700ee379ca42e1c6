package io.faultline.ui.course.grades;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.H5;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.grades.AttemptGrade;
import io.faultline.course.grades.CheckLine;
import io.faultline.course.grades.GradeLine;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.marks.GradeOverride;
import io.faultline.course.marks.MarkResult;
import io.faultline.course.marks.OverrideGiven;
import io.faultline.grading.Verdict;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Nothing;
import io.faultline.ui.course.Segments;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.workbench.model.AttemptId;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// One learner's grade: the sheet of each attempt, what people set, and the history of both.
final class SheetPane extends Section {

    private final Sheets sheets;
    private final CourseClass one;
    private final Assignment given;
    private final GradeRow row;
    private final AttemptSelection selection;
    private final Runnable changed;
    private final boolean mayOverride;
    private final boolean mayGrade;
    private final Div content = new Div();
    private final Segments<AttemptId> selector = new Segments<>("Attempt", this::show);

    SheetPane(
            Sheets sheets,
            CourseClass one,
            Assignment given,
            GradeRow row,
            AttemptSelection selection,
            Runnable changed) {
        this.sheets = sheets;
        this.one = one;
        this.given = given;
        this.row = row;
        this.selection = selection;
        this.changed = changed;
        mayOverride = sheets.desk().allows(one, ClassPermission.MANAGE);
        mayGrade = sheets.desk().allows(one, ClassPermission.GRADE);
        addClassName("sheet-pane");
        var person = row.learner().person();
        getElement().setAttribute("aria-label", "Score sheet for " + person.name());
        var close = new Anchor(Desk.path(one, "assignments", given.id()), "Close");
        close.addClassNames("btn", "small");
        close.getElement().setAttribute("aria-label", "Close score sheet");
        var grow = new Span();
        grow.addClassName("grow");
        var head = new Div(new H4(person.name()), grow, close);
        head.addClassName("sheet-head");
        add(head, new SheetFigure(row), new AwardPart(sheets.awards(), given, row, mayOverride, changed));
        var attempts = sheets.gradebook().attempts(given.id(), person.id());
        if (attempts.isEmpty()) {
            add(new Nothing(
                    "This learner has no attempts." + (mayOverride ? " You can still override the final grade." : "")));
            return;
        }
        var first = selection.findIn(attempts).or(row::counting).or(row::latest).orElse(attempts.getLast());
        if (attempts.size() > 1) {
            add(switcher(attempts));
        }
        add(content);
        show(first.attempt().id());
    }

    private Segments<AttemptId> switcher(List<AttemptGrade> attempts) {
        attempts.forEach(attempt -> selector.with(
                attempt.attempt().id(),
                "Attempt " + attempt.attempt().number() + " · "
                        + (attempt.counts() ? Count.points(attempt.sheet().points()) : "in progress")
                        + (row.counting().filter(attempt::equals).isPresent() ? ", counted" : "")));
        selector.addClassName("attempt-choice");
        return selector;
    }

    private void show(AttemptId id) {
        selection.select(id);
        selector.press(id);
        var grade = sheets.gradebook().sheet(id);
        var lab = sheets.labs().of(id, given.lab());
        content.removeAll();
        content.add(about(grade), sheets.describeIncident(id));
        content.add(new HealthReviewActions(sheets.health(), id, changed)
                .findings(grade.sheet().inputs(), mayOverride));
        Set<String> skipped = sheets.actions().findSkipped(id);
        content.add(new SheetTable(
                grade.sheet(),
                lab,
                line -> acts(id, line, skipped.contains(line.result().check()))));
        content.add(total(id, grade), new CommandHistory(sheets.actions().findCommands(id), lab));
        var entries = sheets.gradebook().history(id);
        content.add(new H5("History"));
        content.add(
                entries.isEmpty()
                        ? new Paragraph("No changes have been made.")
                        : new HistoryList(
                                entries,
                                lab::name,
                                LocalTimes.ofBrowser(),
                                sheets.clock().instant()));
    }

    private Div about(AttemptGrade grade) {
        var times = LocalTimes.ofBrowser();
        var now = sheets.clock().instant();
        var words = new Span(grade.standing()
                .handedIn()
                .map(receipt -> "submitted " + times.words(receipt.at(), now) + ", receipt " + receipt.code())
                .orElse("not submitted, started " + times.words(grade.attempt().openedAt(), now)));
        words.addClassNames("dim", "s");
        var bench = new Anchor("/bench/" + grade.attempt().id(), "Open attempt", AnchorTarget.BLANK);
        bench.addClassNames("btn", "small");
        var about = new Div(words, bench);
        about.addClassName("about-attempt");
        return about;
    }

    private List<Component> acts(AttemptId id, CheckLine line, boolean skipped) {
        var check = line.result().check();
        var place = new Div();
        place.addClassName("override-place");
        var before = line.override();
        rest(
                place,
                before.isPresent() ? "Edit override…" : "Override…",
                "Override: " + check,
                () -> new OverrideForm(line.result().possible(), before, deciding(id, check), changed, () -> show(id)));
        if (mayGrade && (line.isWaiting() || line.mark().isPresent())) {
            var mark = new Anchor(
                    Desk.path(one, "marking", given.id(), check, id), line.isWaiting() ? "Grade" : "Edit score");
            mark.addClassNames("btn", "small");
            place.addComponentAsFirst(mark);
        }
        // An exam does not show which task is open, so learners also skip tasks that they have done.
        if (!skipped || line.result().state() == Verdict.State.PASSED) {
            return List.of(place);
        }
        var note = new Paragraph("The learner went on without completing this task.");
        note.addClassName("sheet-seen");
        return List.of(note, place);
    }

    private Div total(AttemptId id, AttemptGrade grade) {
        var place = new Div();
        place.addClassName("override-place");
        Optional<GradeOverride> before = grade.sheet().lines().stream()
                .filter(line -> line.kind() == GradeLine.Kind.OVERRIDE)
                .findFirst()
                .flatMap(GradeLine::by);
        rest(
                place,
                before.isPresent() ? "Edit total override…" : "Override total…",
                "",
                () -> new OverrideForm(
                        given.lab().possible(), before, deciding(id, GradeOverride.TOTAL), changed, () -> show(id)));
        return place;
    }

    private void rest(Div place, String words, String label, java.util.function.Supplier<OverrideForm> form) {
        if (!mayOverride) {
            return;
        }
        var open = new NativeButton(words);
        open.addClickListener(_ -> {
            place.removeAll();
            place.add(form.get());
        });
        open.addClassNames("btn", "small", "quiet");
        if (!label.isEmpty()) {
            open.setAriaLabel(label);
        }
        place.add(open);
    }

    private OverrideForm.Deciding deciding(AttemptId id, String check) {
        return new OverrideForm.Deciding() {
            @Override
            public MarkResult set(BigDecimal points, String reason, long version) {
                return sheets.marking().override(id, new OverrideGiven(check, points, reason, version));
            }

            @Override
            public MarkResult takeBack(String reason) {
                return sheets.marking().takeBack(id, check, reason);
            }
        };
    }
}
