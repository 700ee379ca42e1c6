package io.faultline.environment.overview;

import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.design.DesignVm;
import io.faultline.environment.overview.EnvironmentFinding.Severity;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.result.failure.FailureResult;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Words what the failure of one host does.
///
/// @param worst the worst simulated host failure, if it is known and rests on stated values
record HostFailureFindings(EnvironmentFacts facts, Optional<FailureResult> worst) {

    /// Returns whether the calculated figures show that a cluster restarts all VMs.
    static boolean allVmsRestart(EnvironmentFacts facts) {
        return facts.failover() == Told.YES && !facts.isQuorumAtRisk() && hasSpareMemory(facts);
    }

    private static boolean hasSpareMemory(EnvironmentFacts facts) {
        return facts.isMemoryKnown()
                && facts.shortage(facts.memoryOneDown) == 0
                && facts.memoryOneDown.unplacedVms() == 0;
    }

    String headline() {
        // vSphere overcommits memory and has no quorum, so these results do not describe it.
        String when = facts.isVmware() ? "Under Hyper-V, " : "Today, ";
        String all = Plural.grouped(facts.vmCount().orElse(0), "VM");
        if (facts.shortage(facts.memoryAllUp) > 0) {
            return when + "memory is " + shortage(facts.memoryAllUp) + " even with all hosts up.";
        }
        if (isOutageCertain()) {
            return when + "one host failure leaves "
                    + (facts.isPlacementKnown() || facts.hosts.size() == 1 ? "" : "about ")
                    + Units.count(offline().size()) + " of " + all + " offline.";
        }
        if (facts.failover() == Told.NO) {
            return when + "no VM restarts automatically when its host fails.";
        }
        if (facts.shortage(facts.memoryOneDown) > 0) {
            return when + "memory is " + shortage(facts.memoryOneDown) + " when one host fails.";
        }
        if (facts.clustered() == Told.YES && lacksWitness() && facts.isQuorumAtRisk()) {
            return when + "one host failure can stop the cluster.";
        }
        boolean cpuShort = new ConfigurationFindings(facts).processorLoad().isPresent();
        String processors = cpuShort ? ", but CPU is short." : ".";
        if (allVmsRestart(facts)
                && worst.map(result -> result.notReturning() == 0 && !WorstHostFailure.needsOperator(result))
                        .orElse(facts.imported.isEmpty())) {
            return when + "the cluster recovers every VM after one host failure" + processors;
        }
        Told spare =
                facts.isMemoryKnown() ? hasSpareMemory(facts) ? Told.YES : Told.NO : facts.have.spareMemoryForOneHost();
        return switch (spare) {
            case YES -> when + "there is enough memory for one host failure" + processors;
            case NO -> when + (cpuShort ? "CPU is short and " : "") + "some VMs may not fit when one host fails.";
            case UNKNOWN -> "Add " + missingFigure() + " to see what a host failure does.";
        };
    }

    /// With enough memory in total, an outage may only follow from where the simulation has placed the VMs.
    private boolean isOutageCertain() {
        return !offline().isEmpty()
                && (facts.isPlacementKnown()
                        || facts.failover() == Told.NO
                        || facts.shortage(facts.memoryOneDown) > 0
                        || facts.memoryOneDown.unplacedVms() == 0);
    }

    private String missingFigure() {
        if (facts.hosts.isEmpty()) {
            return "your hosts";
        }
        return facts.memoryAllUp.hostsSized() ? "the memory of the VMs" : "the memory of the hosts";
    }

    private String shortage(MemoryCapacity memory) {
        return (memory.vmsSized() ? "" : "at least ") + Units.size(facts.shortage(memory)) + " short";
    }

