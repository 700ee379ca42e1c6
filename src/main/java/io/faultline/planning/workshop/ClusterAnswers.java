package io.faultline.planning.workshop;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Workload;
import io.faultline.planning.environment.Tiers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// What belongs to one cluster of a workshop. Requirements, tiers, policy, scope and prices are shared by all.
///
/// @param values holds only the answers, the target and the write rates of tiers
/// @param secondSite the name of another cluster, or empty
public record ClusterAnswers(Scenario values, String secondSite) {

    static final ClusterAnswers NONE = new ClusterAnswers(new Scenario("", Map.of(), Holdings.NEW, List.of()), "");

    static ClusterAnswers of(Scenario given, String secondSite) {
        List<Workload> rates = given.workloads().stream()
                .filter(tier -> tier.writes().isKnown())
                .map(tier -> rate(tier.name(), tier.writes()))
                .toList();
        return new ClusterAnswers(
                NONE.values
                        .withHoldings(given.have())
                        .withTarget(given.target())
                        .withWorkloads(rates),
                secondSite);
    }

    /// Replaces another cluster's answers in a scenario.
    Scenario applyTo(Scenario shared) {
        Scenario own = shared.withHoldings(values.have()).withTarget(values.target());
        for (Workload tier : shared.workloads()) {
            Answer<Long> writes = values.workloads().stream()
                    .filter(rate -> rate.name().equals(tier.name()))
                    .findFirst()
                    .map(Workload::writes)
                    .orElseGet(Answer::unknown);
            own = Tiers.save(own, tier.name(), tier.name(), List.of(), writes);
        }
        return own;
    }

    /// @param newName empty for a tier that was removed
    ClusterAnswers withTiers(Function<String, Optional<String>> newName) {
        return new ClusterAnswers(
                values.withWorkloads(values.workloads().stream()
                        .flatMap(tier -> newName.apply(tier.name()).map(name -> rate(name, tier.writes())).stream())
                        .toList()),
                secondSite);
    }

    private static Workload rate(String tier, Answer<Long> writes) {
        return new Workload(tier, Workload.Kind.OTHER, Map.of(), writes, Answer.unknown());
    }
}
