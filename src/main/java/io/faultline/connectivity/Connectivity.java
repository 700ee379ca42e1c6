package io.faultline.connectivity;

import io.faultline.fabric.HostId;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.SiteId;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ClusterSites;
import io.faultline.fabric.cluster.Route;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.network.Nic;
import io.faultline.fabric.network.SiteLine;
import io.faultline.fabric.state.FabricState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/// Who hears whom. Two nodes hear each other while one cluster network that both have carries in both directions; nodes
/// without a common one are routed from subnet to subnet. A cut through all networks parts nodes whatever they are
/// plugged into, and so does a lost line between their sites.
public final class Connectivity {
    private Connectivity() {}

    public static boolean hear(FabricState state, HostId one, HostId other) {
        if (state.node(one).side() != state.node(other).side() || isLineLost(state, one, other)) {
            return false;
        }
        List<NetworkId> common = common(state, one, other);
        for (NetworkId network : common) {
            if (carries(state, one, network) && carries(state, other, network)) {
                return true;
            }
        }
        return common.isEmpty() && isOnClusterNetwork(state, one) && isOnClusterNetwork(state, other);
    }

    /// Whether both are nodes of the same cluster.
    public static boolean isOneCluster(FabricState state, HostId one, HostId other) {
        Node first = state.host(one).node();
        Node second = state.host(other).node();
        return first != null && second != null && first.cluster().equals(second.cluster());
    }

    /// Whether two hosts reach each other, nodes of one cluster or not: over a network that both have, or routed.
    public static boolean reach(FabricState state, HostId one, HostId other) {
        if (isOneCluster(state, one, other)) {
            return hear(state, one, other);
        }
        if (isLineLost(state, one, other)) {
            return false;
        }
        boolean common = false;
        for (Nic nic : state.host(one).nics()) {
            if (state.host(other).nicOn(nic.network()).isPresent()) {
                common = true;
                if (carries(state, one, nic.network()) && carries(state, other, nic.network())) {
                    return true;
                }
            }
        }
        return !common && isPlugged(state, one) && isPlugged(state, other);
    }

    /// Whether nothing gets through between the sites of two hosts.
    static boolean isLineLost(FabricState state, HostId one, HostId other) {
        return state.lineBetween(one, other).filter(line -> !line.up()).isPresent();
    }

    /// Whether any of its networks carries.
    public static boolean isPlugged(FabricState state, HostId host) {
        return state.host(host).nics().stream().anyMatch(nic -> carries(state, host, nic.network()));
    }

    /// Whether the cable, the port and the switch are whole, both ways.
    public static boolean carries(FabricState state, HostId host, NetworkId network) {
        return state.networks().get(network.index()).up()
                && state.host(host).nicOn(network).filter(Nic::isWhole).isPresent();
    }

    /// A share or a blob is reached over a cluster network, and from another site only while a node there can be heard;
    /// a disk over the storage's own paths.
    public static boolean reachesWitness(FabricState state, Cluster cluster, HostId node) {
        Witness witness = cluster.quorum().witness();
        return witness != null
                && hasPathTo(state, cluster, node, witness)
                && WitnessAccess.hasStorage(state, witness, node)
                && !WitnessAccess.isDenied(state, cluster);
    }

    static boolean hasPathTo(FabricState state, Cluster cluster, HostId node, Witness witness) {
        if (!witness.online() || witness.unreachedBy().contains(node)) {
            return false;
        }
        boolean wired = witness.kind() == Witness.Kind.DISK || isOnClusterNetwork(state, node);
        return wired && (witness.site() == null || near(state, cluster, node, witness.site()));
    }

    private static boolean near(FabricState state, Cluster cluster, HostId node, SiteId site) {
        if (state.places()
                .between(state.host(node).site(), site)
                .filter(line -> !line.up())
                .isPresent()) {
            return false;
        }
        List<HostId> there = cluster.nodes().stream()
                .filter(n -> state.host(n).site().equals(site))
                .toList();
        return there.isEmpty() || there.stream().anyMatch(n -> n.equals(node) || hear(state, n, node));
    }

