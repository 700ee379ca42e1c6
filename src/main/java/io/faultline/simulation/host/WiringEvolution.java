package io.faultline.simulation.host;

import io.faultline.connectivity.Connectivity;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.event.ClusterEvent.NetworkCut;
import io.faultline.fabric.event.ClusterEvent.NetworkRepaired;
import io.faultline.fabric.event.NetworkEvent;
import io.faultline.fabric.event.NetworkEvent.*;
import io.faultline.fabric.network.Line;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import java.util.List;

/// What a fault of the wiring changes, and since when members do not hear each other for it.
public final class WiringEvolution {
    private WiringEvolution() {}

    public static FabricState evolve(FabricState state, NetworkEvent event, SimTime at) {
        FabricState next = switch (event) {
            case NetworkEvent.SwitchEvent e -> SwitchEvolution.evolve(state, e, at);
            case NetworkLost e -> state.withNetwork(state.network(e.network()).withUp(false));
            case NetworkReturned e ->
                state.withNetwork(state.network(e.network()).withUp(true));
            case NetworkEvent.ClusterNetworkRoleSet e ->
                configured(
                        state,
                        e.cluster(),
                        state.network(e.network()).in(e.cluster()).withRole(e.networkRole()));
            case NetworkEvent.ClusterNetworkRenamed e ->
                configured(
                        state,
                        e.cluster(),
                        state.network(e.network()).in(e.cluster()).withClusterName(e.clusterNetworkName()));
            case PortLost e -> port(state, e.host(), e.network(), e.sends(), e.hears());
            case PortReturned e -> port(state, e.host(), e.network(), true, true);
            case NetAdapterSet e ->
                state.host(e.host())
                        .nicOn(e.network())
                        .map(nic -> state.withHost(state.host(e.host()).withNic(nic.withEnabled(e.enabled()))))
                        .orElse(state);
            case LineChanged e ->
                state.withNetwork(state.network(e.network()).withLine(new Line(e.lossPercent(), e.latencyMillis())));
            case SiteLineLost e ->
                state.withLine(SiteLines.of(state, e.site(), e.other()).withUp(false));
            case SiteLineReturned e ->
                state.withLine(SiteLines.of(state, e.site(), e.other()).withUp(true));
            case SiteLineChanged e ->
                state.withLine(SiteLines.of(state, e.site(), e.other())
                        .withFault(SiteLines.bytes(e.bitsPerSecond()), new Line(e.lossPercent(), e.latencyMillis())));
            case SiteLineHoursBegan e ->
                state.withLine(SiteLines.of(state, e.site(), e.other()).withHour(SiteLines.bytes(e.bitsPerSecond())));
        };
        return noted(state, next, at);
    }

    public static FabricState cut(FabricState state, NetworkCut event, SimTime at) {
        FabricState next = state;
        for (HostId node : state.cluster(event.cluster()).nodes()) {
            next = next.withNode(node, n -> n.withSide(side(event.parts(), node)));
        }
        return noted(state, next, at);
    }

    public static FabricState repaired(FabricState state, NetworkRepaired event, SimTime at) {
        FabricState next = state;
        for (HostId node : state.cluster(event.cluster()).nodes()) {
            next = next.withNode(node, n -> n.withSide(0));
        }
        return noted(state, next, at);
    }

    /// Number of the part that it is in, from 1.
    private static int side(List<List<HostId>> parts, HostId node) {
        for (int part = 0; part < parts.size(); part++) {
            if (parts.get(part).contains(node)) {
                return part + 1;
            }
        }
        return 0;
    }

    private static FabricState port(FabricState state, HostId host, NetworkId network, boolean sends, boolean hears) {
        return state.host(host)
                .nicOn(network)
                .map(nic -> state.withHost(state.host(host).withNic(nic.with(sends, hears))))
                .orElse(state);
    }

    /// A cut that becomes another one began when the first did.
    private static FabricState noted(FabricState before, FabricState after, SimTime at) {
        FabricState next = after;
        for (Cluster cluster : after.clusters()) {
            if (isOpen(before, cluster.id()) != isOpen(after, cluster.id())) {
                next = next.withCluster(cluster.withCut(cluster.cut().turned(at)));
            }
        }
        return next;
    }

    /// Whether members do not all hear each other.
    static boolean isOpen(FabricState state, ClusterId cluster) {
        return Connectivity.parts(state, state.members(state.cluster(cluster))).size() > 1;
    }

    /// Views of the whole environment, such as the map, show the settings of a cluster only if no other one uses the
    /// network.
    private static FabricState configured(FabricState state, ClusterId cluster, Network changed) {
        boolean shared = state.clusters().stream()
                .filter(other -> !other.id().equals(cluster))
                .flatMap(other -> other.nodes().stream())
                .anyMatch(node -> state.host(node).nicOn(changed.id()).isPresent());
        return state.withNetwork((shared ? state.network(changed.id()) : changed).withUse(cluster, changed));
    }
}
