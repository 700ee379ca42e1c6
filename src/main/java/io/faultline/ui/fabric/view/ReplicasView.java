package io.faultline.ui.fabric.view;

import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Hyper-V Replica as its page draws it. Amounts that grow steadily are told once: the browser lets them grow. The twin
/// is `frontend/replica-grounds/view.ts`.
///
/// @param crossings pairs of places between which something is shipped
/// @param vms       by their number; of very many those in trouble, and the one that is furthest behind
/// @param rest      what the others have written that is not there yet
/// @param unprotected a sentence that names the VMs beside a primary that have no replica; null if there are none
public record ReplicasView(
        ClockView clock,
        SortedMap<String, CrossingView> crossings,
        SortedMap<String, ShippedView> vms,
        RestView rest,
        @Nullable String unprotected) {

    /// The same, later.
    public ReplicasView at(long micros) {
        return new ReplicasView(clock.at(micros), crossings, vms, rest, unprotected);
    }

    /// @param bytes waiting at `at`
    /// @param rate  bytes a second that come to them
    public record RestView(int vms, double bytes, long at, double rate) {}
}
