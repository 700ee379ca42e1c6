package io.faultline.connectivity;

import io.faultline.fabric.network.Network;
import io.faultline.fabric.state.FabricState;
import java.util.Optional;

/// What a cluster uses a network for. A network with a default gateway serves clients too. A host has one default
/// gateway, and here it is on the first network that the cluster uses (`network.role` in the ledger).
public enum NetworkRole {
    NONE(Network.ROLE_NONE, "None", "None"),
    CLUSTER(Network.ROLE_CLUSTER, "Cluster", "Cluster Only"),
    CLUSTER_AND_CLIENT(Network.ROLE_CLUSTER_AND_CLIENT, "ClusterAndClient", "Cluster and Client");

    private final int number;
    private final String value;
    private final String label;

    NetworkRole(int number, String value, String label) {
        this.number = number;
        this.value = value;
        this.label = label;
    }

    public static NetworkRole of(FabricState state, Network network) {
        if (!network.usedByCluster()) {
            return NONE;
        }
        Integer role = network.role();
        boolean clients = role == null ? hasGateway(state, network) : role == Network.ROLE_CLUSTER_AND_CLIENT;
        return clients ? CLUSTER_AND_CLIENT : CLUSTER;
    }

    /// Returns whether a network has the default gateway, and with it the cluster's IP address.
    public static boolean hasGateway(FabricState state, Network network) {
        Optional<Network> first =
                state.networks().stream().filter(Network::initialClusterUse).findFirst();
        return first.map(Network::id).filter(network.id()::equals).isPresent();
    }

    /// Returns the value of the Role property: 0, 1 or 3.
    public int number() {
        return number;
    }

    /// As Failover Cluster Manager shows it: "Cluster and Client".
    public String label() {
        return label;
    }

    /// As `Get-ClusterNetwork` shows it: "ClusterAndClient".
    @Override
    public String toString() {
        return value;
    }
}
