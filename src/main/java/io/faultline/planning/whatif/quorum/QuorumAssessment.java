package io.faultline.planning.whatif.quorum;

import io.faultline.advisor.facts.RuleResult;
import io.faultline.fabric.Witness;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.whatif.quorum.FailureResult.Cause;
import io.faultline.planning.whatif.quorum.FailureResult.Outcome;
import io.faultline.planning.whatif.quorum.FailureTable.Column;
import io.faultline.planning.whatif.quorum.FailureTable.Row;
import io.faultline.planning.whatif.quorum.QuorumCase.Storage;
import io.faultline.planning.whatif.quorum.QuorumCase.WitnessLocation;
import io.faultline.quorum.QuorumPlan;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Answers one set of values: judges the entered cluster and the one beside it, and assembles the answer.
final class QuorumAssessment {

    /// From this size, Microsoft supports limiting a volume to some of the servers.
    private static final int FEWEST_NODES_FOR_SCOPES = 6;

    private final WhatIfValues values;
    private final WhatIfRules rules;
    private final QuorumCase cluster;
    private final List<FailureStep> steps;
    private final Map<String, List<FailureStep>> rows;
    private final List<List<FailureStep>> failures;
    private final JudgedCluster entered;
    private final ClusterReview review;
    private final QuorumAdvice advice;
    private final JudgedCluster better;

    QuorumAssessment(WhatIfValues values, WhatIfRules rules) {
        this.values = values;
        this.rules = rules;
        cluster = QuorumOptions.readCluster(values);
        steps = QuorumOptions.readFailures(values, cluster);
        rows = new StandardFailures(cluster).rows();
        failures = Stream.concat(rows.values().stream(), Stream.of(steps)).toList();
        entered = new JudgedCluster(cluster, failures, rules);
        review = new ClusterReview(cluster, rules);
        JudgedCluster withRemedies = judge(review.better());
        better = losesSan(withRemedies) ? judge(withRemedies.cluster().withStorage(Storage.SAN_BOTH)) : withRemedies;
        advice = new QuorumAdvice(cluster, better.cluster(), review.witnessTypes());
    }

    QuorumAnswer answer() {
        List<JudgedSequence> standard =
                rows.values().stream().map(entered::after).toList();
        var headline = new QuorumHeadline(values, review, advice, entered, better);
        return new QuorumAnswer(
                steps.isEmpty() ? headline.overall(standard) : headline.after(steps),
                assumptions(),
                trace(standard),
                cluster,
                entered.after(steps).toResult(),
                table(),
                advice.purpose(),
                advice.details());
    }

    private JudgedCluster judge(QuorumCase other) {
        return other.equals(cluster) ? entered : new JudgedCluster(other, failures, rules);
    }

    private boolean losesSan(JudgedCluster judged) {
        return rows.values().stream()
                .map(judged::after)
                .anyMatch(failure -> failure.cause() == Cause.STORAGE && failure.outcome() != Outcome.UNKNOWN);
    }

    private List<Check> trace(List<JudgedSequence> standard) {
        Stream<RuleResult> results = steps.isEmpty()
                ? Stream.concat(review.results(), standard.stream().flatMap(failure -> failure.deciding().stream()))
                        .sorted(Comparator.comparing(
                                (RuleResult result) -> !result.firing().disabled()))
                : Stream.concat(entered.after(steps).results(), review.results());
        return results.distinct().map(rules::toCheck).toList();
    }

    private FailureTable table() {
        List<Column> columns = new ArrayList<>();
        List<JudgedCluster> judged = new ArrayList<>(List.of(entered));
        boolean recommended = !advice.changesAnything()
                && cluster.witness().isPresent()
                && review.disabled()
                        .or(review::otherProblem)
                        .or(review::witnessProblem)
                        .isEmpty();
        columns.add(new Column(QuorumAdvice.title(cluster), cluster, recommended));
        if (advice.changesAnything()) {
            columns.add(new Column(advice.betterTitle(), better.cluster(), true));
            judged.add(better);
        } else if (cluster.witness().isPresent()) {
            QuorumCase without = cluster.withWitness(Optional.empty(), WitnessLocation.THIRD);
            columns.add(new Column(QuorumAdvice.title(without), without, false));
            judged.add(judge(without));
        }
        List<Row> results = rows.entrySet().stream()
                .map(row -> new Row(
                        row.getKey(),
                        row.getValue(),
                        row.getValue().equals(steps),
                        judged.stream()
                                .map(each -> each.after(row.getValue()).toResult())
                                .toList()))
                .toList();
        return new FailureTable(List.copyOf(columns), results, note(results.getLast()));
    }

