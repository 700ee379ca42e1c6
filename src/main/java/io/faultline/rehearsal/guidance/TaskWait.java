package io.faultline.rehearsal.guidance;

import io.faultline.fabric.event.Timer;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Snapshot;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Decides how long **Skip wait** waits in a guided lab, unless a task gets its result first. The page and the
/// dead-end search both wait by it.
///
/// @param firstChange when the change is due that was next at the beginning
/// @param untilResult whether all commands of the task have been run, so that nothing but its result is awaited
@NullMarked
public record TaskWait(SimTime firstChange, boolean untilResult) {
    /// A change after a longer pause is not part of what is going on.
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(16);

    /// How long a result is awaited while only routine is due. It covers the longest pause between replication retries.
    private static final Duration PATIENCE = Duration.ofMinutes(31);

    /// What is due in a simulation.
    ///
    /// @param timers with the times at which they take effect, in order
    /// @param nextFault the next fault of the lab
    public record Agenda(SimTime now, List<Snapshot.Pending> timers, Optional<SimTime> nextFault) {

        /// Returns when something is due that is neither routine nor a retry that repeats for ever.
        public Optional<SimTime> nextChange() {
            return nextExcept(Agenda::repeats);
        }

        private Optional<SimTime> nextExcept(Predicate<Timer> ignored) {
            Optional<SimTime> timer = NotableTimers.first(timers.stream()
                            .filter(pending -> !ignored.test((Timer) pending.what()))
                            .toList())
                    .map(pending -> new SimTime(pending.dueAt()));
            return Stream.concat(timer.stream(), nextFault.stream()).min(Comparator.naturalOrder());
        }

        /// Returns whether an operation or a failure is still taking its course. Storage jobs run in the background.
        public boolean isUnderWay() {
            return nextExcept(timer -> repeats(timer) || timer instanceof Timer.StorageJobDone)
                    .filter(now.plus(LONGEST_PAUSE)::isAfter)
                    .isPresent();
        }

        private static boolean repeats(Timer timer) {
            return timer instanceof Timer.ReplicationRetries
                    || timer instanceof Timer.FailedRoleRetried
                    || timer instanceof Timer.WitnessRestarts
                    || timer instanceof Timer.TicketsExpire
                    || timer instanceof Timer.TaskDue;
        }
    }

    public static TaskWait begin(Agenda agenda, boolean untilResult) {
        return new TaskWait(agenda.nextChange().orElse(agenda.now()), untilResult);
    }

    /// Returns the time up to which the wait goes on before it looks again; empty if it is over.
    public Optional<SimTime> nextLimit(Agenda agenda) {
        SimTime patience = firstChange.plus(PATIENCE);
        return agenda.nextChange()
                .filter(next -> untilResult || agenda.isUnderWay() || !next.isAfter(firstChange))
                .or(() -> Optional.of(patience)
                        .filter(end -> untilResult
                                && agenda.timers().stream().anyMatch(timer -> timer.dueAt() <= end.micros())));
    }
}
