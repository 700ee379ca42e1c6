package io.faultline.ui.course.grades;

import io.faultline.course.Gradebook;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.grades.ReleaseResult;
import io.faultline.lab.Mode;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.ReasonQuestion;
import io.faultline.ui.course.Said;
import java.util.Optional;

/// Asks before released grades are hidden again. [ReleaseDialog] releases them.
final class Releasing {

    private Releasing() {}

    static void takeBack(Gradebook gradebook, Assignment given) {
        new ReasonQuestion(
                        "Hide the released grades?",
                        hidden(given),
                        "Cancel",
                        "Hide grades",
                        reason -> told(gradebook.takeBackRelease(given.id(), reason)))
                .open();
    }

    private static String hidden(Assignment given) {
        return (given.mode() == Mode.EXAM
                        ? "Learners will no longer see any results."
                        : "Learners will see only the automatic score, without manual scores or overrides.")
                + " They may already have seen their grades.";
    }

    private static Optional<String> told(ReleaseResult result) {
        return switch (result) {
            case ReleaseResult.Done _ -> {
                Said.done("The grades are now hidden.");
                Desk.again();
                yield Optional.empty();
            }
            case ReleaseResult.Refused(var why) -> {
                Said.done(why);
                yield Optional.of(why);
            }
        };
    }
}
