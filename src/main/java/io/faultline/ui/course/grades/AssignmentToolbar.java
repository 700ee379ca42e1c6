package io.faultline.ui.course.grades;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.lab.Mode;
import io.faultline.ui.course.AssignmentHeader;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.GivenWords;
import io.faultline.ui.course.Told;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The state of an assignment and the actions for all its learners. The next step is the primary button. A part of a
/// final exam leaves pausing and releasing to the page of the whole exam.
@NullMarked
final class AssignmentToolbar extends Div {

    private final Assignment assignment;
    private final boolean supervises;
    private final boolean mayGrade;
    private final Supplier<String> description;
    private final Span summary = new Span();
    private final Told pausedNote = new Told();
    private final NativeButton pause = new NativeButton();
    private final Anchor grade;
    private final NativeButton release;
    private boolean paused;

    AssignmentToolbar(
            AssignmentServices services, CourseClass courseClass, Assignment assignment, Consumer<Boolean> setPaused) {
        this.assignment = assignment;
        Desk desk = services.desk();
        supervises = assignment.mode() == Mode.EXAM
                && !assignment.isPartOfFinalExam()
                && desk.allows(courseClass, ClassPermission.SUPERVISE);
        mayGrade = !assignment.isFinalExam() && desk.allows(courseClass, ClassPermission.GRADE);
        var limit = services.exams().settings(assignment.id()).limitMinutes();
        description = () -> assignment.mode().shown() + " · "
                + Plural.of(assignment.lab().possible(), "point")
                + limit.map(minutes -> " · time limit " + minutes + " min").orElse("") + " · "
                + GivenWords.attempts(assignment.attempts()) + " · "
                + GivenWords.due(courseClass, assignment, services.clock().instant()) + " · grades "
                + assignment
                        .releasedAt()
                        .map(at -> "released " + LocalTimes.ofBrowser().day(at))
                        .orElse("not released");
        pause.addClickListener(_ -> setPaused.accept(!paused));
        grade = new Anchor(Desk.path(courseClass, "marking", assignment.id()), "Grade answers");
        release = assignment.isReleased()
                ? new NativeButton("Hide grades…", _ -> Releasing.takeBack(services.gradebook(), assignment))
                : new NativeButton(
                        "Release grades…",
                        _ -> new ReleaseDialog(
                                        services.gradebook(),
                                        services.exams(),
                                        services.assignments().of(courseClass.id()),
                                        services.attendance().turnouts(courseClass.id()),
                                        one -> one.id().equals(assignment.id()))
                                .openCollapsed());
        release.setVisible(!assignment.isPartOfFinalExam() && desk.allows(courseClass, ClassPermission.MANAGE));
        var actions = new Div(pause, grade, release);
        actions.addClassName("act");
        actions.getChildren().forEach(action -> action.addClassName("btn"));
        var header = new AssignmentHeader(desk, courseClass, assignment, AssignmentHeader.Tab.LEARNERS);
        header.add(actions);

        summary.addClassNames("dim", "s");
        var line = new Div(summary);
        line.addClassName("assignment-summary");
        add(header, line);
        if (assignment.isFinalExam()) {
            add(partLinks(courseClass, services.assignments().partsOf(assignment.id())));
        }
        add(pausedNote);
    }

    private static Nav partLinks(CourseClass courseClass, List<Assignment> parts) {
        var links = new Nav(new Span("Scores, results and regrades of each part:"));
        links.addClassNames("exam-parts", "s");
        links.setAriaLabel("Parts");
        BigDecimal shares = parts.stream().map(Assignment::weight).reduce(BigDecimal.ZERO, BigDecimal::add);
        for (Assignment part : parts) {
            String share = Count.points(part.weight().movePointRight(2).divide(shares, 1, RoundingMode.HALF_UP));
            links.add(new Anchor(
                    Desk.path(courseClass, "assignments", part.id()), part.partName() + " (" + share + "%)"));
        }
        return links;
    }

    /// Returns whether this is an exam that the caller may pause.
    boolean supervises() {
        return supervises;
    }

    void show(List<LearnerTableRow> rows, boolean examPaused) {
        paused = examPaused;
        summary.setText(description.get());
        boolean running =
                rows.isEmpty() ? !assignment.isReleased() : rows.stream().anyMatch(LearnerTableRow::canPause);
        boolean waiting = rows.stream().anyMatch(row -> row.line().waits());
        boolean ready = rows.stream().anyMatch(row -> row.line().isHandedIn())
                && rows.stream().noneMatch(LearnerTableRow::isSitting);
        pause.setVisible(supervises && (paused || running));
        pause.setText(paused ? "Resume exam" : "Pause exam");
        pause.setClassName("primary", paused);
        grade.setVisible(mayGrade
                && rows.stream()
                        .anyMatch(row -> row.line().waits() && !row.line().notChecked()));
        grade.setClassName("primary", !paused);
        release.setClassName("primary", ready && !paused && !waiting && !assignment.isReleased());
        if (paused) {
            pausedNote.note(
                    "The exam is paused.", "Time and simulations are stopped, and no learner can work or start.");
        } else {
            pausedNote.hush();
        }
    }
}
