package io.faultline.workbench.live;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Mark;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.Speed;
import io.faultline.workbench.model.Wall;
import io.faultline.workbench.model.Write;
import io.faultline.workbench.replay.Run;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The clock checkpoints of one attempt, kept as one row per wall minute. One is due every wall second, but is
/// needed only during a transfer, after something has happened, or after ten simulated seconds.
final class ClockMarks {
    private static final long LONGEST_IDLE_MICROS = 10_000_000;

    private final AttemptId attempt;
    private boolean changed;
    private long number;
    private @Nullable Mark last;
    private long dueAt;

    /// @param number of the last mark that is in the journal
    /// @param dueAt  wall nanoseconds of the next
    ClockMarks(AttemptId attempt, long number, long dueAt) {
        this.attempt = attempt;
        this.number = number;
        this.dueAt = dueAt;
    }

    /// In wall nanoseconds.
    long dueAt() {
        return dueAt;
    }

    /// Notes something that is not an event but that a restart must not undo, such as a missed deadline.
    void changed() {
        changed = true;
    }

    boolean isNeeded(Run run) {
        return !neededAt(run).isAfter(run.now());
    }

    /// Returns the simulated time at which a mark is needed if nothing else happens.
    SimTime neededAt(Run run) {
        return changed
                        || last == null
                        || last.events() != run.events()
                        || !run.flows().isEmpty()
                ? run.now()
                : last.at().plusMicros(LONGEST_IDLE_MICROS);
    }

    Write next(Run run, long lines, Pace pace, Mark.Why why, Wall clock) {
        changed = false;
        long gone = pace.speed() == Speed.X1 ? run.now().micros() % 1_000_000 * 1_000 - Slots.A_LITTLE : 0;
        dueAt = clock.nanos() + Slots.SECOND - gone;
        Instant wall = clock.instant();
        boolean sameMinute = last != null && last.wall().getEpochSecond() / 60 == wall.getEpochSecond() / 60;
        if (!sameMinute) {
            number++;
        }
        Mark mark = run.mark(number, lines, pace, why, wall);
        last = mark;
        return sameMinute ? new Write.MoveMark(attempt, mark) : new Write.AddMark(attempt, mark);
    }

    /// Leaves out the mark that is due.
    void postpone(long wallNanos) {
        dueAt = wallNanos + Slots.SECOND;
    }

    /// The rows of before are gone: the next mark is a new row.
    void forget() {
        last = null;
    }
}
