package io.faultline.ui.lab.inspector;

import io.faultline.fabric.HostId;
import io.faultline.fabric.NodeState;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.host.DownReason;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Recorded;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// When each vote that does not count was lost, and why, out of what has happened.
public final class VoteLosses {
    private final FabricState state;
    private final Cluster cluster;
    private final Map<Integer, Long> nodes = new TreeMap<>();
    private final Map<Integer, DownReason> reasons = new TreeMap<>();
    private final Set<HostId> neverVoted = new HashSet<>();
    private Optional<Long> witness = Optional.empty();
    private boolean witnessVotes;

    /// @param since when it went, if that is still known
    record Loss(Optional<Long> since, String because) {}

    private VoteLosses(FabricState state, Cluster cluster) {
        this.state = state;
        this.cluster = cluster;
    }

    /// Follows the votes through the events, which say only who has a vote afterward.
    ///
    /// @param start the environment before the events
    static VoteLosses of(FabricState start, FabricState state, Cluster cluster, List<Recorded<Event>> events) {
        VoteLosses losses = new VoteLosses(state, cluster);
        for (Cluster before : start.clusters()) {
            if (before.id().equals(cluster.id())) {
                before.nodes().stream()
                        .filter(node -> start.node(node).vote() == 0)
                        .forEach(losses.neverVoted::add);
                losses.witnessVotes = before.quorum().witnessWeight() > 0;
            }
        }
        for (Recorded<Event> recorded : events) {
            if (recorded.event() instanceof ClusterEvent event) {
                losses.hear(recorded.at().micros(), event);
            }
        }
        return losses;
    }

    private void hear(long at, ClusterEvent event) {
        if (event instanceof ClusterEvent.VotesAdjusted e && e.cluster().equals(cluster.id())) {
            for (HostId node : cluster.nodes()) {
                if (e.voters().contains(node)) {
                    nodes.remove(node.index());
                    neverVoted.remove(node);
                } else {
                    lose(node, at);
                }
            }
            if (e.witness() > 0) {
                witness = Optional.empty();
            } else if (witnessVotes) {
                witness = Optional.of(witness.orElse(at));
            }
            witnessVotes = e.witness() > 0;
        } else if (event instanceof ClusterEvent.NodeWeightSet e && e.weight() == 0) {
            lose(e.node(), at);
        } else if (event instanceof ClusterEvent.NodeDown e) {
            reasons.put(e.node().index(), e.reason());
        } else if (event instanceof ClusterEvent.NodeJoining e) {
            reasons.remove(e.node().index());
        } else if (event instanceof ClusterEvent.ClusterFormed e) {
            e.nodes().forEach(node -> reasons.remove(node.index()));
        } else if (event instanceof ClusterEvent.WitnessLost e && e.cluster().equals(cluster.id()) && witnessVotes) {
            witness = Optional.of(at);
        }
    }

    private void lose(HostId node, long at) {
        if (!neverVoted.contains(node)) {
            nodes.putIfAbsent(node.index(), at);
        }
    }

    Loss of(HostId id) {
        Node node = state.node(id);
        Optional<Long> at = Optional.ofNullable(nodes.get(id.index()));
        if (node.weight() == 0) {
            return new Loss(at, "vote removed manually (NodeWeight 0)");
        }
        if (node.isMember()) {
            return new Loss(at, "vote removed by dynamic quorum to keep the total odd");
        }
        // A node that had no vote when it left did not lose one by leaving.
        Optional<Long> left = Optional.of(node.since().micros()).filter(since -> since > 0 && node.vote() > 0);
        return new Loss(at.or(() -> left), away(node, id));
    }

    private String away(Node node, HostId id) {
        if (node.state() == NodeState.ISOLATED) {
            return "Isolated: missed heartbeats";
        }
        if (node.state() != NodeState.DOWN) {
            return node.state().toString();
        }
        DownReason reason = reasons.get(id.index());
        if (reason == null) {
            return "Down: the Cluster service is not running";
        }
        return switch (reason) {
            case SHUT_DOWN -> "Down: the node was shut down";
            case SERVICE_STOPPED -> "Down: the Cluster service was stopped";
            case HEARTBEATS_MISSED -> "Down: missed heartbeats";
            case RESILIENCY_PERIOD_ENDED -> "Down: the resiliency period expired";
            case QUARANTINE_OVER -> "Down: not responding after its quarantine";
        };
    }

    Loss ofWitness(Witness asked) {
        return asked.online()
                ? new Loss(witness, "no vote (dynamic witness): the number of node votes is odd")
                : new Loss(witness, "unreachable from all nodes");
    }
}
