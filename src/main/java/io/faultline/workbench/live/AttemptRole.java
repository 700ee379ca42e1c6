package io.faultline.workbench.live;

import io.faultline.workbench.model.Stretch;
import io.faultline.workbench.replay.Run;
import java.util.List;

/// What this server does with an attempt in memory: it writes it, or it replays what another server writes.
sealed interface AttemptRole permits Turns, ReadOnlyReplay {
    /// Returns the simulation, which may be used only inside a turn.
    Run run();

    /// Returns the parts of the journal that began with an upgrade, in order.
    List<Stretch> stretches();

    /// Returns the wall time in nanoseconds at which a turn is due without any request.
    long dueAt();

    /// Brings the attempt up to date, runs a task, and updates the pages.
    void turn(Runnable task);
}
