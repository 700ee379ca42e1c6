package io.faultline.workbench.live;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.replay.Run;

/// Wall time into virtual time. A gap in wall time, as when the machine slept, is not made up for.
final class Pacer {
    private static final long LONGEST_GAP = 2_000_000_000L;
    /// A longer gap means that the machine slept, and it is unknown how much of a planned gap had passed by then.
    private static final long LONGEST_DELAY = 60 * Slots.SECOND;

    private Pace pace;
    private boolean held;
    private boolean suspended;
    private long wall;
    private long plannedGap;

    /// @param held stands still whatever the pace says, until [#release]
    Pacer(Pace pace, boolean held, long wallNanos) {
        this.pace = pace;
        this.held = held;
        this.wall = wallNanos;
    }

    Pace pace() {
        return pace;
    }

    boolean isMoving() {
        return pace.running() && !held && !suspended;
    }

    /// Returns the pace for screens, whose own clocks must stop during a suspension.
    Pace shownPace() {
        return suspended ? pace.paused() : pace;
    }

    boolean isSuspended() {
        return suspended;
    }

    /// Stops time without changing the pace, or lets it go on from now.
    void suspend(boolean stop, long wallNanos) {
        suspended = stop;
        wall = wallNanos;
    }

    /// The virtual time that `wallNanos` asks for, from where the simulation stands. What is asked for must then be
    /// reached, since the next call counts from here.
    SimTime target(SimTime now, long wallNanos) {
        long gap = Math.max(0, wallNanos - wall);
        long longest = gap > LONGEST_DELAY ? LONGEST_GAP : plannedGap + LONGEST_GAP;
        if (!isMoving() || gap > longest) {
            wall = wallNanos;
        } else {
            wall += gap / 1_000 * 1_000;
        }
        return isMoving()
                ? now.plusMicros(Math.min(gap, longest) / 1_000 * pace.speed().factor())
                : now;
    }

    /// Announces that nobody will ask for the time for so many nanoseconds, which are then made up for in full.
    void planGap(long nanos) {
        plannedGap = Math.max(0, nanos);
    }

    boolean isInPlannedGap() {
        return plannedGap > 0;
    }

    /// Wall time at which the next thing is due, if this clock moves.
    long nextDue(long wallNanos, Run run) {
        if (run.pending().isEmpty()) {
            return Long.MAX_VALUE;
        }
        return at(wallNanos, run.now(), new SimTime(run.pending().getFirst().dueAt()));
    }

    /// Wall time at which it will be `then`, if this clock moves.
    long at(long wallNanos, SimTime now, SimTime then) {
        long micros = then.micros() - now.micros();
        return wallNanos + micros * 1_000 / pace.speed().factor() + Slots.A_LITTLE;
    }

    void set(Pace next, long wallNanos) {
        pace = next;
        wall = wallNanos;
    }

    void release(long wallNanos) {
        if (held) {
            held = false;
            wall = wallNanos;
        }
    }

    void hold() {
        held = true;
    }

    /// Returns how long the clock runs without its owner: a simulated minute, but long enough to reload the page.
    long unwatchedLimit() {
        return Math.max(5 * Slots.SECOND, 60 * Slots.SECOND / pace.speed().factor());
    }
}
