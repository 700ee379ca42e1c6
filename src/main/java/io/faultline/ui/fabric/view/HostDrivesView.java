package io.faultline.ui.fabric.view;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The local drives of a host, and the data of a storage pool on them.
///
/// @param pool the pool that has some of them
/// @param summary such as "24 drives, 1 with a problem"
/// @param slots empty if there are too many to draw
/// @param data which part of the volumes the host holds, and its state; none without volumes
/// @param complete how much of that part is up to date, or of its repair is done, from 0 to 1
@NullMarked
public record HostDrivesView(
        @Nullable String pool,
        String summary,
        List<Slot> slots,
        @Nullable StateView data,
        double complete) {
    /// One drive.
    ///
    /// @param used whether it holds data of a volume
    public record Slot(String name, StateView state, boolean used) {}
}
