package io.faultline.planning.assessment.current;

import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.facts.CheckOutcome.FAILED;
import static io.faultline.advisor.facts.CheckOutcome.OPEN;
import static io.faultline.advisor.facts.CheckOutcome.PASSED;
import static io.faultline.advisor.facts.CheckOutcome.WARNING;

import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.CurrentStateFact.ReplicaCoverage;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.advisor.facts.PoolCapacity;
import io.faultline.advisor.facts.ProcessorMix;
import io.faultline.planning.assessment.check.DesignRuleRunner;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.current.EnvironmentFinding;
import io.faultline.planning.result.current.EnvironmentFinding.Severity;
import io.faultline.planning.result.current.EnvironmentOverview;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the [EnvironmentOverview] from the results of the design rules and the simulated host failures.
public final class OverviewBuilder {

    // The rules on which the headline rests. A custom rule with the same ID takes the place of each.
    private static final String ALL_VMS_FIT = "DME-001";
    private static final String SPARE_MEMORY = "DME-002";
    private static final String QUORUM = "DQU-002";
    private static final String FAILOVER = "DCS-001";

    private final EnvironmentFacts facts;
    private final CurrentChecks checks;
    private final PolicyCompliance compliance;

    public OverviewBuilder(CurrentCluster cluster) {
        facts = cluster.facts;
        checks = new CurrentChecks(facts, cluster.rules);
        compliance = cluster.compliance();
    }

    /// Checks an imported cluster.
    ///
    /// @param volumeBytes the total size of its shared volumes
    public static OverviewBuilder of(Environment environment, Optional<Long> volumeBytes, DesignRuleRunner rules) {
        return new OverviewBuilder(CurrentCluster.of(environment, volumeBytes, rules));
    }

    /// Checks a typed environment, without growth or planned hosts.
    public static OverviewBuilder of(Scenario scenario, DesignRuleRunner rules) {
        return new OverviewBuilder(CurrentCluster.of(scenario, rules));
    }

    /// Returns the overview.
    ///
    /// @param current the result of the current design; empty until it is calculated, and without an inventory
    /// @param results the failures of the current state that have been simulated so far
    public EnvironmentOverview build(Optional<DesignResult> current, List<FailureResult> results) {
        return build(current, results, compliance, _ -> false);
    }

    /// Returns the overview beside a status.
    ///
    /// @param judged the compliance after the simulated failures
    /// @param survived the requirements that fail only for a limit of the policy, which the headline names anyway
    public EnvironmentOverview build(
            Optional<DesignResult> current,
            List<FailureResult> results,
            PolicyCompliance judged,
            Predicate<Need> survived) {
        List<RequirementSummary> unmet = current.stream()
                .flatMap(today -> today.withSweep(results).failed().stream())
                .filter(requirement -> !survived.test(requirement.need()))
                .toList();
        Optional<FailureResult> worst = worstHostFailure(results);
        Map<String, String> offline = worst.map(this::offline).orElse(Map.of());
        boolean recovers = worst.map(result -> result.notReturning() == 0 && !result.needsOperator())
                        .orElse(facts.imported.isEmpty())
                && facts.failover() == Told.YES
                && facts.isMemoryKnown()
                && checks.reports(QUORUM, PASSED)
                && checks.reports(SPARE_MEMORY, PASSED);
        boolean idle = facts.imported.isPresent() && facts.design.vms().isEmpty();
        var capacity = new CapacityFigures(facts, checks);
        return new EnvironmentOverview(
                judged.violation().map(text -> text + " ").orElse("")
                        + (idle ? "No VM runs on these hosts." : headline(offline, recovers, unmet)),
                describe()
                        + facts.imported
                                .flatMap(Environment::capacityNotice)
                                .map(notice -> ". " + notice)
                                .orElse(""),
                idle ? List.of() : findings(offline, unmet),
                unknown(),
                facts.storage(),
                facts.sharedDisks() == Told.YES,
                facts.isVsan(),
                capacity.allUp(),
                capacity.oneDown(worst, recovers),
                worst,
                judged);
    }

    /// Returns nothing until all hosts are simulated, or if the result follows from an assumed size, cluster or
    /// witness.
    private Optional<FailureResult> worstHostFailure(List<FailureResult> results) {
        boolean reliable = facts.failover() == Told.NO
                || (facts.isMemoryKnown() && facts.clustered() == Told.YES && !checks.reports(QUORUM, OPEN));
        List<FailureResult> ofHosts = facts.hosts.stream()
                .map(host -> new SingleFailure(SingleFailure.Kind.HOST, host.name()))
                .flatMap(failure ->
                        results.stream().filter(result -> result.failure().equals(failure)))
                .toList();
        return ofHosts.stream()
                .max(Comparator.comparingLong(FailureResult::notReturning)
                        .thenComparingInt(result -> result.notReturning() > 0
                                ? 0
                                : result.interrupted().size()))
                .filter(_ -> reliable && ofHosts.size() == facts.hosts.size());
    }