    private Map<String, String> offline() {
        Map<String, String> vms = new HashMap<>();
        worst.ifPresent(result -> {
            WorstHostFailure.lost(result)
                    .forEach(vm -> vms.put(
                            vm.vm(),
                            (facts.isPlacementKnown() ? "Offline if " : "With the assumed placement, offline if ")
                                    + result.failure().component() + " fails. " + vm.reason()));
            facts.unstarted().forEach(vm -> vms.put(vm.name(), "Fits on no host, even with all hosts up."));
        });
        return vms;
    }

    private boolean lacksWitness() {
        return facts.hosts.size() != 1 && facts.witness() == Told.NO;
    }

    List<EnvironmentFinding> findings() {
        List<EnvironmentFinding> found = new ArrayList<>();
        if (facts.shortage(facts.memoryAllUp) > 0) {
            found.add(Severity.PROBLEM.finding(
                    "Memory is overcommitted",
                    "Hyper-V starts a VM only if its host has enough free memory.",
                    facts.unstarted().stream()));
        }
        if (facts.failover() == Told.NO) {
            found.add(problem(
                    facts.hosts.size() == 1
                            ? "There is only one host"
                            : facts.clustered() == Told.NO ? "The hosts are standalone" : "The VMs are on local disks",
                    "No other host restarts the VMs of a failed host automatically."));
            return found;
        }
        memory().ifPresent(found::add);
        List<DesignVm> restricted = facts.vms(
                        vm -> Boolean.FALSE.equals(vm.settings().clustered())
                                || Objects.equals(vm.settings().priority(), VmSpec.NO_AUTO_START)
                                || vm.settings().possibleOwners().size() == 1)
                .toList();
        if (!restricted.isEmpty()) {
            found.add(Severity.PROBLEM.finding(
                    Plural.grouped(restricted.size(), "VM") + " cannot fail over",
                    "Each is unclustered, tied to one host, or set not to restart.",
                    restricted.stream()));
        }
        if (lacksWitness()) {
            found.add(
                    facts.isQuorumAtRisk()
                            ? problem("There is no quorum witness", "One failure can stop a two-node cluster.")
                            : Severity.CAUTION.finding(
                                    "There is no quorum witness",
                                    "A cluster can stop if half of its voting nodes fail at once."));
        }
        if (isOutageCertain() && found.stream().noneMatch(finding -> finding.severity() == Severity.PROBLEM)) {
            found.add(problem("Not every VM restarts", "A simulated host failure leaves VMs offline."));
        }
        return found;
    }

    private Optional<EnvironmentFinding> memory() {
        MemoryCapacity memory = facts.memoryOneDown;
        if (facts.shortage(memory) > 0) {
            return Optional.of(problem(
                    (facts.shortage(facts.memoryAllUp) > 0 ? "N+1 memory is " : "Memory is ") + shortage(memory),
                    Plural.grouped(facts.hosts.size() - 1L, "host")
                            + " cannot run every VM, so patching a host also means downtime."));
        }
        if (!facts.isMemoryKnown()) {
            return facts.have
                    .get(ScenarioField.SPARE_MEMORY_FOR_ONE_HOST)
                    .map(spare -> spare
                            ? Severity.GOOD.finding(
                                    "Memory covers one host failure", "As entered. Add the sizes to check it.")
                            : problem(
                                    "There is no spare memory",
                                    "The other hosts cannot run every VM while one is down."));
        }
        if (memory.unplacedVms() > 0) {
            return Optional.of(new EnvironmentFinding(
                    isOutageCertain() ? Severity.PROBLEM : Severity.CAUTION,
                    "Large VMs may not restart",
                    "With one host down the total memory is enough, but each VM needs room on a single host.",
                    offline()));
        }

        return Optional.of(Severity.GOOD.finding(
                        "Memory covers one host failure",
                        Units.size(memory.availableBytes() - memory.requiredBytes())
                                + " stays free with the largest host down."))
                .filter(_ -> new HeadroomFindings(facts).memory().isEmpty());
    }

    private EnvironmentFinding problem(String title, String detail) {
        return new EnvironmentFinding(Severity.PROBLEM, title, detail, offline());
    }
}
