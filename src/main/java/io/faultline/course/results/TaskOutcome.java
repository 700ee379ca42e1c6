package io.faultline.course.results;

import java.util.List;
import java.util.stream.Stream;

/// What one learner made of one task.
enum TaskOutcome {
    CORRECT,
    /// Wrong, but worth some of the points.
    PARTIAL,
    WRONG,
    /// The task never came up, the question was not answered, or the event of a prediction did not occur.
    NOT_REACHED,
    /// An instructor has yet to decide.
    TO_GRADE;

    /// Returns the outcome of a task that has several checks.
    static TaskOutcome combine(List<TaskOutcome> checks) {
        if (checks.contains(PARTIAL) || (checks.contains(WRONG) && checks.contains(CORRECT))) {
            return PARTIAL;
        }
        return Stream.of(WRONG, TO_GRADE, NOT_REACHED)
                .filter(checks::contains)
                .findFirst()
                .orElse(CORRECT);
    }
}
