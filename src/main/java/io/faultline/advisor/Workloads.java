package io.faultline.advisor;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Several workloads as one scenario: the strictest of their needs, and the sum of what they write and use.
final class Workloads {

    private Workloads() {}

    static Scenario together(Scenario scenario) {
        List<Workload> all = scenario.workloads();
        if (all.isEmpty()) {
            return scenario;
        }
        Map<Need, Demand> demands = new EnumMap<>(scenario.demands());
        for (Workload one : all) {
            one.demands().forEach((need, demand) -> demands.merge(need, demand, Demand::stricter));
        }
        Holdings have = withResourceTotals(scenario).have();
        have = have.with(ScenarioField.WRITES, sum(have.writes(), all, Workload::writes))
                .with(ScenarioField.VM_MEMORY, sum(have.means().vmMemory(), all, Workload::memory));
        if (all.stream().anyMatch(one -> one.kind() == Workload.Kind.GUEST_CLUSTER)) {
            have = have.with(ScenarioField.GUEST_CLUSTERS, true);
        }
        return scenario.withDemands(demands).withHoldings(have);
    }

    /// Adds the disks, vCPUs and average writes of all VMs, where the scenario states them only for each group.
    static Scenario withResourceTotals(Scenario scenario) {
        List<Workload> all = scenario.workloads();
        Holdings have = scenario.have();
        if (all.isEmpty() || hasOtherVms(scenario)) {
            return scenario;
        }
        Answer<Long> vcpus = sum(
                Answer.unknown(),
                all,
                one -> one.resources()
                        .vcpus()
                        .optional()
                        .map(count -> Answer.of((long) count))
                        .orElseGet(Answer::unknown));
        if (vcpus.isKnown() && !have.has(ScenarioField.VCPUS)) {
            have = have.with(ScenarioField.VCPUS, Math.clamp(vcpus.or(0L), 1, ScenarioField.MOST_VCPUS));
        }
        return scenario.withHoldings(have.with(
                        ScenarioField.VM_STORAGE,
                        sum(
                                have.answer(ScenarioField.VM_STORAGE),
                                all,
                                one -> one.resources().storage()))
                .with(
                        ScenarioField.AVERAGE_WRITES,
                        sum(
                                have.answer(ScenarioField.AVERAGE_WRITES),
                                all,
                                one -> one.resources().averageWrites())));
    }

    /// Returns whether the totals of a scenario leave VMs that belong to no group. An inventory has none.
    static boolean hasOtherVms(Scenario scenario) {
        if (!scenario.actual().vms().isEmpty()) {
            return false;
        }
        Holdings have = scenario.have();
        List<Workload> all = scenario.workloads();
        long memory = all.stream().mapToLong(one -> one.memory().or(0L)).sum();
        if (have.has(ScenarioField.VM_COUNT)) {
            return have.get(ScenarioField.VM_COUNT).orElse(0)
                            > all.stream().mapToLong(one -> one.vms().or(1)).sum()
                    && have.get(ScenarioField.VM_MEMORY).orElse(Long.MAX_VALUE) > memory;
        }
        if (have.has(ScenarioField.VM_MEMORY)) {
            return have.get(ScenarioField.VM_MEMORY).orElse(0L) > memory;
        }
        return have.writes().or(0L)
                        > all.stream().mapToLong(one -> one.writes().or(0L)).sum()
                || have.get(ScenarioField.VM_STORAGE).orElse(0L)
                        > sum(Answer.unknown(), all, one -> one.resources().storage())
                                .or(Long.MAX_VALUE);
    }

    /// What was told of all, or the sum of what was told of each.
    private static Answer<Long> sum(Answer<Long> whole, List<Workload> all, Function<Workload, Answer<Long>> part) {
        return whole.isKnown() || !all.stream().allMatch(one -> part.apply(one).isKnown())
                ? whole
                : Answer.of(
                        all.stream().mapToLong(one -> part.apply(one).or(0L)).sum());
    }
}
