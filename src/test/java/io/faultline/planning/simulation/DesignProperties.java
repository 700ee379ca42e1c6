package io.faultline.planning.simulation;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Finding;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.blueprint.Script;
import io.faultline.console.Shell;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.planning.assessment.architecture.HostReplacement;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import io.faultline.source.ProblemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Checks what must hold for every design of every scenario, and counts what was checked.
public final class DesignProperties {
    private static final Set<Technology> WITHOUT_INTERRUPTION =
            EnumSet.of(Technology.LIVE_MIGRATION, Technology.STORAGE_LIVE_MIGRATION, Technology.STORAGE_SPACES_DIRECT);

    /// A replacement includes the hosts that these describe if the old or the new cluster spans both sites.
    private static final List<ScenarioField<?>> SECOND_SITE_HARDWARE = List.of(
            ScenarioField.SECOND_SITE_HOSTS,
            ScenarioField.SECOND_SITE_HOST_MEMORY,
            ScenarioField.SECOND_SITE_HOST_CORES,
            ScenarioField.SECOND_SITE_CAPACITY,
            ScenarioField.SECOND_SITE_WINDOWS);

    private final Assessor assessor = new Assessor(Advisor.shipped());
    private final ProductLimits limits = ProductLimits.shipped();
    private final int runs;
    private final List<String> violations = new ArrayList<>();
    private final Map<VerdictState, Integer> verdicts = new EnumMap<>(VerdictState.class);
    private final Map<Technology, Integer> replayed = new EnumMap<>(Technology.class);
    private final Set<String> coveredFields = new TreeSet<>();
    private String context = "";

    /// @param runs per need and design
    public DesignProperties(int runs) {
        this.runs = runs;
    }

    public List<String> violations() {
        return violations;
    }

    public Map<VerdictState, Integer> verdicts() {
        return verdicts;
    }

    /// Returns how many Met and Met if verdicts were replayed, by technology.
    public Map<Technology, Integer> replayed() {
        return replayed;
    }

    /// Returns the keys of the fields that were found in a blueprint or listed as not simulated.
    public Set<String> coveredFields() {
        return coveredFields;
    }

    public void check(long seed, String scenarioText) {
        check(seed, Scenario.of("drawn.yaml", scenarioText));
    }

    void check(long seed, Scenario scenario) {
        for (DesignResult design : assessor.assess(scenario).allDesigns()) {
            context = "seed " + seed + ", " + design.title() + ": ";
            design.requirements().forEach(verdict -> verdicts.merge(verdict.state(), 1, Integer::sum));
            checkEvidence(design);
            if (!HostReplacement.replacesHosts(scenario)) {
                // TargetSizingTest states the hosts of a replacement again and checks their verdicts.
                checkConditions(scenario, design);
            }
            try {
                Proof proof = new Proof(design, limits, runs, seed).run();
                if (scenario.actual().equals(ActualEnvironment.NONE)) {
                    checkGivenValues(scenario, design.design(), proof.fabric());
                } else {
                    checkInventory(scenario.actual(), design, proof.fabric());
                }
                checkRuns(design, proof);
            } catch (ProblemException cannotBeBuilt) {
                require(
                        design.requirements().stream().noneMatch(DesignProperties::isMet),
                        () -> "not simulated: " + cannotBeBuilt.getMessage());
            }
        }
    }

    private static boolean isMet(RequirementVerdict verdict) {
        return verdict.state() == VerdictState.MET || verdict.state() == VerdictState.MET_IF;
    }

    private void checkEvidence(DesignResult design) {
        for (RequirementVerdict verdict : design.requirements()) {
            boolean supported = switch (verdict.state()) {
                case MET ->
                    verdict.conditions().isEmpty()
                            && verdict.trace().stream().noneMatch(Check::isLimit)
                            && verdict.reasons().isEmpty();
                case MET_IF ->
                    (!verdict.conditions().isEmpty() || verdict.trace().stream().anyMatch(Check::isLimit))
                            && verdict.reasons().isEmpty();
                case UNKNOWN -> !verdict.questions().isEmpty();
                case NOT_MET -> !verdict.reasons().isEmpty();
            };
            require(supported, () -> "the evidence does not fit " + verdict);
        }
        if (design.state().compareTo(VerdictState.MET_IF) <= 0) {
            design.advice()
                    .findings()
                    .forEach(finding -> require(
                            finding.weight() != Finding.Weight.BAD,
                            () -> "met beside " + finding.rule() + ": " + finding.text()));
            require(
                    !design.quorum().state().equals(Optional.of(VerdictState.NOT_MET)),
                    () -> "met beside " + design.quorum());
        }
    }

