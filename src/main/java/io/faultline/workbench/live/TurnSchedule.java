package io.faultline.workbench.live;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.Speed;
import io.faultline.workbench.replay.Run;
import java.util.Optional;

/// Decides when an attempt needs its next turn. A running clock has one every second, unless only time passes.
record TurnSchedule(Pacer pacer, ClockMarks marks, Showing showing, Notices notices, Presence presence) {

    /// Returns the wall time of the next turn in nanoseconds.
    ///
    /// @param wakesAt when the sleeping script continues; empty if none sleeps
    long nextTurn(long wall, Run run, Optional<SimTime> wakesAt) {
        long shown = showing.nextAt(wall, run, pacer, notices);
        if (!pacer.isMoving()) {
            pacer.planGap(0);
            return shown;
        }
        boolean idle = isIdle(run);
        long stored = idle ? Math.max(marks.dueAt(), pacer.at(wall, run.now(), marks.neededAt(run))) : marks.dueAt();
        long wakes = wakesAt.map(at -> pacer.at(wall, run.now(), at)).orElse(Long.MAX_VALUE);
        long next = Math.min(Math.min(shown, wakes), Math.min(stored, pacer.nextDue(wall, run)));
        pacer.planGap(idle ? next - wall : 0);
        return next;
    }

    /// An absent owner, the end of an exam, a deadline and a lab's own fault are only noticed in a turn.
    private boolean isIdle(Run run) {
        return pacer.pace().speed() == Speed.X1
                && !marks.isNeeded(run)
                && presence.isOwnerThere()
                && presence.gate().current().endsAt().isEmpty()
                && ClockStops.deadline(run).isEmpty()
                && run.stage().nextFault().isEmpty();
    }
}
