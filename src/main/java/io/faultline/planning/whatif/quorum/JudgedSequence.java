package io.faultline.planning.whatif.quorum;

import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.QuorumVotes;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.quorum.FailureResult.Cause;
import io.faultline.planning.whatif.quorum.FailureResult.Outcome;
import io.faultline.planning.whatif.quorum.FailureResult.Possibility;
import io.faultline.planning.whatif.quorum.FailureResult.RoomStatus;
import io.faultline.planning.whatif.quorum.FailureResult.State;
import io.faultline.planning.whatif.quorum.FailureResult.Voter;
import io.faultline.planning.whatif.quorum.FailureStep.Part;
import io.faultline.planning.whatif.quorum.VoteSequence.Count;
import io.faultline.pool.PoolQuorum;
import io.faultline.quorum.QuorumArithmetic;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What the rules say about each way in which some failures can end.
final class JudgedSequence {

    /// One ending, with the result that decides it; there is none if no rule reported.
    private record Ending(
            Count count, Outcome outcome, Cause cause, Optional<RuleResult> deciding, List<RuleResult> results) {

        List<Integer> members() {
            return cause == Cause.CLUSTER_QUORUM ? List.of() : count.group();
        }
    }

    private final VoteSequence sequence;
    private final QuorumCase cluster;
    private final WhatIfRules rules;
    private final List<Ending> endings;
    private final Ending worst;

    private JudgedSequence(VoteSequence sequence, WhatIfRules rules, List<Ending> endings) {
        this.sequence = sequence;
        this.cluster = sequence.cluster();
        this.rules = rules;
        this.endings = endings;
        this.worst = endings.getFirst();
    }

    /// Judges several failures of a cluster in one run of the rules.
    static Map<List<FailureStep>, JudgedSequence> judge(
            QuorumCase cluster, Collection<List<FailureStep>> failures, WhatIfRules rules) {
        List<VoteSequence> sequences = failures.stream()
                .distinct()
                .map(steps -> new VoteSequence(cluster, steps))
                .toList();
        List<RuleResult> results = rules.judge(sequences.stream()
                .flatMap(sequence ->
                        sequence.counts().stream().map(count -> QuorumFacts.ofFailure(sequence, count, rules.limits())))
                .flatMap(facts -> facts.values().stream())
                .distinct()
                .toList());
        Map<List<FailureStep>, JudgedSequence> judged = new HashMap<>();
        for (VoteSequence sequence : sequences) {
            List<Ending> endings = sequence.counts().stream()
                    .map(count -> decide(count, QuorumFacts.ofFailure(sequence, count, rules.limits()), results))
                    .sorted(Comparator.comparing(Ending::outcome).reversed())
                    .toList();
            judged.put(sequence.steps(), new JudgedSequence(sequence, rules, endings));
        }
        return judged;
    }

    private static Ending decide(Count count, Map<Cause, DesignFact> facts, List<RuleResult> all) {
        List<RuleResult> results = all.stream()
                .filter(result -> result.firing().facts().stream().anyMatch(facts::containsValue))
                .toList();
        for (Map.Entry<Cause, DesignFact> need : facts.entrySet()) {
            Optional<RuleResult> deciding = results.stream()
                    .filter(result -> result.firing().facts().contains(need.getValue()))
                    .max(Comparator.comparing(JudgedSequence::outcomeOf));
            Outcome outcome = deciding.map(JudgedSequence::outcomeOf).orElse(Outcome.UNKNOWN);
            if (outcome != Outcome.RUNS) {
                return new Ending(count, outcome, need.getKey(), deciding, results);
            }
        }
        return new Ending(count, Outcome.RUNS, Cause.NONE, results.stream().findFirst(), results);
    }

    private static Outcome outcomeOf(RuleResult result) {
        return switch (result.outcome()) {
            case PASSED, WARNING -> Outcome.RUNS;
            case FAILED -> Outcome.STOPS;
            case NOT_CHECKED, OPEN -> Outcome.UNKNOWN;
        };
    }

    /// Returns why a result, or the lack of one, leaves the answer open, as a clause.
    static String describeUnknown(Optional<RuleResult> result) {
        return result.map(open ->
                        "rule " + open.rule() + (open.firing().disabled() ? " is disabled" : " does not decide"))
                .orElse("no rule reported on this failure");
    }

    List<FailureStep> steps() {
        return sequence.steps();
    }

    Outcome outcome() {
        return worst.outcome() == Outcome.STOPS && endings.getLast().outcome() == Outcome.RUNS
                ? Outcome.DEPENDS
                : worst.outcome();
    }

    Cause cause() {
        return worst.cause();
    }

    QuorumArithmetic votes() {
        return worst.count().sum();
    }

    Optional<RuleResult> deciding() {
        return worst.deciding();
    }

    /// Returns what the rules reported, the deciding result first.
    Stream<RuleResult> results() {
        return Stream.concat(deciding().stream(), endings.stream().flatMap(ending -> ending.results().stream()));
    }

    /// Returns whether chance decides only once. Each further step at which the cluster may stop lowers its odds.
    boolean isEvenChance() {
        long ways = endings.stream()
                .filter(ending -> ending.outcome() == Outcome.STOPS)
                .map(ending -> Map.entry(ending.cause(), ending.count().sum().total()))
                .distinct()
                .count();
        return ways == 1;
    }

    /// Returns why the pool's volumes are offline in every ending, if the cluster can lose its quorum as well.
    Optional<Cause> poolLossBehindQuorum() {
        boolean certain = endings.stream().allMatch(ending -> poolLoss(ending).isPresent());
        return certain && endings.stream().anyMatch(ending -> ending.cause() == Cause.CLUSTER_QUORUM)
                ? poolLoss(worst)
                : Optional.empty();
    }

