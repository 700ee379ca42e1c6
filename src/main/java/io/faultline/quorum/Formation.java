package io.faultline.quorum;

import io.faultline.connectivity.Connectivity;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NodeState;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.state.FabricState;
import java.util.Comparator;
import java.util.List;

/// Whether nodes may form a cluster that has stopped. They need a majority of the votes as last recorded
/// (`01_quorum/normal start`), and the newest configuration: one of them was there until the end, or they read it
/// from a disk witness. A share or a cloud witness tells only that there is a newer one (`01_quorum/after all nodes
/// were off`).
public final class Formation {
    private Formation() {}

    /// @param nodes that wait and hear each other; those that are prevented only join
    public static boolean isPossible(FabricState state, Cluster cluster, List<HostId> nodes) {
        List<HostId> formers = formers(state, nodes);
        boolean known =
                formers.stream().anyMatch(node -> !state.node(node).joining().behind());
        return (known || readCopy(state, cluster, formers))
                && QuorumArithmetic.of(voting(state, nodes), cluster, formers).isQuorate();
    }

    private static List<HostId> formers(FabricState state, List<HostId> nodes) {
        return nodes.stream()
                .filter(node -> !state.node(node).joining().prevented())
                .toList();
    }

    private static boolean readCopy(FabricState state, Cluster cluster, List<HostId> nodes) {
        Witness witness = cluster.quorum().witness();
        return witness != null
                && witness.kind() == Witness.Kind.DISK
                && nodes.stream().anyMatch(node -> Connectivity.reachesWitness(state, cluster, node));
    }

    /// Where all of them have missed the end, they vote again once they have read the configuration.
    public static FabricState voting(FabricState state, List<HostId> nodes) {
        List<HostId> formers = formers(state, nodes);
        FabricState next = state;
        if (formers.stream().allMatch(node -> state.node(node).joining().behind())) {
            for (HostId node : formers) {
                next = next.withNode(node, n -> n.withVote(n.weight()));
            }
        }
        return next;
    }

    /// Returns the nodes whose votes count: the members or, while the cluster is down, the connected group of waiting
    /// nodes that has the most votes.
    public static List<HostId> voteHolders(FabricState state, Cluster cluster) {
        if (cluster.up()) {
            return state.members(cluster);
        }
        List<HostId> waiting =
                cluster.nodes().stream().filter(node -> isWaiting(state, node)).toList();
        return Connectivity.parts(state, waiting).stream()
                .map(part -> formers(state, part))
                .max(Comparator.comparingInt(
                        part -> QuorumArithmetic.of(state, cluster, part).held()))
                .orElse(List.of());
    }

    /// Returns the votes of the [#voteHolders] and of the witness, if they reach it.
    public static QuorumArithmetic availableVotes(FabricState state, Cluster cluster) {
        return QuorumArithmetic.of(state, cluster, voteHolders(state, cluster));
    }

    /// Returns whether the node is trying to join or form its cluster.
    public static boolean isWaiting(FabricState state, HostId id) {
        return state.node(id).state() == NodeState.JOINING && state.host(id).isRunning();
    }
}
