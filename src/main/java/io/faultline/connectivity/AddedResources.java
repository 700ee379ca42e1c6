package io.faultline.connectivity;

import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.PrivateProperty;
import io.faultline.fabric.cluster.ResourceGroup;
import io.faultline.fabric.cluster.ResourceSettings;
import io.faultline.fabric.cluster.ResourceState;
import io.faultline.fabric.cluster.ResourceTable;
import io.faultline.fabric.cluster.ResourceType;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.replica.ReplicaBroker;
import io.faultline.fabric.state.FabricState;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Answers questions about the added groups and resources of a cluster, of which a Hyper-V Replica Broker is made.
///
/// A [ReplicaBroker] is registered while its resource is started. A broker from a blueprint or from the one-line
/// command of earlier releases has no stored resources, and gets the standard ones here.
public final class AddedResources {
    private AddedResources() {}

    /// Returns the stored table of a cluster, with the resources of an [implied broker][#impliedBroker].
    public static ResourceTable table(FabricState state, Cluster cluster) {
        ResourceTable table = cluster.rules().resources();
        ReplicaBroker broker = impliedBroker(state, cluster).orElse(null);
        if (broker == null) {
            return table;
        }
        String group = broker.name();
        if (table.group(group).isEmpty()) {
            table = table.plus(new ResourceGroup(group, true, null));
        }
        group = table.group(group).orElseThrow().name();
        Optional<Network> network =
                clientNetwork(state).or(() -> state.networks().stream().findFirst());
        ResourceSettings address = ResourceSettings.added(
                        table.nextId(), addressName(network), ResourceType.IP_ADDRESS, group)
                .with(
                        PrivateProperty.NETWORK,
                        network.map(one -> one.id().name()).orElse(""))
                .with(PrivateProperty.ENABLE_DHCP, "1");
        table = table.with(address.withStatus(ResourceState.ONLINE));
        ResourceSettings name = ResourceSettings.added(table.nextId(), broker.name(), ResourceType.NETWORK_NAME, group)
                .with(PrivateProperty.DNS_NAME, broker.name())
                .withProviders(List.of(List.of(address.id())));
        table = table.with(name.withStatus(ResourceState.ONLINE));
        ResourceType type = ResourceType.REPLICA_BROKER;
        return table.with(ResourceSettings.added(table.nextId(), type + " " + broker.name(), type, group)
                .withProviders(List.of(List.of(name.id())))
                .withStatus(ResourceState.ONLINE));
    }

    /// Returns the broker of a cluster if its resources are not stored.
    public static Optional<ReplicaBroker> impliedBroker(FabricState state, Cluster cluster) {
        return state.replicas()
                .ground()
                .broker(cluster.id())
                .filter(_ -> cluster.rules().resources().broker().isEmpty());
    }

    /// Returns the name that Windows gives to an IP Address resource with DHCP.
    public static String addressName(Optional<Network> network) {
        return "IP Address "
                + network.map(one -> one.subnet().replaceFirst("/.*", "")).orElse("");
    }

    /// Returns the first network that clients use.
    public static Optional<Network> clientNetwork(FabricState state) {
        return state.networks().stream()
                .filter(network -> NetworkRole.hasGateway(state, network))
                .findFirst();
    }

    /// Returns the network of an IP Address resource: the one that is set, or else that of its static address.
    public static Optional<Network> network(FabricState state, ResourceSettings address) {
        String named = address.get(PrivateProperty.NETWORK);
        return state.networks().stream()
                .filter(network -> named.isEmpty()
                        ? network.holds(address.get(PrivateProperty.ADDRESS))
                        : network.isCalled(named)
                                || network.byCluster().stream()
                                        .anyMatch(use -> use.name().equalsIgnoreCase(named)))
                .findFirst();
    }

    /// The broker and its name are Failed while the computer account cannot be used.
    static ResourceState stateOf(FabricState state, Cluster cluster, ResourceTable table, ResourceSettings entry) {
        boolean withoutAccount = state.replicas()
                .ground()
                .broker(cluster.id())
                .filter(broker -> !broker.online())
                .flatMap(_ -> table.broker())
                .filter(broker -> broker.equals(entry)
                        || table.provider(broker, ResourceType.NETWORK_NAME).equals(Optional.of(entry)))
                .isPresent();
        return withoutAccount ? ResourceState.FAILED : entry.status();
    }

    /// Returns the node that owns the group of the broker; null while the cluster is down.
    public static @Nullable HostId brokerOwner(FabricState state, Cluster cluster) {
        ResourceTable table = cluster.rules().resources();
        return table.broker()
                .flatMap(broker -> table.group(broker.group()))
                .map(group -> group.owner(cluster, state.members(cluster)))
                .orElse(cluster.coreGroupOwner());
    }

    /// Returns the IP address of the broker, unless DHCP assigns it.
    static Optional<String> staticBrokerAddress(Cluster cluster) {
        ResourceTable table = cluster.rules().resources();
        return table.broker()
                .flatMap(broker -> table.provider(broker, ResourceType.NETWORK_NAME))
                .flatMap(name -> table.provider(name, ResourceType.IP_ADDRESS))
                .filter(address -> !address.usesDhcp())
                .map(address -> address.get(PrivateProperty.ADDRESS));
    }
}
