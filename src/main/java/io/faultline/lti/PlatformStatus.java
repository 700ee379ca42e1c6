package io.faultline.lti;

import io.faultline.lti.grades.ScoreState;
import io.faultline.lti.grades.WeightSwitch;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A class's link to a platform's course, and its grades on their way there.
///
/// @param learners the number of enrolled learners who have an account in the platform
/// @param localLearners the names of the other enrolled learners, whose grades cannot be sent
/// @param scores the failed ones first, then the kept, the pending and the sent ones
public record PlatformStatus(
        String platformName,
        boolean enabled,
        String courseTitle,
        Optional<Instant> rosterSyncedAt,
        int learners,
        List<String> localLearners,
        Total total,
        List<Score> scores) {

    /// What decides whether the platform's total equals that of the class.
    ///
    /// @param pendingSwitch present until a course that was linked before 0.8.0 is switched to the weights
    /// @param columnProblem why the last update of the columns failed; empty if it did not
    public record Total(
            Optional<WeightSwitch> pendingSwitch, boolean readsResults, boolean changesColumns, String columnProblem) {}

    /// One learner's grade at one assignment.
    ///
    /// @param points empty if the grade is cleared in the platform, or waits for grading
    /// @param reason why the last attempt failed; empty if it did not
    /// @param time of the next attempt if the score is pending, otherwise of the last one
    public record Score(
            String learner,
            String assignment,
            Optional<BigDecimal> points,
            int possible,
            boolean waitsForGrading,
            ScoreState state,
            String reason,
            Instant time) {}

    public long count(ScoreState state) {
        return scores.stream().filter(score -> score.state() == state).count();
    }
}