    private Map<String, String> offline(FailureResult worst) {
        String cause = (facts.isPlacementKnown() ? "Offline if " : "With the assumed placement, offline if ")
                + worst.failure().component() + " fails. ";
        Map<String, String> vms = new HashMap<>();
        // A VM with a copy that is not simulated is not counted if the rule on failover relies on that copy.
        boolean copied = checks.reports(FAILOVER, WARNING);
        worst.interrupted().stream()
                .filter(vm -> copied ? vm.isLost() : vm.recovery().isEmpty())
                .forEach(vm -> vms.put(vm.vm(), cause + vm.reason()));
        facts.unstarted().forEach(vm -> vms.put(vm, "Fits on no host, even with all hosts up."));
        return vms;
    }

    /// With enough memory in total, an outage may only follow from where the simulation has placed the VMs.
    private boolean isOutageCertain(Map<String, String> offline) {
        return !offline.isEmpty()
                && (facts.isPlacementKnown()
                        || facts.failover() == Told.NO
                        || facts.memoryOneDown.isShort()
                        || facts.memoryOneDown.unplacedVms() == 0);
    }

    private List<EnvironmentFinding> findings(Map<String, String> offline, List<RequirementSummary> unmet) {
        List<EnvironmentFinding> found =
                new ArrayList<>(checks.findings(offline).distinct().toList());
        if (isOutageCertain(offline)
                && found.stream()
                        .noneMatch(finding -> finding.vms().keySet().containsAll(offline.keySet())
                                && finding.severity() == Severity.PROBLEM)) {
            found.addFirst(new EnvironmentFinding(
                    Severity.PROBLEM,
                    "Not every VM restarts",
                    "A simulated host failure leaves VMs offline.",
                    offline));
        }
        unmet.stream()
                .filter(requirement -> !isExplained(requirement))
                .forEach(requirement -> found.add(notMet(requirement)));
        facts.design
                .replication()
                .transferQueueWarning(facts.design)
                .ifPresent(text -> found.add(
                        new EnvironmentFinding(Severity.CAUTION, "The RPO can be longer than shown", text, Map.of())));
        return found.stream()
                .sorted(Comparator.comparing(EnvironmentFinding::severity))
                .toList();
    }

    private EnvironmentFinding notMet(RequirementSummary requirement) {
        boolean assumed = isAssumed(requirement);
        return new EnvironmentFinding(
                Severity.PROBLEM,
                (assumed ? "Not met (assumed): " : "Not met: ") + requirement.title(),
                assumed ? "Existing replication is unknown, so none is assumed." : requirement.problem(),
                Map.of());
    }

    private boolean isAssumed(RequirementSummary requirement) {
        return facts.imported
                .filter(environment ->
                        environment.assumesNoReplication(requirement.verdicts().getFirst()))
                .isPresent();
    }

    /// Returns whether the first reason why a requirement is not met is a finding of its own.
    private boolean isExplained(RequirementSummary requirement) {
        boolean needsOtherHost = requirement.need() == Need.UNPLANNED_HOST_FAILURE
                || (requirement.need() == Need.PLANNED_HOST_MAINTENANCE && facts.hosts.size() == 1);
        return (needsOtherHost && checks.reports(FAILOVER, FAILED))
                || requirement.verdicts().getFirst().reasons().stream()
                        .limit(1)
                        .anyMatch(reason -> checks.reports(reason.rule(), FAILED));
    }

    private String headline(Map<String, String> offline, boolean recovers, List<RequirementSummary> unmet) {
        // vSphere overcommits memory and has no quorum, so these results do not describe it.
        String when = facts.isVmware() ? "Under Hyper-V, " : "Today, ";
        if (checks.reports(ALL_VMS_FIT, FAILED) && facts.memoryAllUp.isShort()) {
            return when + "memory is " + facts.memoryAllUp.shortage() + " short even with all hosts up.";
        }
        if (checks.reports(FAILOVER, WARNING) && offline.isEmpty()) {
            return when + "a host failure needs a manual failover" + reservation(unmet, false);
        }
        if (isOutageCertain(offline)) {
            boolean stops = checks.reports(QUORUM, FAILED) && facts.clustered() == Told.YES;
            return when
                    + (stops
                            ? "one host failure can stop the cluster, and even a manual recovery leaves "
                            : "one host failure leaves ")
                    + (facts.isPlacementKnown() || facts.hosts.size() == 1 ? "" : "about ")
                    + Units.count(offline.size()) + " of "
                    + Plural.grouped(facts.vmCount().orElse(0), "VM")
                    + " offline.";
        }
        if (checks.reports(FAILOVER, FAILED)) {
            return when + "no VM restarts automatically when its host fails.";
        }

        if (checks.reports(SPARE_MEMORY, FAILED) && facts.memoryOneDown.isShort()) {
            return when + "memory is " + facts.memoryOneDown.shortage() + " short when one host fails.";
        }
        if (checks.reports(QUORUM, FAILED) && facts.clustered() == Told.YES) {
            return when + "one host failure can stop the cluster.";
        }
        boolean cpuShort = checks.about(CpuCapacity.class).anyMatch(result -> result.outcome() == FAILED);
        if (checks.reports(SPARE_MEMORY, FAILED)) {
            return when + (cpuShort ? "CPU is short and " : "") + "some VMs may not fit when one host fails.";
        }
        if (checks.reports(SPARE_MEMORY, PASSED)) {
            String recovery = unmet.isEmpty()
                    ? "the cluster recovers every VM after one host failure"
                    : "every VM restarts after a host failure";
            return when
                    + (recovers ? recovery : "there is enough memory for one host failure")
                    + reservation(unmet, cpuShort);
        }
        if (facts.isMemoryKnown()) {
            return "It is not confirmed that the VMs restart when one host fails.";
        }
        String missing = facts.memoryAllUp.hostsSized() ? "the memory of the VMs" : "the memory of the hosts";
        return "Add " + (facts.hosts.isEmpty() ? "your hosts" : missing) + " to see what a host failure does.";
    }

