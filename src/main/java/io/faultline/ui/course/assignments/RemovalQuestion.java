package io.faultline.ui.course.assignments;

import io.faultline.course.Assignments;
import io.faultline.course.administration.Undo;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.RemovalCounts;
import io.faultline.course.classes.CourseClass;
import io.faultline.lab.Mode;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.ReasonQuestion;
import io.faultline.ui.course.UndoNotice;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Asks before an assignment is removed, with the work that this hides.
final class RemovalQuestion {

    private RemovalQuestion() {}

    static void open(Assignments assignments, Undo undo, CourseClass courseClass, Assignment given) {
        String text = text(assignments.removalCounts(given.id()), given.mode());
        new ReasonQuestion("Remove “" + given.title() + "”?", text, "Cancel", "Remove assignment", reason -> {
                    Optional<String> fault = assignments.takeBack(given.id(), reason);
                    if (fault.isEmpty()) {
                        offerUndo(undo, given);
                        Desk.go(Desk.path(courseClass, "assignments"));
                    }
                    return fault;
                })
                .open();
    }

    private static void offerUndo(Undo undo, Assignment removed) {
        undo.list().stream()
                .filter(action -> action.kind().equals(Assignments.REMOVAL))
                .filter(action -> action.subjectId() == removed.id().value())
                .findFirst()
                .ifPresent(action -> UndoNotice.show(undo, action.id(), "“" + removed.title() + "” was removed."));
    }

    private static String text(RemovalCounts counts, Mode mode) {
        List<String> sentences = new ArrayList<>();
        sentences.add(
                counts.begun() == 0
                        ? "No attempts have been started."
                        : Plural.of(counts.begun(), "attempt", "attempts") + " started, " + counts.submitted()
                                + " submitted, " + counts.graded() + " fully graded.");
        if (counts.overridden() > 0) {
            sentences.add(Plural.of(counts.overridden(), "final grade was", "final grades were") + " set manually.");
        }
        sentences.add(counts.released() ? "The grades have been released." : "The grades have not been released.");
        sentences.add("The assignment will be hidden and excluded from grades, and its dates keep running.");
        if (counts.begun() > 0) {
            sentences.add("After 24 hours, its attempts become practice"
                    + (mode == Mode.EXAM && !counts.released() ? " and show their results and answers." : "."));
        }
        sentences.add(UndoNotice.HINT);
        return String.join(" ", sentences);
    }
}
