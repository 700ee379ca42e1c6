package io.faultline.ui.lab.map;

import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.fabric.storage.VirtualDisk;
import io.faultline.pool.DiskHealth;
import io.faultline.pool.Tolerance;
import io.faultline.spaces.Readability;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.PoolVolumeView;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.lab.words.States;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The volumes of storage pools on the map: how many copies they have, and what may still fail.
@NullMarked
final class PoolVolumeViews {
    /// More volumes are drawn as tiles, which have no room for their tolerance.
    private static final int MAX_VOLUMES_WITH_TOLERANCE = 6;

    private PoolVolumeViews() {}

    /// Returns the volumes of all pools.
    ///
    /// @param forecasts whether to say what further failures would do
    static @Nullable SortedMap<String, PoolVolumeView> of(FabricState state, boolean forecasts) {
        SortedMap<String, PoolVolumeView> views = new TreeMap<>();
        boolean few = state.storage().disks().size() <= MAX_VOLUMES_WITH_TOLERANCE;
        for (VirtualDisk disk : state.storage().disks()) {
            StateView status = status(state, disk);
            String resiliency = disk.resiliency().toString();
            views.put(
                    disk.volume().name(),
                    new PoolVolumeView(
                            disk.pool().name(),
                            resiliency.substring(0, 1).toUpperCase(Locale.ROOT) + resiliency.substring(1),
                            status,
                            forecasts && few && status.mark() != Mark.DOWN ? tolerance(state, disk) : null));
        }
        return views.isEmpty() ? null : views;
    }

    private static StateView status(FabricState state, VirtualDisk disk) {
        Readability data = DiskHealth.of(state, disk).data();
        if (!data.isReadable()) {
            return StateView.cut(Mark.DOWN, "Offline: some data has no copy online");
        }
        StateView volume = States.brief(state, state.volume(disk.volume()));
        if (!disk.isAttached() || volume.mark() == Mark.DOWN || volume.mark() == Mark.OFF) {
            boolean quorum = state.storage().pool(disk.pool()).quorate()
                    && state.cluster(state.storage().pool(disk.pool()).cluster())
                            .up();
            return StateView.cut(
                    Mark.DOWN, quorum ? "Offline; its data is intact" : "Offline without quorum; its data is intact");
        }
        Mark mark = data.isWhole() ? Mark.UP : Mark.BOOTING;
        if (!PoolDrawing.isMirror(disk)) {
            return StateView.of(mark, data.isWhole() ? "Online" : "Online, with reduced resiliency");
        }
        int copies = disk.layout().coding().pieces();
        if (data.isWhole()) {
            return StateView.of(mark, "Online, with " + copies + " copies of all data");
        }
        return StateView.of(
                mark,
                "Online, with " + (data.spare() + 1) + " of " + copies
                        + (PoolDrawing.hasWholeCopies(disk, PoolDrawing.holders(state, disk))
                                ? " complete copies"
                                : " copies of some data"));
    }

    private static @Nullable String tolerance(FabricState state, VirtualDisk disk) {
        StoragePool pool = state.storage().pool(disk.pool());
        return Tolerance.ofServers(state, pool, disk.id(), 1)
                .map(one -> {
                    if (!one.isBorne()) {
                        return describeRisk(one);
                    }
                    return Tolerance.ofServers(state, pool, disk.id(), 2)
                            .map(PoolVolumeViews::describePairs)
                            .orElse("Survives 1 more server failure");
                })
                .orElse(null);
    }

    private static String describePairs(Tolerance two) {
        if (two.isBorne()) {
            return "Survives 2 more server failures";
        }
        return "Survives 1 more server failure, " + (two.borne() == 0 ? "but not 2" : "and 2 in some cases");
    }

    private static String describeRisk(Tolerance one) {
        String server = one.borne() == 0
                ? "Goes offline if another server fails"
                : one.pivot()
                        .map(pivot -> pivot.spares()
                                ? "Goes offline if any server but " + pivot.server() + " fails"
                                : "Goes offline if " + pivot.server() + " fails")
                        .orElse("Can go offline if another server fails");
        return server + (losesOnlyQuorum(one) ? " (no quorum)" : "");
    }

    private static boolean losesOnlyQuorum(Tolerance tolerance) {
        return tolerance
                .harm()
                .filter(harm -> !(harm instanceof Tolerance.Harm.Data))
                .isPresent();
    }
}
