package io.faultline.eventlog;

import io.faultline.fabric.HostId;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.SiteId;
import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.NetworkEvent;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.network.Nic;
import io.faultline.fabric.state.FabricState;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Follows the network faults in the history, to tell which nodes could exchange heartbeats at the time of an event.
/// The final state cannot tell, because the faults may have been repaired since.
final class NetworkFaultTracker {
    private final BitSet failedNetworks = new BitSet();
    private final Set<String> failedPorts = new TreeSet<>();
    private final Set<String> disabledAdapters = new TreeSet<>();
    private final Set<String> lostBehindSwitch = new TreeSet<>();
    private final Set<String> failedSiteLinks = new TreeSet<>();

    /// The partition of each node that a cut has separated, by the host's index.
    private final Map<Integer, Integer> partitions = new TreeMap<>();

    /// Whether a cluster uses a network, by both names, for networks whose role has been changed.
    private final Map<String, Boolean> clusterUse = new TreeMap<>();

    void record(Event event, Standing who) {
        switch (event) {
            case NetworkEvent.NetworkLost e -> failedNetworks.set(e.network().index());
            case NetworkEvent.NetworkReturned e ->
                failedNetworks.clear(e.network().index());
            case NetworkEvent.PortLost e -> failedPorts.add(port(e.host(), e.network()));
            case NetworkEvent.PortReturned e -> restore(failedPorts, port(e.host(), e.network()));
            case NetworkEvent.HostInterfaceChanged e
            when e.interfaceUp() -> {
                restore(failedPorts, port(e.host(), e.network()));
                restore(disabledAdapters, port(e.host(), e.network()));
            }
            case NetworkEvent.HostInterfaceChanged e -> lostBehindSwitch.add(port(e.host(), e.network()));
            case NetworkEvent.NetAdapterSet e
            when e.enabled() -> restore(disabledAdapters, port(e.host(), e.network()));
            case NetworkEvent.NetAdapterSet e -> disabledAdapters.add(port(e.host(), e.network()));
            case NetworkEvent.SiteLineLost e -> failedSiteLinks.add(link(e.site(), e.other()));
            case NetworkEvent.SiteLineReturned e -> failedSiteLinks.remove(link(e.site(), e.other()));
            case NetworkEvent.ClusterNetworkRoleSet e ->
                clusterUse.put(e.cluster() + " " + e.network(), e.networkRole() != Network.ROLE_NONE);
            case ClusterEvent.NetworkCut e -> {
                for (int part = 0; part < e.parts().size(); part++) {
                    for (HostId node : e.parts().get(part)) {
                        partitions.put(node.index(), part + 1);
                    }
                }
            }
            case ClusterEvent.NetworkRepaired e ->
                partitions
                        .keySet()
                        .removeIf(index -> e.cluster()
                                .equals(who.cluster(
                                        who.state().hosts().get(index).id())));
            default -> {}
        }
    }

    /// Returns whether two nodes of a cluster receive each other's heartbeats.
    boolean connects(FabricState state, HostId one, HostId other) {
        if (!partitions.getOrDefault(one.index(), 0).equals(partitions.getOrDefault(other.index(), 0))
                || failedSiteLinks.contains(
                        link(state.host(one).site(), state.host(other).site()))) {
            return false;
        }
        List<NetworkId> own = clusterNetworks(state, one);
        List<NetworkId> theirs = clusterNetworks(state, other);
        List<NetworkId> common = own.stream().filter(theirs::contains).toList();
        return common.isEmpty()
                ? own.stream().anyMatch(network -> works(one, network))
                        && theirs.stream().anyMatch(network -> works(other, network))
                : common.stream().anyMatch(network -> works(one, network) && works(other, network));
    }

    private List<NetworkId> clusterNetworks(FabricState state, HostId host) {
        return state.host(host).nics().stream()
                .map(Nic::network)
                .filter(id -> clusterUse.getOrDefault(
                        (state.isNode(host) ? state.node(host).cluster() : "") + " " + id,
                        state.network(id).initialClusterUse()))
                .toList();
    }

    private void restore(Set<String> faults, String port) {
        faults.remove(port);
        lostBehindSwitch.remove(port);
    }

    private boolean works(HostId host, NetworkId network) {
        String port = port(host, network);
        return !failedNetworks.get(network.index())
                && !failedPorts.contains(port)
                && !disabledAdapters.contains(port)
                && !lostBehindSwitch.contains(port);
    }

    private static String port(HostId host, NetworkId network) {
        return host.index() + " " + network.index();
    }

    private static String link(SiteId one, SiteId other) {
        return Math.min(one.index(), other.index()) + " " + Math.max(one.index(), other.index());
    }
}
