package io.faultline.ui.lab.words;

import io.faultline.connectivity.ClusterResource;
import io.faultline.connectivity.ClusterResources;
import io.faultline.connectivity.NetworkHealth;
import io.faultline.connectivity.NetworkState;
import io.faultline.fabric.HostId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.StateView;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The status of disks and networks on the screen, from the sources that the FailoverClusters cmdlets read.
@NullMarked
public final class ClusterStatus {

    private ClusterStatus() {}

    /// Returns the owner node of a cluster disk, or the host of another volume; null if there is none.
    public static @Nullable HostId owner(FabricState state, Volume volume) {
        return resource(state, volume).map(ClusterResource::owner).orElse(volume.coordinator());
    }

    /// Returns the status of a cluster disk; empty if it is in normal use, or no running cluster has it.
    public static Optional<StateView> ofInactiveDisk(FabricState state, Volume volume) {
        return resource(state, volume).flatMap(disk -> switch (disk.state()) {
            case FAILED -> Optional.of(StateView.cut(Mark.DOWN, "Failed"));
            case OFFLINE -> Optional.of(StateView.cut(Mark.DOWN, "Offline"));
            case PENDING, ONLINE_PENDING -> Optional.of(StateView.of(Mark.BOOTING, "Online Pending"));
            case ONLINE, PARTIAL_ONLINE, UNMONITORED ->
                disk.isInMaintenance()
                        ? Optional.of(StateView.of(Mark.PAUSED, "Online, maintenance mode"))
                        : Optional.empty();
        });
    }

    private static Optional<ClusterResource> resource(FabricState state, Volume volume) {
        return Optional.ofNullable(volume.cluster())
                .map(id -> state.cluster(id))
                .filter(cluster -> cluster.up())
                .map(cluster -> ClusterResources.of(state, cluster).disk(volume));
    }

    /// Returns the worst state that a cluster reports for a network. If no cluster uses it, all hosts count.
    public static StateView of(FabricState state, Network network) {
        return of(state.clusters().stream()
                .map(cluster -> NetworkHealth.of(state, network.id(), state.members(cluster)))
                .filter(status -> status != NetworkState.UNAVAILABLE)
                .min(Comparator.naturalOrder())
                .orElseGet(() -> NetworkHealth.of(
                        state,
                        network.id(),
                        state.hosts().stream().map(Host::id).toList())));
    }

    public static StateView of(NetworkState status) {
        Mark mark = switch (status) {
            case UP -> Mark.UP;
            case PARTITIONED -> Mark.ISOLATED;
            case DOWN, UNAVAILABLE -> Mark.DOWN;
        };
        return StateView.of(mark, status.toString());
    }
}
