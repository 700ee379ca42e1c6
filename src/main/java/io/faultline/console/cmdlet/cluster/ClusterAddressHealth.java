package io.faultline.console.cmdlet.cluster;

import io.faultline.connectivity.Addresses;
import io.faultline.connectivity.Connectivity;
import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Call;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.CoreResource;
import io.faultline.fabric.network.Nic;
import io.faultline.fabric.state.FabricState;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// Decides whether the cluster's IP address has a working network (ledger `group.core`).
@NullMarked
final class ClusterAddressHealth {
    private ClusterAddressHealth() {}

    /// Returns whether the address should be online but its owner has no link to its network.
    static boolean hasFailed(FabricState state, Cluster cluster) {
        HostId owner = cluster.coreGroupOwner();
        return owner != null
                && !cluster.rules().offline().contains(CoreResource.ADDRESS)
                && !canHost(state, cluster, owner);
    }

    /// Warns if Windows would have moved the group, which the simulator does only when its owner leaves.
    static void warnOfMissingFailover(Call call, Cluster cluster) {
        FabricState state = call.state();
        if (hasFailed(state, cluster)) {
            HostId owner = Objects.requireNonNull(cluster.coreGroupOwner());
            state.members(cluster).stream()
                    .filter(node -> state.takesRoles(node) && canHost(state, cluster, node))
                    .filter(node -> Connectivity.hear(state, owner, node))
                    .findFirst()
                    .ifPresent(node -> call.diagnose("The cluster IP address has failed on " + owner
                            + ". Windows would fail it over; in this simulator, run Move-ClusterGroup"
                            + " 'Cluster Group' -Node " + node + "."));
        }
    }

    /// Refuses to bring the address or the name online without a network.
    static void requireNetwork(Call call, Cluster cluster) {
        if (hasFailed(call.state(), cluster) && !call.variables().options().verbatim()) {
            throw call.fails(
                    ShellError.Kind.CLUSTER,
                    "0x800713AB",
                    "ClusterNetworkNotAvailable",
                    "A cluster network is not available for this operation.",
                    "Repair the network of " + cluster.coreGroupOwner() + ", or move Cluster Group.");
        }
    }

    private static boolean canHost(FabricState state, Cluster cluster, HostId node) {
        return state.host(node).nics().stream()
                .map(Nic::network)
                .filter(id -> cluster.settings().staticAddresses().stream().anyMatch(state.network(id)::holds))
                .findFirst()
                .or(() -> Addresses.home(state, node))
                .map(network -> Connectivity.carries(state, node, network))
                .orElse(true);
    }
}
