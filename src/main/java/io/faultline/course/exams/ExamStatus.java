package io.faultline.course.exams;

import io.faultline.account.person.Person;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// An exam as its supervisor sees it.
///
/// @param paused whether the whole exam is paused
public record ExamStatus(boolean paused, List<Learner> learners) {

    public ExamStatus {
        learners = List.copyOf(learners);
    }

    public enum Progress {
        NOT_STARTED,
        IN_PROGRESS,
        TIME_UP,
        SUBMITTED
    }

    /// One enrolled learner.
    ///
    /// @param paused whether this learner has a pause of their own
    /// @param remaining the time left in an open attempt that has a deadline
    /// @param canStart whether the learner could start another attempt, now or later
    /// @param makeUpCloses the end of a make-up that can still be started
    public record Learner(
            Person person,
            Progress progress,
            boolean paused,
            int extraPercent,
            Optional<Duration> remaining,
            boolean canStart,
            Optional<Instant> makeUpCloses) {}
}
