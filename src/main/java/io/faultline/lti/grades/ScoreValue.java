package io.faultline.lti.grades;

import io.faultline.course.ReleasedGrades;
import io.faultline.course.grades.FinalExamResult;
import io.faultline.course.grades.GradeCell;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// What a platform is told about one learner's work in one assignment.
///
/// @param points empty to clear the grade, and while it is pending
/// @param outcome whether a final exam is passed, and otherwise empty
@NullMarked
public record ScoreValue(Kind kind, Optional<BigDecimal> points, int possible, String outcome) {

    /// The names are stored.
    public enum Kind {
        GRADE,
        /// 0 points for work that was not done by its deadline.
        MISSING,
        /// Grading has not finished.
        PENDING
    }

    public static ScoreValue of(ReleasedGrades.Grade grade, boolean sendsZeros) {
        GradeCell cell = grade.cell();
        int possible = grade.assignment().lab().possible();
        String outcome = cell.outcome()
                .filter(one -> one != FinalExamResult.Outcome.PENDING)
                .map(FinalExamResult.Outcome::shortLabel)
                .orElse("");
        if (cell.status() == GradeCell.Status.TO_GRADE) {
            return new ScoreValue(Kind.PENDING, Optional.empty(), possible, "");
        }
        if (cell.isMissing()) {
            return sendsZeros
                    ? new ScoreValue(Kind.MISSING, Optional.of(BigDecimal.ZERO), possible, outcome)
                    : cleared(possible);
        }
        return new ScoreValue(Kind.GRADE, cell.points(), possible, outcome);
    }

    public static ScoreValue cleared(int possible) {
        return new ScoreValue(Kind.GRADE, Optional.empty(), possible, "");
    }

    public boolean clears() {
        return kind == Kind.GRADE && points.isEmpty();
    }

    /// Returns the points as a part of the maximum, from 0 to 1.
    public Optional<BigDecimal> share() {
        return points.map(earned -> earned.divide(BigDecimal.valueOf(possible), 10, RoundingMode.HALF_UP));
    }

    /// Returns whether the platform would show something else. It shows missing work like any other 0.
    public boolean differsFrom(ScoreValue other) {
        return possible != other.possible
                || !share().equals(other.share())
                || (kind == Kind.PENDING) != (other.kind == Kind.PENDING)
                || !outcome.equals(other.outcome);
    }
}