    /// The changed scenario goes through its text, as it would if the user edited the file.
    private void checkConditions(Scenario scenario, DesignResult design) {
        Map<List<Change>, DesignResult> applied = new HashMap<>();
        for (int i = 0; i < design.requirements().size(); i++) {
            RequirementVerdict verdict = design.requirements().get(i);
            if (verdict.state() == VerdictState.MET_IF) {
                RequirementVerdict after = applied.computeIfAbsent(
                                verdict.conditions(),
                                changes -> assessor.assess(
                                        throughText(withOrderedVersion(Change.applyAll(scenario, changes), design)),
                                        design.design().architecture()))
                        .requirements()
                        .get(i);
                // A scenario states only the total storage of the recovery hosts, and one frequency for all groups.
                boolean limited = !verdict.limits().isEmpty()
                        || !design.design().groupsWithLongerFrequency().isEmpty()
                        || after.limits().stream()
                                .anyMatch(limit -> limit.rule().equals("DST-020"));
                require(
                        after.conditions().isEmpty()
                                && after.state().compareTo(limited ? VerdictState.MET_IF : VerdictState.MET) <= 0,
                        () -> verdict.need() + " is " + after.state() + " after "
                                + verdict.conditions().stream()
                                        .map(Change::text)
                                        .toList() + ": "
                                + after.conditions().stream().map(Change::text).toList() + after.questions()
                                + after.reasons());
            }
        }
    }

    /// The bill gives the hosts of a new second site their Windows Server version, and no change repeats it.
    private static Scenario withOrderedVersion(Scenario changed, DesignResult design) {
        boolean ordered = design.design().values().isProposed(ScenarioField.SECOND_SITE)
                && changed.have().secondSite() == Told.YES
                && !changed.have().has(ScenarioField.SECOND_SITE_WINDOWS);
        return ordered
                ? changed.withHoldings(changed.have()
                        .with(
                                ScenarioField.SECOND_SITE_WINDOWS,
                                design.design().get(ScenarioField.SECOND_SITE_WINDOWS)))
                : changed;
    }

    /// The totals of an inventory may be outside the range of a file, which never holds them.
    private static Scenario throughText(Scenario changed) {
        return changed.actual().equals(ActualEnvironment.NONE)
                ? Scenario.of("changed.yaml", ScenarioText.of(changed))
                : changed;
    }

    private void checkInventory(ActualEnvironment actual, DesignResult design, Fabric fabric) {
        FabricState state = fabric.blueprint().state();
        Map<String, Long> vms = IntStream.range(0, design.design().vms().size())
                .mapToObj(state::vm)
                .collect(Collectors.toMap(
                        vm -> vm.id().title(), vm -> vm.spec().memory().bytes()));
        actual.vms()
                .forEach(vm -> require(
                        vms.getOrDefault(vm.name(), 0L) == vm.memoryBytes(), () -> vm + " is not in the blueprint"));
        boolean upgraded =
                design.changes().stream().anyMatch(change -> change.values().has(ScenarioField.HOST_MEMORY));
        Map<String, Long> hosts =
                design.design().hosts().stream().collect(Collectors.toMap(DesignHost::name, DesignHost::memoryBytes));
        for (ActualEnvironment.ActualHost host : actual.hosts()) {
            long built = hosts.getOrDefault(host.name(), -1L);
            long listed = host.memoryBytes().or(Math.max(0, built));
            require(
                    !host.primarySite() || (upgraded ? built >= listed : built == listed),
                    () -> host + " has " + built + " bytes in the design");
        }
    }

    private void checkGivenValues(Scenario scenario, InfrastructureDesign design, Fabric fabric) {
        FabricState state =
                Script.read("export.yaml", fabric.text()).blueprint().state();
        GivenValues values = new GivenValues(
                state, scenario.have(), DesignBlueprint.fabric(design).decision());
        Set<String> omitted = OmittedValues.of(design).stream()
                .map(OmittedValues.Omission::key)
                .collect(Collectors.toSet());
        for (ScenarioField<?> field : ScenarioField.all()) {
            if (scenario.have().has(field) && !HostReplacement.replaces(scenario, field)) {
                coveredFields.add(field.key());
                if (field.equals(ScenarioField.DECIMAL_DRIVE_SIZES)) {
                    continue; // a unit, which is checked with the bytes of the drive sizes
                }
                if (field.equals(ScenarioField.SHARED_STORAGE) && HostReplacement.replacesHosts(scenario)) {
                    continue; // new hosts can come with other storage
                }
                if (SECOND_SITE_HARDWARE.contains(field)
                        && HostReplacement.replacesHosts(scenario)
                        && (design.topology().stretched()
                                || scenario.have().stretched() == Told.YES
                                || design.topology().secondaryHosts() == 0)
                        && !design.values().given().has(field)) {
                    require(
                            design.hosts().stream().allMatch(DesignHost::isNew),
                            () -> field + " is ignored, although the design keeps existing hosts");
                    continue;
                }
                if (field.equals(ScenarioField.SECOND_SITE_CAPACITY)
                        && scenario.have().told(ScenarioField.SECOND_SITE_CAPACITY) == Told.NO
                        && design.hosts().stream().allMatch(DesignHost::isNew)) {
                    continue; // the empty site gets new hosts, or is not used
                }
                if (field.equals(ScenarioField.FAILOVER_TIME)) {
                    continue; // added when an assessed design is simulated; see RecoveryDesignAgreementTest
                }
                require(
                        omitted.contains(field.key())
                                || isSimulatedRate(field, design, state)
                                || values.find(field).equals(List.of(values.expected(field))),
                        () -> field + " is given as " + values.expected(field) + ", but the blueprint has "
                                + values.find(field));
            }
        }
        if (design.conflicts().isEmpty()) {
            for (int i = 0; i < scenario.workloads().size(); i++) {
                checkWorkload(scenario.workloads().get(i), specs(design, i, state), WritePeak.occursIn(design));
            }
        }
    }

