package io.faultline.simulation.host;

import static io.faultline.simulation.support.Refusals.clusterDown;
import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.NetworkRole;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.Names;
import io.faultline.fabric.command.RoleCommand.RenameClusterNetwork;
import io.faultline.fabric.command.RoleCommand.SetClusterNetworkRole;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.NetworkEvent.ClusterNetworkRenamed;
import io.faultline.fabric.event.NetworkEvent.ClusterNetworkRoleSet;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Turn;
import java.util.Arrays;

/// Changes the role and the name of a cluster network.
public final class ClusterNetworkSettings {
    private ClusterNetworkSettings() {}

    public static void setRole(SetClusterNetworkRole c, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        Network network = state.network(c.network()).in(c.cluster());
        if (!state.cluster(c.cluster()).up()) {
            clusterDown(turn, c.cluster());
        } else if (Arrays.stream(NetworkRole.values()).noneMatch(role -> role.number() == c.role())) {
            refuse(
                    turn,
                    c.network(),
                    "0x80070057",
                    "OutOfRange",
                    "The parameter is incorrect: Role must be 0 (None), 1 (Cluster) or 3 (ClusterAndClient), not "
                            + c.role() + ".");
        } else if (c.role() == Network.ROLE_NONE && isLastOfANode(state, c.cluster(), network)) {
            refuse(
                    turn,
                    c.network(),
                    "0x800713CA",
                    "LastInternalNetwork",
                    "The role of '" + network.clusterName()
                            + "' cannot be None: a node has no other network for cluster communication.");
        } else if (c.role() != Network.ROLE_CLUSTER_AND_CLIENT && NetworkRole.hasGateway(state, network)) {
            refuse(
                    turn,
                    c.network(),
                    "NotModelled",
                    "NotModelled",
                    "Removing client access from '" + network.clusterName()
                            + "', the network of the cluster IP address, is not supported in this simulator.");
        } else if (network.isMigrationOnly() || NetworkRole.of(state, network).number() != c.role()) {
            Wiring.change(
                    new ClusterNetworkRoleSet(c.network(), c.role(), c.cluster()),
                    turn,
                    Wiring.links(state, c.network()));
        }
    }

    private static boolean isLastOfANode(FabricState state, ClusterId cluster, Network network) {
        return network.usedByCluster()
                && state.cluster(cluster).nodes().stream()
                        .map(state::host)
                        .anyMatch(host -> host.nics().stream()
                                .map(nic -> state.network(nic.network()).in(cluster))
                                .filter(Network::usedByCluster)
                                .allMatch(network::equals));
    }

    public static void rename(RenameClusterNetwork c, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        if (!state.cluster(c.cluster()).up()) {
            clusterDown(turn, c.cluster());
        } else if (!Names.isValid(c.name())) {
            refuse(
                    turn,
                    c.network(),
                    "0x80070057",
                    "InvalidName",
                    "The parameter is incorrect: in this simulator, a name must have 1 to 64 characters.");
        } else if (state.networks(c.cluster()).stream()
                .anyMatch(other -> !other.id().equals(c.network()) && other.isCalled(c.name()))) {
            refuse(
                    turn,
                    c.network(),
                    "0x80071392",
                    "NameTaken",
                    "The object already exists: another network or its adapters are named '" + c.name() + "'.");
        } else {
            turn.emit(new ClusterNetworkRenamed(c.network(), c.name(), c.cluster()));
        }
    }
}