    private String note(Row last) {
        QuorumPlan plan = QuorumFacts.plan(cluster);
        String total = Plural.of(plan.nodes(), "voting node") + (plan.nodes() == 1 ? " has " : " have ")
                + Plural.of(plan.total(), "vote") + ".";
        if (plan.hasNodeWithoutVote()) {
            return "Dynamic quorum removes the vote of one node to keep the total odd, so " + total;
        }
        if (plan.witness() && !plan.witnessVotes() && plan.nodes() > 1) {
            return "Dynamic quorum lets the witness vote only with an even number of nodes, so " + total;
        }
        if (rows.values().stream().allMatch(failure -> failure.size() == 1)) {
            return "";
        }
        int after = last.results().getFirst().votes().total();
        return cluster.hasTwoRooms() && after < plan.total()
                ? "Dynamic quorum removes the votes of room B after it fails, so the last row counts out of " + after
                        + "."
                : "Dynamic quorum recalculates the votes after each failure that the cluster survives.";
    }

    private String assumptions() {
        List<String> assumed = new ArrayList<>();
        if (values.get(QuorumOptions.NODES).isEmpty()) {
            assumed.add(Plural.of(cluster.nodesA(), "node") + (cluster.hasTwoRooms() ? " in room A" : ""));
        }
        if (values.get(QuorumOptions.WITNESS).isEmpty()) {
            assumed.add(
                    cluster.witness().map(kind -> "a " + Phrases.witness(kind)).orElse("no witness yet"));
        }
        if (cluster.witnessLocation() == WitnessLocation.CLUSTER) {
            assumed.add("the witness on " + QuorumCase.nodeName(0));
        } else if (cluster.hasTwoRooms() && cluster.witness().equals(Optional.of(Witness.Kind.DISK))) {
            cluster.witnessLocation().room().ifPresent(room -> assumed.add("the witness disk in " + room.label()));
        }
        if (cluster.isCampus()) {
            assumed.add("a campus cluster (2025, at most 1 ms)");
        }
        if (cluster.isPooled()) {
            assumed.add(cluster.resiliency() + " volumes on healthy drives"
                    + (cluster.nodes() >= FEWEST_NODES_FOR_SCOPES ? " of all nodes (not scoped)" : ""));
        } else if (cluster.storage() == Storage.SAN_BOTH) {
            assumed.add("automatic SAN failover");
        } else if (!cluster.hasTwoRooms()) {
            assumed.add("a SAN that stays up");
        }
        if (!cluster.hasTwoRooms() && FailureStep.includes(steps, FailureStep.Part.LINK)) {
            assumed.add("a link failure that splits the nodes into "
                    + cluster.sidesOfLink().getFirst().size() + " and "
                    + cluster.sidesOfLink().getLast().size());
        }
        assumed.add(
                cluster.hasTwoRooms()
                        ? "a path from each room to the third location"
                        : "enough memory on the remaining nodes");
        return "Assumes " + Phrases.list(assumed) + "." + values.describeUnused(inapplicable());
    }

    /// Returns the options that this cluster has no use for.
    private List<WhatIfOption> inapplicable() {
        List<WhatIfOption> options = new ArrayList<>();
        if (cluster.witness().filter(kind -> kind != Witness.Kind.CLOUD).isEmpty()) {
            options.add(QuorumOptions.WITNESS_LOCATION);
        }
        if (cluster.isPooled() || !cluster.hasTwoRooms()) {
            options.add(QuorumOptions.SAN_LOCATION);
        }
        if (!cluster.isPooled()) {
            options.add(QuorumOptions.RESILIENCY);
        }
        if (!cluster.hasTwoRooms()) {
            options.add(QuorumOptions.PREFERRED_SITE);
        }
        return options;
    }
}
