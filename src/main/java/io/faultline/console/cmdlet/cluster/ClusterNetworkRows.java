package io.faultline.console.cmdlet.cluster;

import io.faultline.connectivity.Addresses;
import io.faultline.connectivity.Computer;
import io.faultline.connectivity.NetworkHealth;
import io.faultline.connectivity.NetworkRole;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Row;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.network.Nic;
import io.faultline.fabric.state.FabricState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// The networks and network interfaces of a cluster, as rows.
@NullMarked
final class ClusterNetworkRows {
    private ClusterNetworkRows() {}

    /// Returns `255.255.255.0` for `10.0.1.0/24`.
    static String mask(String subnet) {
        int ones = subnet.indexOf('/') < 0 ? 32 : Integer.parseInt(subnet.substring(subnet.indexOf('/') + 1));
        long bits = 0xFFFFFFFFL << (32 - ones);
        return IntStream.of(24, 16, 8, 0)
                .mapToObj(shift -> Long.toString((bits >> shift) & 0xFF))
                .collect(Collectors.joining("."));
    }

    static List<Row> networks(FabricState state, Cluster cluster) {
        return state.networks(cluster.id()).stream()
                .map((Network n) -> Row.of(Kind.NETWORK)
                        .with("Name", n.clusterName())
                        .with("Address", n.subnet().replaceFirst("/.*", ""))
                        .with("AddressMask", mask(n.subnet()))
                        .with("State", NetworkHealth.of(state, n.id(), state.members(cluster)))
                        .with("Metric", metric(state, n))
                        .with("AutoMetric", true)
                        .with("Description", "")
                        .with("Ipv4Addresses", List.of(n.subnet().replaceFirst("/.*", "")))
                        .with("Ipv4PrefixLengths", List.of(n.subnet().replaceFirst(".*/", "")))
                        .with("Ipv6Addresses", List.of())
                        .with("Ipv6PrefixLengths", List.of())
                        .with("Role", NetworkRole.of(state, n))
                        .with("Id", ClusterParameters.id(n.id()))
                        .with("Cluster", cluster.id().name()))
                .toList();
    }

    /// The lower, the sooner it is taken; the numbers themselves are chosen (ledger `network.metric`).
    private static int metric(FabricState state, Network network) {
        boolean clients = NetworkRole.of(state, network) == NetworkRole.CLUSTER_AND_CLIENT;
        return (clients ? 70_240 : 30_240) + network.id().index();
    }

    /// An adapter has the name of its network (ledger `network.adapter`).
    static List<Row> interfaces(Call call, Cluster cluster) {
        List<HostId> nodes = call.texts("Node").isEmpty()
                ? cluster.nodes()
                : call.texts("Node").stream()
                        .map(name -> Lookup.host(call, name))
                        .filter(cluster.nodes()::contains)
                        .toList();
        List<NetworkId> networks = call.texts("Network").stream()
                .map(name -> Lookup.network(call, name))
                .toList();
        List<Row> rows = new ArrayList<>();
        for (HostId node : nodes) {
            for (Nic nic : call.state().host(node).nics()) {
                NetworkId network = nic.network();
                if (networks.isEmpty() || networks.contains(network)) {
                    String address = Addresses.of(call.state(), new Computer.Server(node, network));
                    rows.add(Row.of(Kind.NETWORK_INTERFACE)
                            .with("Name", node.name() + " - " + network.name())
                            .with("Node", node.name())
                            .with("Network", call.state().network(network, node).clusterName())
                            .with(
                                    "State",
                                    NetworkHealth.of(
                                            call.state(),
                                            network,
                                            node,
                                            call.state().members(cluster)))
                            .with("Adapter", network.name())
                            .with("Address", address)
                            .with("Ipv4Addresses", List.of(address))
                            .with("Ipv6Addresses", List.of())
                            .with("Description", "")
                            .with("Id", CommonProperties.id(cluster, Kind.NETWORK_INTERFACE, address))
                            .with("Cluster", cluster.id().name()));
                }
            }
        }
        return rows;
    }
}
