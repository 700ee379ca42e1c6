package io.faultline.course.results;

/// How often a task, or a group of tasks, had each outcome.
///
/// @param partial how many of the wrong ones earned some points
public record OutcomeCounts(int correct, int wrong, int partial, int notReached, int toGrade) {
    public static final OutcomeCounts NONE = new OutcomeCounts(0, 0, 0, 0, 0);

    static OutcomeCounts of(TaskOutcome outcome) {
        return switch (outcome) {
            case CORRECT -> new OutcomeCounts(1, 0, 0, 0, 0);
            case PARTIAL -> new OutcomeCounts(0, 1, 1, 0, 0);
            case WRONG -> new OutcomeCounts(0, 1, 0, 0, 0);
            case NOT_REACHED -> new OutcomeCounts(0, 0, 0, 1, 0);
            case TO_GRADE -> new OutcomeCounts(0, 0, 0, 0, 1);
        };
    }

    OutcomeCounts plus(OutcomeCounts other) {
        return new OutcomeCounts(
                correct + other.correct,
                wrong + other.wrong,
                partial + other.partial,
                notReached + other.notReached,
                toGrade + other.toGrade);
    }

    public int total() {
        return graded() + notReached + toGrade;
    }

    /// Returns how many are correct or wrong.
    public int graded() {
        return correct + wrong;
    }

    /// Returns the wrong share of the graded ones, from 0 to 1.
    public double wrongShare() {
        return wrong == 0 ? 0 : (double) wrong / graded();
    }
}
