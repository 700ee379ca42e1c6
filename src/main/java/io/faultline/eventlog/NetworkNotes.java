package io.faultline.eventlog;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.event.NetworkEvent;
import io.faultline.fabric.network.Network;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What nodes say of their networks. A host without a cluster says nothing.
final class NetworkNotes {
    private static final int MANY_LOST = 40;

    /// Ports that carry nothing, as host and network.
    private final TreeSet<String> lost = new TreeSet<>();

    /// The names of renamed networks at the time of the current event, by cluster and network.
    private final TreeMap<String, String> renamed = new TreeMap<>();

    void write(NetworkEvent event, Standing who, Pen pen) {
        UplinkEvents.write(event, who, pen);
        switch (event) {
            case NetworkEvent.ClusterNetworkRenamed(NetworkId network, String name, var cluster) ->
                renamed.put(cluster + " " + network, name);
            case NetworkEvent.NetworkLost e -> everyCluster(e.network(), Message.NETWORK_DOWN, who, pen);
            case NetworkEvent.NetworkReturned e -> everyCluster(e.network(), Message.NETWORK_UP, who, pen);
            case NetworkEvent.PortLost e -> {
                if (e.sends() || e.hears()) {
                    cluster(e.host(), e.network(), Message.INTERFACE_UNREACHABLE, who, pen);
                } else {
                    port(e.host(), e.network(), false, who, pen);
                }
            }
            case NetworkEvent.PortReturned e -> port(e.host(), e.network(), true, who, pen);
            case NetworkEvent.NetAdapterSet e -> port(e.host(), e.network(), e.enabled(), who, pen);
            case NetworkEvent.PhysicalAdapterChanged e ->
                pen.write(
                        who.on(e.host()),
                        e.enabled() && e.adapterIntact() ? Message.ADAPTER_CONNECTED : Message.ADAPTER_DISCONNECTED,
                        e.netAdapterName());
            case NetworkEvent.HostInterfaceChanged e
            when e.interfaceUp() == lost.contains(e.host() + " " + e.network()) ->
                port(e.host(), e.network(), e.interfaceUp(), who, pen);
            case NetworkEvent.ProtectedNetworkMoveBegan e ->
                pen.write(who.on(e.host()), Message.PROTECTED_NETWORK_LOST, e.vm().title());
            case NetworkEvent.ProtectedNetworkMoveBlocked e -> {
                pen.write(who.on(e.host()), Message.PROTECTED_NETWORK_LOST, e.vm().title());
                e.refusals().stream()
                        .filter(refusal -> refusal.reason().equals("SwitchDisconnected"))
                        .forEach(refusal -> pen.write(who.on(e.host()), Message.SWITCH_DISCONNECTED, refusal.text()));
            }
            case NetworkEvent.LineChanged e -> {
                if (e.lossPercent() > MANY_LOST) {
                    everyCluster(e.network(), Message.HEARTBEATS_MISSED, who, pen);
                }
            }
            case NetworkEvent.SiteLineLost _ ->
                who.state().networks().stream()
                        .filter(Network::usedByCluster)
                        .map(Network::id)
                        .forEach(network -> everyCluster(network, Message.NETWORK_PARTITIONED, who, pen));
            default -> {}
        }
    }

    private void everyCluster(NetworkId network, Message message, Standing who, Pen pen) {
        on(network, who).stream()
                .collect(Collectors.groupingBy(
                        node -> name(who.cluster(node), network), TreeMap::new, Collectors.toList()))
                .forEach((name, nodes) -> pen.write(nodes, message, name));
    }

    private String name(@Nullable ClusterId cluster, NetworkId network) {
        return renamed.getOrDefault(cluster + " " + network, network.name());
    }

    /// Members that have an adapter on it.
    private static List<HostId> on(NetworkId network, Standing who) {
        return who.state().clusters().stream()
                .flatMap(cluster -> who.members(cluster.id()).stream())
                .filter(node -> who.state().host(node).nicOn(network).isPresent())
                .toList();
    }

    private void port(HostId host, NetworkId network, boolean up, Standing who, Pen pen) {
        if (who.cluster(host) == null) {
            return;
        }
        pen.write(who.on(host), up ? Message.ADAPTER_CONNECTED : Message.ADAPTER_DISCONNECTED, network);
        if (up) {
            lost.remove(host + " " + network);
            cluster(host, network, Message.INTERFACE_UP, who, pen);
        } else {
            lost.add(host + " " + network);
            cluster(host, network, Message.INTERFACE_FAILED, who, pen);
            long hearing = on(network, who).stream()
                    .filter(node -> !lost.contains(node + " " + network))
                    .count();
            Message whole = hearing > 1 ? Message.NETWORK_PARTITIONED : Message.NETWORK_DOWN;
            pen.write(witnesses(host, who), whole, name(who.cluster(host), network));
        }
    }

    private void cluster(HostId host, NetworkId network, Message message, Standing who, Pen pen) {
        pen.write(witnesses(host, who), message, host, name(who.cluster(host), network));
    }

    /// Of a host that is off its cluster knows worse.
    private static List<HostId> witnesses(HostId host, Standing who) {
        return who.on(host).isEmpty() ? List.of() : who.members(who.cluster(host));
    }
}
