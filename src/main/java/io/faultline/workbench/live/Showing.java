package io.faultline.workbench.live;

import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Speed;
import io.faultline.workbench.replay.Run;
import java.util.List;
import java.util.OptionalLong;

/// What of an attempt its screens have still to be shown, and when. What the learner does is shown at once; what
/// they only watch has its slots, and fewer of them while the server is late.
final class Showing {
    private static final long LONGEST_WAIT_FOR_COMMIT = Slots.SECOND / 4;

    private final AttemptId id;
    private final Surroundings around;
    private final Slots slots;
    private final Audience audience = new Audience();

    private boolean changed;
    private boolean acted;
    /// Until when a view waits for the console entry of a command, so that both go out together.
    private OptionalLong heldUntil = OptionalLong.empty();

    Showing(AttemptId id, Surroundings around) {
        this.id = id;
        this.around = around;
        this.slots = new Slots(id);
    }

    Audience audience() {
        return audience;
    }

    void changed() {
        changed = true;
    }

    /// The learner did something, or it has had its effect.
    void answered() {
        acted = true;
        changed = true;
    }

    void publish(long wall, Run run, Pacer pacer, Notices notices, ConsoleLog console) {
        if (!acted || !console.hasUncommitted()) {
            heldUntil = OptionalLong.empty();
        } else if (heldUntil.isEmpty()) {
            heldUntil = OptionalLong.of(wall + LONGEST_WAIT_FOR_COMMIT);
        }
        boolean welcomed = audience.hasFresh();
        if (welcomed) {
            send(true, run, pacer, notices, console);
        }
        if (welcomed && audience.size() == 1) {
            sent(wall);
        } else if (nextAt(wall, run, pacer, notices) <= wall) {
            send(false, run, pacer, notices, console);
            sent(wall);
        }
    }

    private void send(boolean onlyFresh, Run run, Pacer pacer, Notices notices, ConsoleLog console) {
        List<Notice> open = notices.open(run, around.journal().isLate());
        audience.send(id, run, pacer.shownPace(), open, console, onlyFresh);
    }

    private void sent(long wall) {
        slots.sent(wall);
        changed = false;
        acted = false;
        heldUntil = OptionalLong.empty();
    }

    /// When there is something to show; never while nobody watches, or nothing moves.
    long nextAt(long wall, Run run, Pacer pacer, Notices notices) {
        if (audience.isEmpty() || !(changed || pacer.isMoving())) {
            return Long.MAX_VALUE;
        }
        if (acted) {
            return heldUntil.orElse(wall);
        }
        Overload load = around.overload();
        boolean lively = changed || !run.flows().isEmpty();
        if (!lively && pacer.pace().speed() == Speed.X1 && !notices.has(Notice.Kind.WAITING)) {
            return slots.nextWhileIdle(load.hasManyAttempts());
        }
        return slots.nextAfter(lively && !load.isOn(wall) && (changed || !load.hasManyAttempts()));
    }
}