    /// Nodes of different sites are farther apart than nodes of different subnets; sites count from 2016 on.
    public static Route route(FabricState state, HostId one, HostId other) {
        boolean sites = state.clusterOf(one).version().hasSites();
        if (sites && !ClusterSites.isOne(state, one, other)) {
            return Route.CROSS_SITE;
        }
        return common(state, one, other).isEmpty() ? Route.CROSS_SUBNET : Route.SAME_SUBNET;
    }

    /// Silence until the first of the others misses this node; who is silent, too, misses nobody.
    public static Duration detection(FabricState state, HostId node) {
        Cluster cluster = state.clusterOf(node);
        return state.members(cluster).stream()
                .filter(other -> !other.equals(node) && state.host(other).isRunning())
                .map(other -> cluster.settings().detection(route(state, node, other)))
                .min(Comparator.naturalOrder())
                .orElse(cluster.settings().detection(Route.SAME_SUBNET));
    }

    /// Loss of heartbeats between two nodes, 0 to 1: they are sent over every common network, and one is enough;
    /// between sites they all share the line.
    public static double loss(FabricState state, HostId one, HostId other) {
        List<NetworkId> ways = common(state, one, other).stream()
                .filter(n -> carries(state, one, n) && carries(state, other, n))
                .toList();
        double lost = ways.isEmpty() ? 0 : 1;
        for (NetworkId way : ways) {
            lost *= state.networks().get(way.index()).line().loss();
        }
        double between =
                state.lineBetween(one, other).map(line -> line.line().loss()).orElse(0.0);
        return between == 0 ? lost : 1 - (1 - lost) * (1 - between); // all ways cross the same line
    }

    /// Nodes that all hear each other, in groups: each node goes to the first group that it fits into whole.
    public static List<List<HostId>> parts(Collection<HostId> nodes, BiPredicate<HostId, HostId> hear) {
        List<List<HostId>> parts = new ArrayList<>();
        for (HostId node : nodes) {
            Optional<List<HostId>> fits = parts.stream()
                    .filter(part -> part.stream().allMatch(other -> hear.test(node, other)))
                    .findFirst();
            if (fits.isPresent()) {
                fits.get().add(node);
            } else {
                parts.add(new ArrayList<>(List.of(node)));
            }
        }
        return parts.stream().map(List::copyOf).toList();
    }

    public static List<List<HostId>> parts(FabricState state, Collection<HostId> nodes) {
        if (isWhole(state, nodes)) {
            return nodes.isEmpty() ? List.of() : List.of(List.copyOf(nodes));
        }
        return parts(nodes, (one, other) -> hear(state, one, other));
    }

    /// Nothing is broken anywhere: the usual case, and cheap to tell.
    private static boolean isWhole(FabricState state, Collection<HostId> nodes) {
        for (Network network : state.networks()) {
            if (!network.up()) {
                return false;
            }
        }
        for (SiteLine line : state.places().lines()) {
            if (!line.up()) {
                return false;
            }
        }
        for (HostId node : nodes) {
            boolean plugged = state.host(node).nics().stream().allMatch(Nic::isWhole);
            if (!plugged || state.node(node).side() != 0) {
                return false;
            }
        }
        return true;
    }

    /// Cluster networks that both have a port on.
    private static List<NetworkId> common(FabricState state, HostId one, HostId other) {
        Host peer = state.host(other);
        List<NetworkId> both = new ArrayList<>();
        for (Nic nic : state.host(one).nics()) {
            if (state.network(nic.network(), one).usedByCluster()
                    && peer.nicOn(nic.network()).isPresent()) {
                both.add(nic.network());
            }
        }
        return both;
    }

    private static boolean isOnClusterNetwork(FabricState state, HostId host) {
        for (Nic nic : state.host(host).nics()) {
            if (state.network(nic.network(), host).usedByCluster() && carries(state, host, nic.network())) {
                return true;
            }
        }
        return false;
    }
}
