package io.faultline.planning.result;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.failure.FailureImpact;
import io.faultline.planning.result.failure.FailureImpact.StoppedVm;
import io.faultline.planning.result.failure.SingleFailure.Kind;
import io.faultline.planning.result.failure.WorstImpact;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VmCoverage;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the failures after which VMs stay down. A failure's impact decides; until there is one, the layout does.
record UncoveredFailures(DesignResult assessed) {

    /// The VMs that stay down.
    ///
    /// @param vms their number if they are only a part of these groups; otherwise 0
    record Exposure(List<VmGroup> groups, int vms) {}

    /// Returns a phrase for each failure. Replication copies damage too, so only backup covers that.
    List<String> phrases() {
        InfrastructureDesign design = assessed.design();
        List<String> failures = new ArrayList<>();
        for (Need need : Need.values()) {
            partlyCovered(need).ifPresent(failures::add);
        }
        for (Kind kind : List.of(Kind.HOST, Kind.STORAGE, Kind.WITNESS, Kind.WAN_LINK, Kind.SITE)) {
            exposure(kind).ifPresent(exposure -> failures.add(name(kind) + " failure" + qualifier(exposure)));
        }
        if (!design.groups().stream().allMatch(group -> group.technologies().containsValue(Technology.BACKUP))) {
            failures.add("data corruption");
        }
        return failures;
    }

    /// Returns the impact of a failure on the card or, without cards, in the sweep; empty if nothing is known.
    Optional<FailureImpact> impact(Kind kind) {
        return assessed.impact(kind)
                .or(() -> WorstImpact.of(assessed.failures().stream()
                        .flatMap(result -> result.impact().stream())
                        .filter(run -> run.failure().kind() == kind)
                        .toList()))
                .filter(known -> known.basis() != FailureImpact.Basis.UNAVAILABLE);
    }

    /// Returns who stays down after a failure; empty if nobody does.
    Optional<Exposure> exposure(Kind kind) {
        List<VmGroup> unprotected = unprotected(kind);
        Optional<FailureImpact> impact = impact(kind);
        if (impact.isEmpty()) {
            return unprotected.isEmpty() ? Optional.empty() : Optional.of(new Exposure(unprotected, 0));
        }
        List<StoppedVm> down =
                impact.get().stopped().stream().filter(vm -> !vm.returns()).toList();
        if (down.isEmpty()) {
            return Optional.empty();
        }
        // One host runs only some VMs of a group, but the others would fare no better on theirs.
        Set<String> expected = unprotected.stream().map(VmGroup::name).collect(Collectors.toSet());
        if (kind == Kind.HOST
                && impact.get().stopped().stream().allMatch(vm -> vm.returns() != expected.contains(vm.workload()))) {
            return Optional.of(new Exposure(unprotected, 0));
        }
        InfrastructureDesign design = assessed.design();
        Set<String> workloads = down.stream().map(StoppedVm::workload).collect(Collectors.toSet());
        long members = design.vms().stream()
                .filter(vm ->
                        vm.running() && workloads.contains(design.group(vm).name()))
                .count();
        List<VmGroup> groups = design.groups().stream()
                .filter(group -> workloads.contains(group.name()))
                .toList();
        return Optional.of(new Exposure(groups, down.size() == members ? 0 : down.size()));
    }

    /// Returns the groups for which the layout has no recovery.
    private List<VmGroup> unprotected(Kind kind) {
        InfrastructureDesign design = assessed.design();
        var layout = new DesignDrawbacks(assessed);
        return switch (kind) {
            // A replica at another site also takes over from one failed host.
            case HOST ->
                design.topology().clustered()
                        ? List.of()
                        : without(layout.withoutReplica(), Need.UNPLANNED_HOST_FAILURE);
            case STORAGE -> layout.hasOneArray() ? layout.withoutReplica() : List.of();
            case SITE ->
                !design.topology().stretched() || layout.hasOneArray()
                        ? without(design.groups(), Need.SITE_DISASTER)
                        : List.of();
            case WITNESS, WAN_LINK -> List.of();
        };
    }

    private static List<VmGroup> without(List<VmGroup> groups, Need need) {
        return groups.stream()
                .filter(group -> !group.technologies().containsKey(need))
                .toList();
    }

    /// Names a requirement with the number of VMs that its technology cannot protect, unless an impact counts them.
    private Optional<String> partlyCovered(Need need) {
        Optional<Kind> kind = switch (need) {
            case UNPLANNED_HOST_FAILURE -> Optional.of(Kind.HOST);
            case SITE_DISASTER -> Optional.of(Kind.SITE);
            default -> Optional.empty();
        };
        if (kind.flatMap(this::impact).isPresent()) {
            return Optional.empty();
        }
        List<RequirementVerdict> verdicts = assessed.requirements().stream()
                .filter(verdict -> verdict.need() == need)
                .toList();
        VmCoverage coverage = VmCoverage.of(verdicts, assessed.design().vms().size());
        int unprotected = coverage.vms() - coverage.coveredVms();
        return unprotected == 0
                ? Optional.empty()
                : Optional.of(
                        Phrases.lowerFirst(ScenarioTerms.title(need)) + " (" + Plural.grouped(unprotected, "VM") + ")");
    }

    private String name(Kind kind) {
        var layout = new DesignDrawbacks(assessed);
        return switch (kind) {
            case HOST -> "host";
            case STORAGE -> layout.hasOneArray() ? layout.arrayName() : "storage";
            case WITNESS -> "witness";
            case WAN_LINK -> "WAN link";
            case SITE -> "site";
        };
    }

    private String qualifier(Exposure exposure) {
        List<VmGroup> groups = exposure.groups();
        if (exposure.vms() > 0) {
            return " (" + count(exposure) + ")";
        }
        if (groups.size() == assessed.design().groups().size()) {
            return "";
        }
        boolean named = groups.size() == 1 && !groups.getFirst().name().isEmpty();
        return " (" + (named ? groups.getFirst().name() : Plural.of(groups.size(), "group")) + ")";
    }

    /// Returns the size of a partial exposure. An assumed number of VMs is not shown.
    String count(Exposure exposure) {
        return assessed.design().isVmCountKnown() ? Plural.grouped(exposure.vms(), "VM") : "some VMs";
    }
}
