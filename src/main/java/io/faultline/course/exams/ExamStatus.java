package io.faultline.course.exams;

import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// An exam as its supervisor sees it.
///
/// @param paused whether the whole exam is paused
public record ExamStatus(boolean paused, List<Learner> learners) {

    public ExamStatus {
        learners = List.copyOf(learners);
    }

    /// Combines the status of two parts of a final exam.
    ExamStatus with(ExamStatus part) {
        Map<PersonId, Learner> combined = new LinkedHashMap<>();
        Stream.concat(learners.stream(), part.learners.stream())
                .forEach(one -> combined.merge(one.person().id(), one, Learner::with));
        return new ExamStatus(paused, List.copyOf(combined.values()));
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
    /// @param retaking whether they are in a later sitting of a final exam, and have not finished this part of it
    public record Learner(
            Person person,
            Progress progress,
            boolean paused,
            int extraPercent,
            Optional<Duration> remaining,
            boolean canStart,
            Optional<Instant> makeUpCloses,
            boolean retaking) {

        private Learner with(Learner part) {
            boolean open = progress == Progress.IN_PROGRESS || progress == Progress.TIME_UP;
            return new Learner(
                    person,
                    open || part.progress == Progress.NOT_STARTED ? progress : part.progress,
                    paused,
                    extraPercent,
                    remaining.or(part::remaining),
                    canStart || part.canStart,
                    makeUpCloses.or(part::makeUpCloses),
                    retaking || part.retaking);
        }
    }
}