    private static List<VmSpec> specs(InfrastructureDesign design, int group, FabricState state) {
        return IntStream.range(0, design.vms().size())
                .filter(vm -> design.vms().get(vm).group() == group)
                .mapToObj(vm -> state.vm(vm).spec())
                .toList();
    }

    /// A peak that builds a backlog is no part of the blueprint, which then has the average. Both are compared
    /// in `SimulatedRpoPropertyTest`.
    private static boolean isSimulatedRate(ScenarioField<?> field, InfrastructureDesign design, FabricState state) {
        if (field.equals(ScenarioField.AVERAGE_WRITES)) {
            return state.replicas().current().stream()
                    .anyMatch(replication -> replication.log().rate() > 0);
        }
        return WritePeak.occursIn(design)
                && (field.equals(ScenarioField.WRITES) || field.equals(ScenarioField.PEAK_DURATION));
    }

    private void checkWorkload(Workload workload, List<VmSpec> vms, boolean belowPeak) {
        long memory = vms.stream().mapToLong(vm -> vm.memory().bytes()).sum();
        long writes =
                vms.stream().mapToLong(vm -> Math.round(vm.disks().changes())).sum();
        require(
                workload.vms().or(vms.size()) == vms.size()
                        && workload.memory().or(memory) == memory
                        && (workload.writes().or(writes) == writes
                                || (belowPeak && workload.writes().or(writes) > writes)),
                () -> workload + " has " + vms.size() + " VMs, " + memory + " bytes and " + writes
                        + " B/s in the blueprint");
    }

    /// The commands of a run are displayed, so each must work on a management computer.
    private void checkTargets(Measured run) {
        var check = Shell.newTargetCheck(false);
        run.done().forEach(line -> require(check.apply(line.text()).isEmpty(), () -> "no target: " + line.text()));
    }

    private void checkRuns(DesignResult design, Proof proof) {
        List<RequirementVerdict> simulated = proof.simulatedDesign().requirements();
        for (Evidence evidence : proof.evidence()) {
            evidence.runs().forEach(this::checkTargets);
            List<RequirementVerdict> met = IntStream.range(0, simulated.size())
                    .filter(i -> simulated.get(i).isSimulated())
                    .mapToObj(design.requirements()::get)
                    .filter(verdict -> verdict.need() == evidence.need() && isMet(verdict))
                    .toList();
            met.forEach(verdict -> replayed.merge(verdict.technology().orElseThrow(), 1, Integer::sum));
            for (Measured run : met.isEmpty() ? List.<Measured>of() : evidence.runs()) {
                ExportReplay replay = new ExportReplay(proof.fabric().text(), run);
                met.forEach(verdict -> checkReplay(design.design(), verdict, replay));
            }
        }
        for (int i = 0; i < simulated.size(); i++) {
            RequirementVerdict after = simulated.get(i);
            require(
                    after.state() == design.requirements().get(i).state(),
                    () -> "the runs contradict the calculation: " + after.need() + " " + after.simulated());
        }
    }

    private void checkReplay(InfrastructureDesign design, RequirementVerdict verdict, ExportReplay replay) {
        RecoveryEstimate expected = verdict.expected().orElseThrow();
        Duration longest = WITHOUT_INTERRUPTION.contains(verdict.technology().orElseThrow())
                ? limits.get(ProductLimit.LIVE_MIGRATION_PAUSE)
                : expected.rto();
        require(
                expected.rto().compareTo(verdict.demand().rto().or(expected.rto())) <= 0
                        && expected.rpo().compareTo(verdict.demand().rpo().or(expected.rpo())) <= 0,
                () -> "the estimate misses the target: " + verdict);
        design.vms().stream()
                .filter(vm -> vm.group() == verdict.group())
                .map(DesignVm::name)
                .filter(vm -> replay.outage(vm)
                                .filter(outage -> outage.compareTo(longest) <= 0)
                                .isEmpty()
                        || replay.dataLoss(vm).compareTo(expected.rpo()) > 0)
                .findFirst()
                .ifPresent(vm -> require(
                        false,
                        () -> verdict.need() + " by " + verdict.technology().orElseThrow() + ": " + vm + " is out for "
                                + replay.outage(vm) + " (expected " + longest + ") and loses " + replay.dataLoss(vm)
                                + " (expected " + expected.rpo() + ") "
                                + replay.refusals().stream().limit(1).toList()));
    }

    private void require(boolean holds, Supplier<String> violation) {
        if (!holds) {
            violations.add(context + violation.get());
        }
    }
}
