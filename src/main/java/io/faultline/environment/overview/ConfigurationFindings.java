package io.faultline.environment.overview;

import static io.faultline.advisor.ScenarioField.COPIED_DISKS;

import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.Told;
import io.faultline.advisor.VmSettings.ReplicaHealth;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.assessment.figures.DesignFigures;
import io.faultline.design.DesignVm;
import io.faultline.environment.analysis.MigrationMatrix;
import io.faultline.environment.analysis.MigrationMatrix.Compatibility;
import io.faultline.environment.migration.MigrationPlan;
import io.faultline.environment.migration.VmReadiness;
import io.faultline.environment.overview.EnvironmentFinding.Severity;
import io.faultline.inventory.InventorySource;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Words what the stated replication, processors and guests mean for availability.
record ConfigurationFindings(EnvironmentFacts facts) {

    List<EnvironmentFinding> findings() {
        return Stream.of(brokenReplicas(), replication(), processorLoad(), compatibility(), guests())
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<EnvironmentFinding> brokenReplicas() {
        List<DesignVm> broken = Stream.concat(
                        facts.vms(_ -> true).filter(vm -> vm.settings().hasReplica(ReplicaHealth.BROKEN)),
                        facts.vms(vm -> vm.replication() != null
                                && vm.replication().health().equals("Critical")))
                .distinct()
                .toList();
        return broken.isEmpty()
                ? Optional.empty()
                : Optional.of(Severity.PROBLEM.finding(
                        "Replication fails for " + Plural.grouped(broken.size(), "VM"),
                        "It is suspended, critical or stale, and does not count as protection.",
                        broken.stream()));
    }

    /// Returns nothing if replication is unknown. Only the collector reports that no VM has a replica.
    Optional<EnvironmentFinding> replication() {
        if (facts.have.told(COPIED_DISKS) == Told.YES) {
            return Optional.of(
                    Severity.GOOD.finding("The storage is replicated", "The second site has a copy of the volumes."));
        }
        List<DesignVm> without = facts.vms(vm -> vm.replication() == null
                        && vm.settings().replicaServer().isEmpty())
                .toList();
        boolean some = without.size() < facts.vms(_ -> true).count();
        if (some && without.isEmpty()) {
            List<DesignVm> doubtful = facts.vms(_ -> true)
                    .filter(vm -> !vm.settings().hasReplica(ReplicaHealth.NORMAL))
                    .toList();
            return Optional.of(
                    doubtful.isEmpty()
                            ? Severity.GOOD.finding("Every VM has a replica", "Hyper-V Replica reports normal health.")
                            : Severity.CAUTION.finding(
                                    "Every VM is set to replicate",
                                    "The inventory does not show a current replica of each.",
                                    doubtful.stream()));
        }
        String recovery = "recovery depends on backups or other replication.";
        if (some) {
            return Optional.of(Severity.CAUTION.finding(
                    "No replica for " + Plural.grouped(without.size(), "VM"),
                    "If the storage or the site fails, " + recovery,
                    without.stream()));
        }
        if (facts.have.stretched() != Told.YES
                && facts.imported
                        .filter(environment -> environment.source() == InventorySource.COLLECTOR)
                        .isPresent()) {
            return Optional.of(siteSeverity()
                    .finding("No VM uses Hyper-V Replica", "If the storage or the site fails, " + recovery));
        }
        if (facts.have.told(COPIED_DISKS) == Told.NO && facts.have.secondSite() != Told.NO) {
            return Optional.of(Severity.CAUTION.finding(
                    "Volumes are not replicated off-site", "If the storage or the site fails, " + recovery));
        }
        return Optional.of(siteSeverity()
                        .finding(
                                "There is no second site",
                                "If the site fails, all VMs stop, and recovery depends on off-site copies."))
                .filter(_ -> facts.have.secondSite() == Told.NO);
    }

    private Severity siteSeverity() {
        return facts.design.scenario().together().wanted().contains(Need.SITE_DISASTER)
                ? Severity.PROBLEM
                : Severity.CAUTION;
    }

    Optional<EnvironmentFinding> processorLoad() {
        boolean oneDown = facts.failover() != Told.NO;
        CpuCapacity cpu = oneDown
                ? DesignFigures.cpuWithOneHostDown(facts.context)
                : DesignFigures.cpuWithAllHostsUp(facts.context);
        int limit = facts.context.limit(ProductLimit.CPU_LOAD_PERCENT);
        if (cpu.loadPercent() > limit && facts.isEnabled("DCU-002")) {
            return Optional.of(Severity.PROBLEM.finding(
                    "CPU load reaches " + Math.round(cpu.loadPercent()) + "%",
                    cpu.description() + ", it exceeds the planning limit of " + limit + "%."));
        }
        return Optional.of(Severity.PROBLEM.finding(
                        "CPUs are oversubscribed",
                        cpu.description() + ", " + Plural.grouped(cpu.vcpus(), "vCPU") + " share "
                                + Plural.grouped(cpu.cores(), "core") + ". The planning limit is "
                                + Units.number(facts.context.vcpusPerCore()) + " per core."))
                .filter(_ -> facts.isEnabled("DCU-001")
                        && cpu.vcpusStated()
                        && cpu.vcpusPerCore() > facts.context.vcpusPerCore());
    }

    /// Returns nothing for a single host, or if the processors are unknown.
    Optional<EnvironmentFinding> compatibility() {
        MigrationMatrix matrix = facts.processors();
        Set<Compatibility> results = EnumSet.noneOf(Compatibility.class);
        Set<String> newerHosts = new HashSet<>();
        matrix.groups()
                .forEach(from -> matrix.groups().forEach(to -> {
                    Compatibility result = matrix.compatibility(from, to);
                    results.add(result);
                    if (result == Compatibility.WITH_COMPATIBILITY_MODE) {
                        newerHosts.addAll(from.hosts());
                    }
                }));
        results.remove(Compatibility.SAME_HOST);
        if (results.contains(Compatibility.NEVER)) {
            return Optional.of(Severity.PROBLEM.finding(
                    "CPU vendors are mixed", "VMs cannot live migrate between Intel and AMD hosts."));
        }
        if (results.contains(Compatibility.WITH_COMPATIBILITY_MODE)) {
            return Optional.of(
                    facts.have.compatibilityMode() == Told.YES
                            ? Severity.GOOD.finding(
                                    "Compatibility mode is on", "VMs can live migrate between the CPU generations.")
                            : Severity.CAUTION.finding(
                                    "CPU generations are mixed",
                                    "Live migration to the older hosts needs processor compatibility mode.",
                                    vmsWithoutMode(newerHosts)));
        }
        return Optional.of(Severity.GOOD.finding(
                        "CPUs are compatible", "Live migration needs no processor compatibility mode."))
                .filter(_ -> facts.hosts.size() != 1 && results.equals(EnumSet.of(Compatibility.ALWAYS)));
    }

    private Stream<DesignVm> vmsWithoutMode(Set<String> hosts) {
        return facts.imported.filter(_ -> facts.isPlacementKnown()).stream()
                .flatMap(environment -> environment.vms().stream()
                        .filter(vm -> !vm.settings().processorCompatibility()
                                && hosts.contains(environment
                                        .hosts()
                                        .get(environment.listedHostOf(vm))
                                        .name())));
    }

    private Optional<EnvironmentFinding> guests() {
        Set<String> counted = facts.vms(_ -> true).map(DesignVm::name).collect(Collectors.toSet());
        return facts.imported
                .flatMap(MigrationPlan::of)
                .map(plan -> {
                    List<String> all = plan.vms().stream()
                            .filter(vm -> vm.support() == VmReadiness.Support.NOT_SUPPORTED)
                            .map(VmReadiness::name)
                            .toList();
                    Map<String, String> vms =
                            all.stream().filter(counted::contains).collect(Collectors.toMap(name -> name, _ -> ""));
                    int off = all.size() - vms.size();
                    return new EnvironmentFinding(
                            Severity.CAUTION,
                            Plural.grouped(vms.size(), "unsupported guest"),
                            "Not in Microsoft's guest lists for Windows Server " + plan.windows()
                                    + (off == 0 ? ". Such VMs may still run." : ". Powered off: " + off + " more."),
                            vms);
                })
                .filter(finding -> !finding.vms().isEmpty());
    }
}
