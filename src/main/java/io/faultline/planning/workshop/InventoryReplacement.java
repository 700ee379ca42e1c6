package io.faultline.planning.workshop;

import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.environment.ListedVm;
import io.faultline.planning.environment.TierMatcher;
import io.faultline.planning.environment.Tiers;
import io.faultline.planning.inventory.Inventory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The inputs of a workshop after another import, calculated without storing anything.
///
/// VMs keep their tier and scope under a new name, and tier rules apply to new VMs. Clusters keep their answers.
public final class InventoryReplacement {

    private final WorkshopInputs before;
    private final WorkshopInputs after;
    private final VmMatching vms;
    private final Map<String, String> successors = new LinkedHashMap<>();

    /// Compares an inventory with that of the inputs, which may have none.
    ///
    /// @throws WorkshopRefusedException if it has no VMs
    public InventoryReplacement(WorkshopInputs before, Inventory inventory) {
        if (inventory.vms().isEmpty()) {
            throw new WorkshopRefusedException("The inventory has no VMs. Add the file that lists them.");
        }
        this.before = before;
        InventoryClusters clusters = InventoryClusters.of(inventory);
        List<String> names = clusters.summaries().stream()
                .map(InventoryClusters.Summary::name)
                .toList();
        vms = new VmMatching(before.vms(), clusters.listedVms());
        matchClusters(names);
        WorkshopAnswers answers =
                before.inventory().isEmpty() ? WorkshopAnswers.of(before.given()) : carryOver(names.getFirst());
        after = WorkshopInputs.of(
                before.revision() + 1,
                answers,
                Optional.of(inventory),
                before.today(),
                before.limits(),
                before.standard());
    }

    public WorkshopInputs before() {
        return before;
    }

    public WorkshopInputs after() {
        return after;
    }

    /// Returns the name that a cluster has in the new inventory; empty if it is gone.
    public Optional<String> successorOf(String cluster) {
        return Optional.ofNullable(successors.get(cluster));
    }

    VmMatching vms() {
        return vms;
    }

    /// A cluster is found by its name, or else as the new cluster that has most of its VMs.
    private void matchClusters(List<String> names) {
        for (String old : before.clusterNames()) {
            names.stream().filter(old::equalsIgnoreCase).findFirst().ifPresent(name -> successors.put(old, name));
        }
        Map<List<String>, Long> moved = vms.matches().stream()
                .collect(Collectors.groupingBy(
                        match -> List.of(match.before().cluster(), match.after().cluster()), Collectors.counting()));
        boolean onlyCluster = names.size() == 1 && before.clusters().size() == 1;
        for (InventoryClusters.Summary old : before.clusters()) {
            names.stream()
                    .filter(name -> onlyCluster || 2 * moved.getOrDefault(List.of(old.name(), name), 0L) > old.vms())
                    .filter(name -> !successors.containsValue(name))
                    .findFirst()
                    .ifPresent(name -> successors.putIfAbsent(old.name(), name));
        }
    }

    private WorkshopAnswers carryOver(String largestCluster) {
        WorkshopAnswers answers = before.answers();
        Map<String, ClusterAnswers> kept = new TreeMap<>();
        answers.byCluster(before.cluster())
                .forEach((old, own) -> successorOf(old)
                        .ifPresent(name -> kept.put(
                                name,
                                new ClusterAnswers(
                                        own.values(),
                                        successorOf(own.secondSite()).orElse("")))));
        List<TierRule> rules = answers.tierRules().stream()
                .flatMap(rule ->
                        successorOf(rule.cluster())
                                .map(name -> new TierRule(name, rule.filter(), rule.tier()))
                                .stream())
                .toList();
        return answers.withScenario(applyRules(followRenames(), rules).withExemptions(followClusters()))
                .withTierRules(rules)
                .select(successorOf(before.cluster()).orElse(largestCluster), kept);
    }

    /// An exception for a renamed cluster takes its new name.
    private List<RuleExemption> followClusters() {
        return before.given().exemptions().stream()
                .map(entry -> new RuleExemption(
                        entry.rule(),
                        entry.reason(),
                        entry.expires(),
                        successorOf(entry.cluster()).orElse(entry.cluster())))
                .toList();
    }

    /// Clears the old and the new names first, because a VM can take the name of another.
    private Scenario followRenames() {
        Scenario given = before.given();
        Function<ListedVm, String> tiers = ListedVm.tiersIn(given);
        Predicate<ListedVm> excluded = ListedVm.outOfScopeIn(given);
        Set<String> outdated = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Map<String, List<String>> byTier = new TreeMap<>();
        List<String> outOfScope = new ArrayList<>();
        for (VmMatching.Match match : vms.matches()) {
            String name = match.after().name();
            if (!name.equals(match.before().name())) {
                outdated.addAll(List.of(match.before().name(), name));
                byTier.computeIfAbsent(tiers.apply(match.before()), _ -> new ArrayList<>())
                        .add(name);
                if (excluded.test(match.before())) {
                    outOfScope.add(name);
                }
            }
        }
        outOfScope.addAll(
                0,
                given.outOfScope().stream()
                        .filter(entry -> !outdated.contains(entry))
                        .toList());
        return assign(Tiers.assign(given, TierMatcher.OTHER_VMS, outdated), byTier)
                .withOutOfScope(outOfScope);
    }

    /// Assigns the VMs without a tier that are new or newly match a rule. One that was taken out by hand stays out.
    private Scenario applyRules(Scenario scenario, List<TierRule> rules) {
        Function<ListedVm, String> tiers = ListedVm.tiersIn(scenario);
        Stream<ListedVm> unmatchedBefore = vms.matches().stream()
                .filter(match -> TierRule.tierOf(
                                match.before(), before.answers().tierRules())
                        .equals(TierMatcher.OTHER_VMS))
                .map(VmMatching.Match::after);
        return assign(
                scenario,
                Stream.concat(vms.added().stream(), unmatchedBefore)
                        .filter(vm -> tiers.apply(vm).equals(TierMatcher.OTHER_VMS))
                        .collect(Collectors.groupingBy(
                                vm -> TierRule.tierOf(vm, rules),
                                Collectors.mapping(ListedVm::name, Collectors.toList()))));
    }

    private static Scenario assign(Scenario scenario, Map<String, List<String>> byTier) {
        Scenario assigned = scenario;
        for (Map.Entry<String, List<String>> tier : byTier.entrySet()) {
            assigned = Tiers.assign(assigned, tier.getKey(), tier.getValue());
        }
        return assigned;
    }
}