    private String reservation(List<RequirementSummary> unmet, boolean cpuShort) {
        if (unmet.isEmpty()) {
            return shortcoming(cpuShort).map(text -> ", but " + text).orElse("") + ".";
        }
        Need need = unmet.getFirst().need();
        return unmet.size() == 1 && need != Need.UNPLANNED_HOST_FAILURE && need != Need.NO_EXTERNAL_SAN
                ? ", but " + Phrases.lowerFirst(ScenarioTerms.title(need)) + " is not met."
                : ", but " + Plural.of(unmet.size(), "requirement is", "requirements are") + " not met.";
    }

    /// Returns a failed check that limits good news even if no requirement is judged.
    private Optional<String> shortcoming(boolean cpuShort) {
        if (cpuShort) {
            return Optional.of("CPU is short");
        }
        if (checks.about(PoolCapacity.class).anyMatch(result -> result.outcome() == FAILED)) {
            return Optional.of("storage is short");
        }
        return compliance.violation().isEmpty()
                        && checks.about(MemoryCapacity.class).anyMatch(result -> result.outcome() == FAILED)
                ? Optional.of("memory headroom is short")
                : Optional.empty();
    }

    private List<String> unknown() {
        boolean several = facts.hosts.size() != 1;
        boolean witness = several
                && facts.clustered() == Told.YES
                && facts.witness() == Told.UNKNOWN
                && (!facts.isVmware() || checks.reports(QUORUM, OPEN));
        return Stream.of(
                        facts.hosts.isEmpty() ? "hosts" : facts.memoryAllUp.hostsSized() ? "" : "host memory",
                        facts.memoryAllUp.vmsSized() ? "" : "VM memory",
                        several && facts.clustered() == Told.UNKNOWN ? "clustering" : "",
                        facts.storage().isEmpty() ? "storage" : "",
                        witness ? "witness" : "",
                        checks.about(ProcessorMix.class).anyMatch(result -> result.outcome() == OPEN)
                                ? "CPU generations"
                                : "",
                        checks.about(ReplicaCoverage.class).anyMatch(result -> result.outcome() == OPEN)
                                ? "replication"
                                : "")
                .filter(topic -> !topic.isEmpty())
                .toList();
    }

    private String describe() {
        String platform = facts.isVmware() ? "VMware " : "";
        String text = Stream.of(
                        facts.hosts.isEmpty()
                                ? ""
                                : Plural.grouped(facts.hosts.size(), platform + "host") + hostMemory(),
                        facts.vmCount()
                                .map(count -> Plural.grouped(count, (facts.hosts.isEmpty() ? platform : "") + "VM"))
                                .orElse(""),
                        facts.storage(),
                        facts.have
                                .get(ScenarioField.WINDOWS)
                                .filter(_ -> !facts.isVmware())
                                .map(version -> "Windows Server " + version)
                                .orElse(""))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        return facts.imported
                .filter(environment -> !environment.questions().contains(ONE_CLUSTER))
                .map(environment -> environment.title() + ": " + text)
                .orElse(text);
    }

    private String hostMemory() {
        // Hosts report slightly less than is installed.
        LongSummaryStatistics sizes = facts.hosts.stream()
                .mapToLong(host -> Math.round(host.memoryBytes() / 0x1p30))
                .summaryStatistics();
        return !facts.memoryAllUp.hostsSized()
                ? ""
                : " of " + (sizes.getMin() == sizes.getMax() ? "" : Units.count(sizes.getMin()) + " to ")
                        + Units.count(sizes.getMax()) + " GB";
    }
}
