package io.faultline.course.exams;

import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.Lateness;
import io.faultline.workbench.model.AttemptAccess;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The deadlines of one learner at one assignment, after exceptions, extra time, pauses and downtime.
public final class LearnerTiming {

    private static final String PAUSED =
            "Your supervisor has paused the exam. Your time and the simulation are stopped.";

    private final LateRule late;
    private final Optional<TimeLimit> limit;
    private final Dates unshifted;
    private final Stoppages stoppages;
    private final Optional<Instant> endsAt;
    private final boolean paused;
    private final Instant now;

    /// @param dates after the learner's exception
    /// @param begun when the attempt was opened; empty for one that has not been started
    LearnerTiming(
            Dates dates,
            LateRule late,
            Optional<TimeLimit> limit,
            Optional<Instant> begun,
            List<ExamTables.Pause> pauses,
            Stoppages downtime,
            Instant now) {
        this.late = late;
        this.limit = limit;
        this.now = now;
        Duration extra = limit.map(TimeLimit::extra).orElse(Duration.ZERO);
        unshifted = new Dates(
                dates.opensAt(),
                dates.dueAt().map(due -> due.plus(extra)),
                dates.closesAt().map(close -> close.plus(extra)));
        paused = pauses.stream().anyMatch(pause -> pause.endedAt().isEmpty());

        // Before an attempt begins, downtime costs time only after the last moment at which the whole limit still fits.
        var latestStart =
                limit.flatMap(time -> unshifted.dueAt().or(unshifted::closesAt).map(end -> end.minus(time.total())));
        var credited = downtime.since(earliest(begun, latestStart).orElse(now));
        stoppages = new Stoppages(pauses.stream()
                        .map(pause -> new Stoppages.Period(
                                pause.startedAt(), pause.endedAt().orElse(now)))
                        .toList())
                .plus(credited)
                .since(begun.filter(dates.opensAt()::isAfter).orElse(dates.opensAt()));

        var limitEnd =
                begun.flatMap(start -> limit.map(time -> stoppages.since(start).postpone(start.plus(time.total()))));
        // A countdown must not run on past the moment at which the attempt loses all its points.
        var lastDate = limit.isPresent() && late instanceof LateRule.NotAccepted
                ? unshifted.dueAt().or(unshifted::closesAt)
                : unshifted.closesAt();
        endsAt = earliest(limitEnd, lastDate.map(stoppages::postpone));
    }

    private static Optional<Instant> earliest(Optional<Instant> one, Optional<Instant> other) {
        return Stream.concat(one.stream(), other.stream()).min(Comparator.naturalOrder());
    }

    public Dates dates() {
        return new Dates(
                unshifted.opensAt(),
                unshifted.dueAt().map(stoppages::postpone),
                unshifted.closesAt().map(stoppages::postpone));
    }

    /// Returns since when nothing can be started, if so. Where late work earns nothing, that is the due date.
    public Optional<Instant> closedSince() {
        Dates dates = dates();
        var end = late instanceof LateRule.NotAccepted ? dates.dueAt().or(dates::closesAt) : dates.closesAt();
        return end.filter(time -> !now.isBefore(time));
    }

    /// Returns the time for one attempt, including extra time.
    public Optional<Duration> timeLimit() {
        return limit.map(TimeLimit::total);
    }

    public boolean isPaused() {
        return paused;
    }

    /// Returns what the learner may do now.
    public AttemptAccess access() {
        var running = AttemptAccess.until(endsAt).at(now);
        return paused && running.refusal().isEmpty() ? AttemptAccess.paused(PAUSED, running.remaining(now)) : running;
    }

    /// Returns the time that counts. An attempt that was still open at its deadline counts as submitted then.
    public Instant countedSubmissionTime(Instant submitted) {
        return endsAt.filter(submitted::isAfter).orElse(submitted);
    }

    /// Returns how late a submission was.
    public Optional<Lateness> lateness(Instant submitted) {
        Instant taken = countedSubmissionTime(submitted);
        return late.lateness(unshifted.dueAt(), taken.minus(stoppages.before(taken)));
    }
}
