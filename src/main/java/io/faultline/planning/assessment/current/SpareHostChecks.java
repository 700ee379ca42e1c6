package io.faultline.planning.assessment.current;

import io.faultline.advisor.facts.CapacityCase;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.planning.result.current.EnvironmentFinding;
import io.faultline.planning.result.current.EnvironmentFinding.Severity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// What the design rules report about the current design with as many hosts down as the policy keeps spare.
///
/// @param results empty unless the policy requires more than one spare host
record SpareHostChecks(int spareHosts, List<RuleResult> results) {

    /// The rules that compare the number of hosts and the pool's resiliency with the policy.
    private static final Set<String> LAYOUT_RULES = Set.of("DPO-001", "DST-005");

    /// Returns the capacity facts that the policy adds to those with one host down.
    static List<DesignFact> capacityFacts(int spareHosts, List<DesignFact> design) {
        return design.stream()
                .filter(fact -> spareHosts > 1 && isWithSpareHostsDown(fact))
                .toList();
    }

    private static boolean isWithSpareHostsDown(DesignFact fact) {
        return (fact instanceof MemoryCapacity memory && memory.situation() == CapacityCase.SPARE_HOSTS_DOWN)
                || (fact instanceof CpuCapacity cpu && cpu.situation() == CapacityCase.SPARE_HOSTS_DOWN);
    }

    static SpareHostChecks select(int spareHosts, List<DesignFact> capacity, List<RuleResult> all) {
        return new SpareHostChecks(
                spareHosts,
                all.stream()
                        .filter(result -> spareHosts > 1
                                && (LAYOUT_RULES.contains(result.rule())
                                        || result.firing().facts().stream().anyMatch(capacity::contains)))
                        .toList());
    }

    Stream<RuleResult> failures() {
        return results.stream().filter(result -> result.outcome() == CheckOutcome.FAILED);
    }

    /// Returns the policy as `N+2`.
    String policy() {
        return "N+" + spareHosts;
    }

    /// Returns the failures that one host does not cause already, or without any failure, that the memory suffices.
    ///
    /// @param withOneHost the rules that fail with one host down
    Stream<EnvironmentFinding> findings(Set<String> withOneHost) {
        if (failures().findAny().isPresent()) {
            return failures()
                    .filter(result -> !withOneHost.contains(result.rule()))
                    .map(result -> new EnvironmentFinding(Severity.PROBLEM, title(result), result.text(), Map.of()));
        }
        return results.stream()
                .filter(result -> result.rule().equals(OverviewBuilder.SPARE_MEMORY)
                        && result.outcome() == CheckOutcome.PASSED
                        && result.condition().isEmpty())
                .map(result -> new EnvironmentFinding(
                        Severity.GOOD, "Memory covers " + spareHosts + " host failures", result.text(), Map.of()));
    }

    private String title(RuleResult failure) {
        return failure.shortText().isEmpty()
                ? "The policy's " + policy() + " is not met"
                : failure.shortText() + " with " + spareHosts + " hosts down";
    }
}
