package io.faultline.workbench.live;

import io.faultline.grading.Grader;
import io.faultline.kernel.SimTime;
import io.faultline.rehearsal.guidance.NotableTimers;
import io.faultline.simulation.ExpectedTimers;
import io.faultline.units.Units;
import io.faultline.workbench.model.Notice.Kind;
import io.faultline.workbench.replay.Run;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides how far a step or fast-forwarding moves the clock. Both stop before the deadline of an open task.
final class ClockStops {
    /// The time that is left to act after a stop.
    private static final Duration MARGIN = Duration.ofSeconds(60);

    private static final Duration LONGEST_STEP = Duration.ofDays(1);

    private static final int MAX_ROUTINE_STEPS = 500;

    private final Notices notices;

    /// The deadlines before which fast-forwarding and stepping last stopped.
    private @Nullable SimTime stoppedRunning;

    private @Nullable SimTime stoppedStepping;

    ClockStops(Notices notices) {
        this.notices = notices;
    }

    /// Advances to the next event, but not past the announced timer, a deadline or the end of a script's sleep.
    /// While a timer is announced, replication cycles before it are no reason to stop.
    ///
    /// @param wakesAt when the sleeping script continues; empty if none sleeps
    /// @param until a time that it does not pass
    void step(Run run, Optional<SimTime> wakesAt, Optional<SimTime> until, Consumer<SimTime> advanceTo) {
        for (int skipped = 0; skipped < MAX_ROUTINE_STEPS; skipped++) {
            long before = run.events();
            boolean announced = NotableTimers.first(ExpectedTimers.of(run.state(), run.pending()))
                    .isPresent();
            stepOnce(run, wakesAt, until, advanceTo);
            if (!announced
                    || until.isPresent()
                    || run.events() == before
                    || !run.since(before).stream().allMatch(entry -> NotableTimers.isRoutine(entry.event()))) {
                return;
            }
        }
    }

    private void stepOnce(Run run, Optional<SimTime> wakesAt, Optional<SimTime> until, Consumer<SimTime> advanceTo) {
        Optional<SimTime> deadline = nextStop(run, stoppedStepping)
                .filter(stop -> stop.isAfter(run.now()))
                .or(() -> deadline(run).map(end -> end.plusMicros(-1)));
        if (until.isPresent()
                && wakesAt.isPresent()
                && deadline(run).filter(end -> end.equals(stoppedStepping)).isPresent()) {
            // The learner was warned, and waits for the sleeping script all the same.
            deadline = Optional.empty();
            notices.drop(Kind.DEADLINE);
        }
        Optional<SimTime> timer = NotableTimers.first(
                        ExpectedTimers.of(run.stage().state(), run.pending()))
                .map(pending -> new SimTime(pending.dueAt()));
        SimTime longest = run.now().plus(LONGEST_STEP);
        SimTime limit = Stream.of(deadline, timer, wakesAt, until)
                .flatMap(Optional::stream)
                .filter(longest::isAfter)
                .min(Comparator.naturalOrder())
                .orElse(longest);
        boolean atDeadline = deadline.filter(limit::equals).isPresent();
        if (atDeadline && !run.stage().isDueBy(limit)) {
            stoppedStepping = announce(run); // waiting would only use up the time that is left
        } else if (!run.advanceToNextEvent(limit)) {
            if (atDeadline) {
                stoppedStepping = announce(run);
            } else if (wakesAt.isPresent()
                    && !until.equals(Optional.of(limit))
                    && !run.stage().isDueBy(limit)) {
                advanceTo.accept(limit); // the end of a sleep is not a simulated event
            } else if (wakesAt.isEmpty() && limit.equals(longest)) {
                notices.add(
                        Kind.NOTHING_DUE,
                        run.now(),
                        "No pending events. Nothing else happens until you take an action.");
            }
        }
    }

    /// Advances to `target`, unless a deadline comes near first. It stops only once for each deadline.
    ///
    /// @return whether it stopped early
    boolean fastForward(Run run, SimTime target, Consumer<SimTime> advanceTo) {
        while (target.isAfter(run.now())) {
            Optional<SimTime> stop = nextStop(run, stoppedRunning);
            if (stop.filter(time -> !time.isAfter(run.now())).isPresent()) {
                stoppedRunning = announce(run);
                return true;
            }
            // Any event may start a deadline.
            advanceTo.accept(Stream.of(stop, run.stage().nextDue(), run.stage().nextFault())
                    .flatMap(Optional::stream)
                    .filter(time -> time.isAfter(run.now()) && target.isAfter(time))
                    .min(Comparator.naturalOrder())
                    .orElse(target));
        }
        return false;
    }

    /// Returns when the next open task fails by time alone.
    static Optional<SimTime> deadline(Run run) {
        return run.stage().grader().flatMap(Grader::deadline);
    }

    private static Optional<SimTime> nextStop(Run run, @Nullable SimTime announced) {
        return deadline(run)
                .filter(end -> !end.equals(announced))
                .map(end -> new SimTime(Math.max(run.now().micros(), end.micros() - SimTime.micros(MARGIN))));
    }

    /// Tells the learner about the next deadline, and returns it.
    private SimTime announce(Run run) {
        SimTime end = deadline(run).orElse(run.now());
        notices.add(
                Kind.DEADLINE,
                run.now(),
                "Paused before a deadline: an open task must be completed within "
                        + Units.elapsed(end.microsSince(run.now()) / 1e6)
                        + " of simulated time. Select Play to continue.");
        return end;
    }
}
