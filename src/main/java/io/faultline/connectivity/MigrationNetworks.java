package io.faultline.connectivity;

import io.faultline.fabric.HostId;
import io.faultline.fabric.MigrationPerformance;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.migration.ClusterMigration;
import io.faultline.fabric.migration.HostMigration;
import io.faultline.fabric.migration.MigrationWire;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.network.Nic;
import io.faultline.fabric.state.FabricState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Which networks a live migration between two hosts may use, in which order, and what it takes of them.
public final class MigrationNetworks {
    private MigrationNetworks() {}

    /// That carry between the two now, first choice first. In a cluster the cluster says which; between other hosts
    /// both of them do, in the order of the source.
    public static List<NetworkId> shared(FabricState state, HostId from, HostId to) {
        if (Connectivity.isLineLost(state, from, to)) {
            return List.of();
        }
        Node one = state.host(from).node();
        Node other = state.host(to).node();
        List<NetworkId> allowed = one != null && other != null && one.cluster().equals(other.cluster())
                ? ofCluster(state, state.cluster(one.cluster()))
                : outside(state, from, to);
        List<NetworkId> shared = new ArrayList<>(allowed.size());
        for (NetworkId network : allowed) {
            if (Connectivity.carries(state, from, network) && Connectivity.carries(state, to, network)) {
                shared.add(network);
            }
        }
        return List.copyOf(shared);
    }

    /// The source's option counts, and the first network that both ends may use; SMB takes them all, and where some are
    /// RDMA only those (`06_live_migration/performance option`).
    public static MigrationWire wire(FabricState state, HostId from, HostId to) {
        List<NetworkId> shared = shared(state, from, to);
        MigrationPerformance option = performance(state, from);
        if (option != MigrationPerformance.SMB || shared.isEmpty()) {
            return new MigrationWire(option, shared.isEmpty() ? shared : List.of(shared.getFirst()));
        }
        List<NetworkId> direct =
                shared.stream().filter(n -> isDirect(state, from, to, n)).toList();
        return new MigrationWire(option, direct.isEmpty() ? shared : direct);
    }

    /// A policy that looks while it sends is not Hyper-V's, and sends plainly.
    public static MigrationPerformance performance(FabricState state, HostId from) {
        Host host = state.host(from);
        return state.policy().pace() == null
                ? host.software().hyperV().migration().performanceOn(host.windows())
                : MigrationPerformance.TCPIP;
    }

    /// Both ends have RDMA there.
    public static boolean isDirect(FabricState state, HostId from, HostId to, NetworkId network) {
        return state.host(from).nicOn(network).filter(Nic::rdma).isPresent()
                && state.host(to).nicOn(network).filter(Nic::rdma).isPresent();
    }

    /// Those that it was told first, then the others as the blueprint has them, without those that it excludes.
    public static List<NetworkId> ofCluster(FabricState state, Cluster cluster) {
        ClusterMigration told = cluster.settings().migration();
        List<NetworkId> all = new ArrayList<>(told.order());
        for (Network network : state.networks()) {
            if (!all.contains(network.id())) {
                all.add(network.id());
            }
        }
        all.removeIf(id -> !told.allows(state.network(id))
                || state.network(id).in(cluster.id()).isDisabledForCluster());
        return all;
    }

    /// Whether a cluster lets live migrations use it, or, where there is none, its role does.
    public static boolean isUsed(FabricState state, Network network) {
        if (network.isDisabledForCluster()) {
            return false;
        }
        return state.clusters().isEmpty()
                ? network.usedForMigration()
                : state.clusters().stream()
                        .anyMatch(cluster -> cluster.settings().migration().allows(network));
    }

    private static List<NetworkId> outside(FabricState state, HostId from, HostId to) {
        HostMigration here = state.host(from).software().hyperV().migration();
        HostMigration there = state.host(to).software().hyperV().migration();
        List<NetworkId> mine =
                here.anyNetwork() ? state.networks().stream().map(Network::id).toList() : here.networks();
        return mine.stream()
                .filter(n -> there.anyNetwork() || there.networks().contains(n))
                .sorted(Comparator.comparingInt(n -> here.anyNetwork()
                        ? 0
                        : state.host(from).software().options().priority(n, mine)))
                .toList();
    }

    /// Returns whether a network carries live migrations while the heartbeats have a network without them.
    public static boolean isDedicated(FabricState state, Network network) {
        return network.usedForMigration()
                && (!network.usedByCluster()
                        || state.networks().stream()
                                .anyMatch(other -> other.usedByCluster() && !other.usedForMigration()));
    }
}
