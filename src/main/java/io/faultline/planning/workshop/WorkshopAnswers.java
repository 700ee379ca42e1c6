package io.faultline.planning.workshop;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.UnitPrices;
import io.faultline.advisor.Workload;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.ListedVm;
import io.faultline.planning.environment.TierMatcher;
import io.faultline.planning.environment.Tiers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Everything that the facilitator has entered about the environment.
///
/// @param given the shared requirements with the answers for the selected cluster
/// @param otherClusters the answers for the clusters that are not selected, by name
public record WorkshopAnswers(
        Scenario given,
        EnvironmentOptions options,
        Map<String, ClusterAnswers> otherClusters,
        List<TierRule> tierRules) {

    /// Returns answers that refer to no inventory.
    static WorkshopAnswers of(Scenario given) {
        return new WorkshopAnswers(given, EnvironmentOptions.DEFAULT, Map.of(), List.of());
    }

    /// Returns the answers for all clusters, given the name of the selected one.
    Map<String, ClusterAnswers> byCluster(String selected) {
        Map<String, ClusterAnswers> all = new TreeMap<>(otherClusters);
        all.put(selected, ClusterAnswers.of(given, options.secondSite()));
        return all;
    }

    WorkshopAnswers select(String cluster, Map<String, ClusterAnswers> all) {
        ClusterAnswers own = all.getOrDefault(cluster, ClusterAnswers.NONE);
        Map<String, ClusterAnswers> others = new TreeMap<>(all);
        others.remove(cluster);
        return new WorkshopAnswers(
                own.applyTo(given),
                new EnvironmentOptions(cluster, options.includePoweredOff(), own.secondSite()),
                others,
                tierRules);
    }

    WorkshopAnswers withoutPrices() {
        return new WorkshopAnswers(given.withPrices(UnitPrices.NONE), options, otherClusters, tierRules);
    }

    /// Returns what verdicts depend on: everything except the prices and the architectures added for comparison.
    WorkshopAnswers revisionContent() {
        return withScenario(given.withTarget(given.target().withCompared(List.of())))
                .withoutPrices();
    }

    WorkshopAnswers withOptions(EnvironmentOptions other) {
        return new WorkshopAnswers(given, other, otherClusters, tierRules);
    }

    WorkshopAnswers withTierRules(List<TierRule> rules) {
        return new WorkshopAnswers(given, options, otherClusters, rules);
    }

    WorkshopAnswers withoutTierRule(TierRule rule) {
        return withTierRules(
                tierRules.stream().filter(other -> !other.equals(rule)).toList());
    }

    /// Assigns the VMs that a rule matches, also those that are off, and keeps it as the last rule.
    WorkshopAnswers withTierRule(TierRule rule, List<ListedVm> vms) {
        Function<ListedVm, String> tiers = ListedVm.tiersIn(given);
        List<String> names = vms.stream()
                .filter(vm -> rule.matches(vm, tiers.apply(vm)))
                .map(ListedVm::name)
                .toList();
        return withTierRules(Stream.concat(withoutTierRule(rule).tierRules.stream(), Stream.of(rule))
                        .toList())
                .withScenario(Tiers.assign(given, rule.tier(), names));
    }

    /// Replaces the scenario. Rules and write rates follow a renamed tier, and are deleted with a removed one.
    WorkshopAnswers withScenario(Scenario edited) {
        List<String> before = given.workloads().stream().map(Workload::name).toList();
        List<String> after = edited.workloads().stream().map(Workload::name).toList();
        Function<String, Optional<String>> newName = tier -> {
            if (after.contains(tier) || tier.equals(TierMatcher.OTHER_VMS)) {
                return Optional.of(tier);
            }
            return before.size() == after.size() && before.contains(tier)
                    ? Optional.of(after.get(before.indexOf(tier))).filter(name -> !before.contains(name))
                    : Optional.empty();
        };
        Map<String, ClusterAnswers> others = new TreeMap<>(otherClusters);
        others.replaceAll((_, answers) -> answers.withTiers(newName));
        List<TierRule> rules = tierRules.stream()
                .flatMap(rule ->
                        newName
                                .apply(rule.tier())
                                .map(tier -> new TierRule(rule.cluster(), rule.filter(), tier))
                                .stream())
                .toList();
        return new WorkshopAnswers(edited, options, others, rules);
    }

    @Override
    public String toString() {
        return "workshop answers";
    }
}
