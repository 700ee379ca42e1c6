package io.faultline.course.assignments;

import java.time.Duration;
import java.util.Optional;

/// What a learner is told about an assignment besides its dates.
///
/// @param timeLimit for one attempt, including the learner's extra time
/// @param remaining the time left in the open attempt, if it has a deadline
/// @param paused whether a supervisor has paused the exam for this learner
/// @param endedByRelease whether the grades are released and the learner has no make-up to start
/// @param withheld whether a final exam closes this practice until its release, or this part until the others
///     are submitted
public record ExamConditions(
        Optional<Duration> timeLimit,
        Optional<Duration> remaining,
        boolean paused,
        boolean closesAdvisor,
        boolean closesSandbox,
        boolean closesOtherAttempts,
        boolean endedByRelease,
        boolean withheld) {

    public static final String RELEASED =
            "The grades are released. A new attempt needs a make-up from your instructor.";

    public static final String WITHHELD = "Closed until the grades of the final exam are released.";

    public static final ExamConditions NONE = ofOtherWork(false);

    public static ExamConditions ofOtherWork(boolean withheld) {
        return new ExamConditions(Optional.empty(), Optional.empty(), false, false, false, false, false, withheld);
    }
}
