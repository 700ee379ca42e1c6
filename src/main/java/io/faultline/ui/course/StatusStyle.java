package io.faultline.ui.course;

import io.faultline.course.grades.FinalExamResult;
import io.faultline.course.grades.GradeCell;
import io.faultline.ui.fabric.view.Mark;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The icon and color of a learner's status in an assignment.
///
/// @param tone a CSS class that goes with `st`; empty for the text color
@NullMarked
public record StatusStyle(Mark mark, String tone) {

    public static StatusStyle of(GradeCell.Status status) {
        return switch (status) {
            case GRADED, TO_GRADE -> new StatusStyle(Mark.DONE, "");
            case MISSING, OVERDUE, NOT_DONE -> new StatusStyle(Mark.DOWN, "down");
            case IN_PROGRESS -> new StatusStyle(Mark.BOOTING, "");
            case NOT_DUE, WITHDRAWN -> new StatusStyle(Mark.OPEN, "faint");
        };
    }

    /// Returns the style of a status, or of the outcome of a final exam that is not passed.
    public static StatusStyle of(GradeCell.Status status, Optional<FinalExamResult.Outcome> outcome) {
        return outcome.filter(FinalExamResult.Outcome::isFailure).isPresent()
                ? new StatusStyle(Mark.DOWN, "down")
                : of(status);
    }
}
