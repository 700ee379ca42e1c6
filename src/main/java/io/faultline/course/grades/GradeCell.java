package io.faultline.course.grades;

import java.math.BigDecimal;
import java.util.Optional;

/// One learner's result for one assignment.
///
/// @param exactPoints on the scale of the assignment; present if the status is `GRADED` or `TO_GRADE`, and for a final
///     exam with an overdue part
/// @param outcome of a final exam; empty for any other assignment
public record GradeCell(Status status, Optional<BigDecimal> exactPoints, Optional<FinalExamResult.Outcome> outcome) {

    public GradeCell(Status status, Optional<BigDecimal> points) {
        this(status, points, Optional.empty());
    }

    /// Decides how a cell enters the [WeightedTotal].
    public enum Status {
        GRADED("Graded"),
        /// Written answers that can still raise the grade have not been graded, or a check has not finished.
        TO_GRADE("To grade"),
        /// The deadline has passed, and the learner has not started.
        MISSING("Missing"),
        /// The deadline has passed, and the learner has started but not submitted.
        OVERDUE("Overdue"),
        /// The deadline has passed, and no submitted attempt at this practice has passed.
        NOT_DONE("Not done"),
        IN_PROGRESS("In progress"),
        NOT_DUE("Not started"),
        /// The learner left the class without starting.
        WITHDRAWN("Removed");

        private final String label;

        Status(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }

        /// Returns whether the deadline has passed without a grade, so that the total counts 0 points.
        public boolean countsAsZero() {
            return this == MISSING || this == OVERDUE || this == NOT_DONE;
        }

        public boolean hasPoints() {
            return this == GRADED || this == TO_GRADE;
        }
    }

    /// Returns a cell without points.
    public static GradeCell of(Status status) {
        return new GradeCell(status, Optional.empty());
    }

    public static GradeCell graded(BigDecimal points) {
        return new GradeCell(Status.GRADED, Optional.of(points));
    }

    /// Returns the points with at most two decimal places. Only the stored result of a migrated exam has more.
    public Optional<BigDecimal> points() {
        return exactPoints.map(exact -> exact.scale() > 2 ? GradeSheet.round(exact) : exact);
    }

    /// Returns the points that enter the total, or nothing if the total leaves this assignment out.
    public Optional<BigDecimal> countedPoints() {
        return switch (status) {
            case GRADED -> exactPoints;
            case MISSING, OVERDUE, NOT_DONE -> Optional.of(exactPoints.orElse(BigDecimal.ZERO));
            case TO_GRADE, IN_PROGRESS, NOT_DUE, WITHDRAWN -> Optional.empty();
        };
    }

    /// Returns whether there is no grade, and the total counts 0 points.
    public boolean isMissing() {
        return status.countsAsZero() && exactPoints.isEmpty();
    }

    /// Returns whether the learner has done work that should count by now but has no final grade.
    public boolean isPending() {
        return status == Status.TO_GRADE || status == Status.OVERDUE;
    }
}
