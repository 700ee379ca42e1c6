package io.faultline.environment.overview;

import io.faultline.design.DesignHost;
import io.faultline.result.failure.FailureResult;
import io.faultline.result.failure.VmOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The hosts with their VMs, and the capacity, with all hosts up or with one down.
///
/// @param hosts empty if their number is unknown
/// @param note what the picture or the bars assume; may be empty
public record CapacitySnapshot(List<HostLoad> hosts, List<CapacityBar> bars, String note) {

    /// Up to this many hosts keep their order. In a larger cluster, the failed host is the last.
    public static final int MOST_IN_ORDER = 5;

    /// What is known about the VMs of a host.
    public enum HostCondition {
        UP,
        /// The host is down, and its VMs are those that stay offline.
        FAILED,
        /// The host is down, and it is unknown whether its VMs return.
        FAILED_OUTCOME_UNKNOWN
    }

    /// One host, with the number of its VMs if that is known.
    public record HostLoad(String name, HostCondition condition, Optional<Integer> vms) {}

    static CapacitySnapshot allUp(EnvironmentFacts facts) {
        return create(facts, up(facts, placement(facts)), false);
    }

    static CapacitySnapshot oneDown(EnvironmentFacts facts, Optional<FailureResult> worst) {
        if (facts.hosts.isEmpty()) {
            return create(facts, List.of(), true);
        }
        Map<String, Integer> counts = placement(facts);
        String failed = worst.map(result -> result.failure().component())
                .orElseGet(
                        () -> Collections.max(facts.hosts.reversed(), Comparator.comparingLong(DesignHost::memoryBytes))
                                .name());
        int offline = counts.getOrDefault(failed, 0);
        counts.remove(failed);
        boolean known = false;
        if (worst.isPresent()) {
            applyOutcomes(facts, worst.get(), counts);
            offline = (int) worst.get().notReturning() + facts.unstarted().size();
            known = true;
        } else if (facts.imported.isEmpty() && HostFailureFindings.allVmsRestart(facts)) {
            spread(counts, facts.vmCount().orElse(0));
            offline = 0;
            known = true;
        }
        List<HostLoad> hosts = new ArrayList<>(up(facts, counts));
        hosts.add(new HostLoad(
                failed,
                known ? HostCondition.FAILED : HostCondition.FAILED_OUTCOME_UNKNOWN,
                Optional.of(offline).filter(_ -> facts.vmCount().isPresent())));
        if (hosts.size() <= MOST_IN_ORDER) {
            hosts.add(facts.hosts.stream().map(DesignHost::name).toList().indexOf(failed), hosts.removeLast());
        }
        CapacitySnapshot snapshot = create(facts, hosts, true);
        return worst.filter(WorstHostFailure::needsOperator).isEmpty()
                ? snapshot
                : new CapacitySnapshot(
                        snapshot.hosts, snapshot.bars, ("Shown after a manual recovery. " + snapshot.note).strip());
    }

    /// Also handles the VMs of other hosts, which stop if the cluster loses quorum.
    private static void applyOutcomes(EnvironmentFacts facts, FailureResult result, Map<String, Integer> counts) {
        Set<String> interrupted =
                result.interrupted().stream().map(VmOutcome::vm).collect(Collectors.toSet());
        facts.design.vms().stream()
                .filter(vm -> interrupted.contains(vm.name()))
                .forEach(vm -> counts.computeIfPresent(
                        facts.design.hosts().get(vm.host()).name(), (_, count) -> count - 1));
        result.interrupted().forEach(vm -> counts.computeIfPresent(vm.host(), (_, count) -> count + 1));
    }

    private static Map<String, Integer> placement(EnvironmentFacts facts) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        facts.hosts.forEach(host -> counts.put(host.name(), 0));
        if (facts.imported.isEmpty()) {
            spread(counts, facts.vmCount().orElse(0));
        }
        facts.vms(_ -> true)
                .filter(vm -> vm.running() || !facts.isMemoryKnown())
                .forEach(vm -> counts.computeIfPresent(
                        facts.design.hosts().get(vm.host()).name(), (_, count) -> count + 1));
        return counts;
    }

    private static void spread(Map<String, Integer> counts, int vms) {
        int index = 0;
        for (Map.Entry<String, Integer> host : counts.entrySet()) {
            host.setValue(Math.ceilDiv(vms - index++, counts.size()));
        }
    }

    private static List<HostLoad> up(EnvironmentFacts facts, Map<String, Integer> counts) {
        return counts.entrySet().stream()
                .map(host -> new HostLoad(
                        host.getKey(), HostCondition.UP, facts.vmCount().map(_ -> host.getValue())))
                .toList();
    }

    private static CapacitySnapshot create(EnvironmentFacts facts, List<HostLoad> hosts, boolean oneDown) {
        boolean assumed = hosts.size() > 1 && facts.vmCount().isPresent() && !facts.isPlacementKnown();
        boolean unequal = oneDown
                && facts.hosts.stream()
                                .map(host -> List.of(Math.round(host.memoryBytes() / 0x1p30), (long) host.cores()))
                                .distinct()
                                .count()
                        > 1;
        return new CapacitySnapshot(
                List.copyOf(hosts),
                List.of(
                        CapacityBar.memory(facts, oneDown),
                        CapacityBar.processors(facts, oneDown),
                        CapacityBar.storage(facts)),
                ((assumed ? "VM placement is assumed. " : "") + (unequal ? "The bars exclude the largest host." : ""))
                        .strip());
    }
}
