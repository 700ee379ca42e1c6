package io.faultline.rehearsal.progress;

import io.faultline.kernel.SimTime;

/// Receives the simulated time of a script's run. It is called for every instant and event, so it must be quick.
@FunctionalInterface
public interface RunProgress {
    RunProgress NONE = (_, _) -> {};

    void reached(long seed, SimTime now);
}
