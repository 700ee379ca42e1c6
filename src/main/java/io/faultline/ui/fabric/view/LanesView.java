package io.faultline.ui.fabric.view;

import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// All that `<fault-lanes>` draws: the window from `from` to `to` (microseconds) that its runs share. The twin is
/// `frontend/fault-lanes/view.ts`.
///
/// @param runs      by any stable key
/// @param failovers of the last loss: the VMs that were or are away
/// @param commands  the latest commands and faults, also from before the window, by their number
public record LanesView(
        ClockView clock,
        long from,
        long to,
        SortedMap<String, RunView> runs,
        @Nullable FailoversView failovers,
        SortedMap<String, PastCommandView> commands) {

    /// The same, later.
    public LanesView at(long micros) {
        return new LanesView(clock.at(micros), from, to, runs, failovers, commands);
    }
}