    private static Optional<Cause> poolLoss(Ending ending) {
        List<RuleResult> failed = ending.results().stream()
                .filter(result -> outcomeOf(result) == Outcome.STOPS)
                .toList();
        if (failed.stream()
                .anyMatch(result ->
                        result.matched(QuorumVotes.FailurePoolVotes.class).isPresent())) {
            return Optional.of(Cause.POOL_QUORUM);
        }
        return failed.stream()
                        .anyMatch(result ->
                                result.matched(QuorumVotes.FailureVolumes.class).isPresent())
                ? Optional.of(Cause.RESILIENCY)
                : Optional.empty();
    }

    /// Returns whether a node has failed or left the cluster.
    boolean losesNodes() {
        return worst.count().group().size() < cluster.nodes();
    }

    boolean hasRunningNode() {
        return IntStream.range(0, cluster.nodes()).anyMatch(node -> !sequence.isDown(node));
    }

    /// Returns ` in room A`, ` in one room` or ` on one side` if only a part of the cluster remains, or nothing.
    String where() {
        List<List<Room>> rooms = endings.stream()
                .map(ending -> ending.members().stream()
                        .map(cluster::roomOf)
                        .distinct()
                        .toList())
                .distinct()
                .toList();
        if (!cluster.hasTwoRooms() && sequence.isLinkDown()) {
            return " on one side";
        }
        if (!cluster.hasTwoRooms() || rooms.stream().anyMatch(each -> each.size() != 1)) {
            return "";
        }
        return " in " + (rooms.size() == 1 ? rooms.getFirst().getFirst().label() : "one room");
    }

    FailureResult toResult() {
        Count count = worst.count();
        List<Voter> nodes =
                IntStream.range(0, cluster.nodes()).mapToObj(this::node).toList();
        boolean witnessVotes = count.votes().witness();
        Optional<PoolQuorum> pool = Optional.of(count)
                .filter(_ -> cluster.isPooled() && !worst.members().isEmpty())
                .map(_ -> QuorumFacts.poolVotes(cluster, count, rules.limits()));
        return new FailureResult(
                steps(),
                outcome(),
                cause(),
                label(),
                reason(),
                count.sum(),
                nodes,
                cluster.witness()
                        .map(_ -> new Voter(
                                Part.WITNESS,
                                "Witness",
                                sequence.isWitnessDown() ? State.DOWN : State.UP,
                                witnessVotes ? 1 : 0,
                                witnessVotes && count.reachesWitness())),
                cluster.rooms().stream().map(room -> room(room, nodes)).toList(),
                sequence.isLinkDown(),
                pool.map(votes -> new QuorumArithmetic(votes.total(), votes.held())),
                endings.stream()
                        .map(ending -> new Possibility(
                                ending.outcome(), ending.cause(), ending.count().sum(), ending.members()))
                        .distinct()
                        .toList());
    }

    private Voter node(int node) {
        boolean votes = worst.count().votes().nodes().contains(node);
        boolean counted = votes && worst.count().group().contains(node);
        return new Voter(Part.node(node), QuorumCase.nodeName(node), state(node), votes ? 1 : 0, counted);
    }

    /// Where either room may keep running, the first one stands for both.
    private State state(int node) {
        if (sequence.isDown(node)) {
            return State.DOWN;
        }
        Predicate<Ending> isMember = ending -> ending.members().contains(node);
        boolean varies =
                endings.stream().anyMatch(isMember) && !endings.stream().allMatch(isMember);
        if ((outcome() == Outcome.DEPENDS && varies)
                || (outcome() == Outcome.UNKNOWN && cause() == Cause.CLUSTER_QUORUM)) {
            return State.UNCERTAIN;
        }
        return isMember.test(worst) ? State.UP : State.STOPPED;
    }

    private RoomStatus room(Room room, List<Voter> nodes) {
        List<State> states = cluster.nodesIn(room).stream()
                .map(node -> nodes.get(node).state())
                .toList();
        State state = sequence.isDown(room)
                ? State.DOWN
                : Stream.of(State.UNCERTAIN, State.STOPPED)
                        .filter(states::contains)
                        .findFirst()
                        .orElse(State.UP);
        String suffix = switch (state) {
            case UP -> "";
            case DOWN -> " down";
            case STOPPED -> ": no quorum";
            case UNCERTAIN -> ": " + Phrases.lowerFirst(label());
        };
        return new RoomStatus(room, state, Phrases.upperFirst(room.label()) + suffix);
    }

    private String label() {
        return switch (outcome()) {
            case RUNS -> "Keeps running" + (sequence.isLinkDown() ? where() : "");
            case DEPENDS -> isEvenChance() ? "50/50" : "Only by chance";
            case UNKNOWN -> "Unknown";
            case STOPS ->
                switch (cause()) {
                    case NONE, CLUSTER_QUORUM -> "Stops";
                    case POOL_QUORUM -> "VMs stop: no pool quorum";
                    case RESILIENCY -> "VMs stop: volumes offline";
                    case STORAGE -> "VMs stop: no SAN";
                };
        };
    }

    private String reason() {
        if (outcome() == Outcome.DEPENDS) {
            return sequence.isLinkDown() && cluster.witness().isPresent() && !sequence.isWitnessDown()
                    ? "It depends on which side reaches the witness first."
                    : "It depends on which node dynamic quorum has left without a vote.";
        }
        return deciding()
                .filter(_ -> outcome() != Outcome.UNKNOWN)
                .map(RuleResult::message)
                .orElseGet(() -> Phrases.upperFirst(describeUnknown(deciding())) + ".");
    }
}
