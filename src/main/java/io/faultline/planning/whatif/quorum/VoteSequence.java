package io.faultline.planning.whatif.quorum;

import io.faultline.planning.whatif.quorum.FailureStep.Part;
import io.faultline.planning.whatif.quorum.QuorumCase.WitnessLocation;
import io.faultline.quorum.QuorumArithmetic;
import io.faultline.quorum.QuorumPlan;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Counts the votes of a cluster through its failures, and follows every choice that Windows leaves to chance.
final class VoteSequence {

    /// The nodes that have a vote, and whether the witness has one.
    record Votes(List<Integer> nodes, boolean witness) {}

    /// The votes that one connected group of nodes holds after a step.
    ///
    /// @param group the nodes that keep quorum, or else those with the most votes
    record Count(Votes votes, List<Integer> group, boolean reachesWitness, QuorumArithmetic sum) {}

    private record Membership(List<Integer> nodes, Votes votes) {}

    private final QuorumCase cluster;
    private final List<FailureStep> steps;
    private final String clause;
    private final Set<Part> failed = new HashSet<>();
    private final List<Count> counts;

    VoteSequence(QuorumCase cluster, List<FailureStep> steps) {
        this.cluster = cluster;
        this.steps = steps;
        clause = steps.isEmpty() ? "nothing fails" : FailureStep.describe(steps);
        List<Integer> all = IntStream.range(0, cluster.nodes()).boxed().toList();
        Set<Count> current = Set.of(count(new Votes(all, false), all));
        for (FailureStep step : steps.isEmpty() ? List.of(FailureStep.of()) : steps) {
            current = apply(step, current);
        }
        counts = current.stream()
                .sorted(Comparator.comparingInt(count -> count.sum().spare()))
                .toList();
    }

    QuorumCase cluster() {
        return cluster;
    }

    List<FailureStep> steps() {
        return steps;
    }

    /// Returns the steps in words, such as `room A fails`.
    String clause() {
        return clause;
    }

    /// Returns each way in which the steps can end, with the fewest spare votes first.
    List<Count> counts() {
        return counts;
    }

    boolean isDown(Room room) {
        return failed.contains(Part.room(room));
    }

    boolean isDown(int node) {
        return failed.contains(Part.node(node)) || isDown(cluster.roomOf(node));
    }

    boolean isLinkDown() {
        return failed.contains(Part.LINK);
    }

    boolean isWitnessDown() {
        WitnessLocation location = cluster.witnessLocation();
        return failed.contains(Part.WITNESS)
                || location.room().filter(this::isDown).isPresent()
                || (location == WitnessLocation.CLUSTER && isDown(0));
    }

    /// Returns whether connected nodes have a path to a room.
    boolean reaches(List<Integer> group, Room room) {
        return !isDown(room) && (!isLinkDown() || cluster.roomOf(group.getFirst()) == room);
    }

    private Set<Count> apply(FailureStep step, Set<Count> before) {
        Set<Count> after = new LinkedHashSet<>();
        Set<Membership> memberships = new LinkedHashSet<>();
        for (Count count : before) {
            if (count.sum().isQuorate()) {
                recalculate(count).forEach(votes -> memberships.add(new Membership(count.group(), votes)));
            } else {
                after.add(count);
            }
        }
        failed.addAll(step.parts());
        memberships.forEach(membership -> after.addAll(regroup(membership)));
        return after;
    }

    /// Returns the votes that dynamic quorum may give to the members.
    private List<Votes> recalculate(Count count) {
        List<Integer> nodes = count.group().stream().filter(cluster::mayVote).toList();
        QuorumPlan plan = QuorumPlan.of(nodes.size(), count.reachesWitness(), cluster.windows());
        if (!plan.hasNodeWithoutVote()) {
            // The witness keeps its vote beside the last node.
            return List.of(new Votes(nodes, plan.witnessVotes() || (plan.witness() && nodes.size() == 1)));
        }
        List<Integer> away = nodes.stream()
                .filter(node -> !cluster.preferredSite().equals(Optional.of(cluster.roomOf(node))))
                .toList();
        List<Integer> candidates = away.isEmpty() ? nodes : away;
        Set<Integer> voting = Set.copyOf(count.votes().nodes());
        List<Integer> voteless =
                candidates.stream().filter(node -> !voting.contains(node)).toList();
        return (voteless.size() == 1 ? voteless : candidates)
                .reversed().stream()
                        .map(without -> new Votes(
                                nodes.stream()
                                        .filter(node -> !node.equals(without))
                                        .toList(),
                                false))
                        .toList();
    }

    /// Returns each group that may keep quorum, or else the one with the most votes.
    private List<Count> regroup(Membership before) {
        List<Integer> left =
                before.nodes().stream().filter(node -> !isDown(node)).toList();
        if (!isLinkDown()) {
            return List.of(count(before.votes(), left));
        }
        List<Count> groups = cluster.sidesOfLink().stream()
                .map(side -> left.stream().filter(side::contains).toList())
                .map(group -> count(before.votes(), group))
                .sorted(Comparator.comparingInt(count -> -count.sum().held()))
                .toList();
        // PreferredSite only decides which node has no vote. The witness goes to the room that asks it first.
        return groups.getLast().sum().isQuorate() ? groups : List.of(groups.getFirst());
    }

    private Count count(Votes votes, List<Integer> group) {
        boolean reachesWitness = cluster.witness().isPresent()
                && !group.isEmpty()
                && !isWitnessDown()
                && !isCutOffFromWitnessHost(group)
                && cluster.witnessLocation()
                        .room()
                        .map(room -> reaches(group, room))
                        .orElse(true);
        int witness = votes.witness() ? 1 : 0;
        int held = (int)
                votes.nodes().stream().filter(new HashSet<>(group)::contains).count();
        var sum = new QuorumArithmetic(votes.nodes().size() + witness, held + (reachesWitness ? witness : 0));
        return new Count(votes, group, reachesWitness, sum);
    }

    private boolean isCutOffFromWitnessHost(List<Integer> group) {
        return isLinkDown()
                && cluster.witnessLocation() == WitnessLocation.CLUSTER
                && !cluster.sidesOfLink().getFirst().contains(group.getFirst());
    }
}
