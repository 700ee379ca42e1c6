package io.faultline.planning.workshop.analysis;

import io.faultline.coordination.gate.SteppedWork;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A simulation that the [SimulationQueue] advances for the pages that subscribe to it. One thread at a time calls
/// [#advance], [#abandon] and [#release]; the other methods must be safe on any thread, and quick.
///
/// @param <F> the focus of a page, which says what it wants to see first
abstract class QueuedSimulation<F> {

    /// The most recently changed first. Like the other fields, it is guarded by the queue.
    final List<SimulationQueue.Subscription<F>> subscriptions = new ArrayList<>();

    @Nullable
    SteppedWork work;

    /// Whether it had to wait for a slot, so that its pages show a position.
    boolean queued;

    /// Returns whether work remains for a page.
    abstract boolean isNeededFor(F focus);

    /// Returns whether a page is waiting to show something that is not simulated yet.
    boolean isUrgentFor(F focus) {
        return false;
    }

    /// Does a short piece of work, and returns whether the pages have something new to show. A simulation that can be
    /// urgent must not throw, because it also runs in the turns of others.
    ///
    /// @param focuses of its pages, the most recent first
    abstract boolean advance(List<F> focuses);

    /// Is called when the gate has stopped it, or [#advance] has thrown.
    void abandon(String reason) {}

    /// Is called when it gives up its slot, however it ends.
    void release() {}
}
