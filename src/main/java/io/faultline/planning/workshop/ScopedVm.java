package io.faultline.planning.workshop;

import io.faultline.planning.design.DesignVm;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.ListedVm;
import io.faultline.planning.environment.migration.MigrationPlan;
import io.faultline.planning.environment.migration.VmReadiness;
import io.faultline.planning.environment.migration.VmScope;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A running or powered-off VM of the selected cluster, with its scope, group and guest support.
///
/// @param sized whether it counts as running; otherwise it needs only disk space
/// @param group empty if the workshop has no groups
/// @param readiness empty unless the VM is in scope and must be converted from VMware
public record ScopedVm(ListedVm listed, boolean inScope, boolean sized, String group, Optional<VmReadiness> readiness) {

    /// Returns the VMs ordered by name; none without an environment.
    public static List<ScopedVm> allOf(WorkshopInputs inputs) {
        Map<String, ListedVm> listed = new HashMap<>();
        inputs.vms().forEach(vm -> listed.put(vm.name(), vm));
        Map<String, VmReadiness> readiness = new HashMap<>();
        inputs.environment()
                .flatMap(MigrationPlan::of)
                .ifPresent(plan -> plan.vms().forEach(vm -> readiness.put(vm.name(), vm)));
        Function<ListedVm, String> groups =
                inputs.given().workloads().isEmpty() ? _ -> "" : ListedVm.tiersIn(inputs.given());
        Set<String> sized = inputs.environment().stream()
                .flatMap(environment -> environment.vms().stream())
                .map(DesignVm::name)
                .collect(Collectors.toSet());
        return inputs.environment().stream()
                .flatMap(environment -> VmScope.of(environment).members().stream())
                .map(member -> {
                    ListedVm vm = Objects.requireNonNull(listed.get(member.name()));
                    return new ScopedVm(
                            vm,
                            member.inScope(),
                            sized.contains(vm.name()),
                            groups.apply(vm),
                            Optional.ofNullable(readiness.get(vm.name())));
                })
                .toList();
    }

    /// Returns the scope in one line. VMs that are off and need only disk space are counted separately.
    public static String summarize(Environment environment) {
        Set<String> sized = environment.vms().stream().map(DesignVm::name).collect(Collectors.toSet());
        List<VmScope.Member> inScope = VmScope.of(environment).inScope();
        long included = inScope.stream().filter(vm -> sized.contains(vm.name())).count();
        return (included == sized.size() ? "" : Units.count(included) + " of ") + Plural.grouped(sized.size(), "VM")
                + " in scope"
                + (included == inScope.size() ? "" : ", plus " + Units.count(inScope.size() - included) + " off");
    }

    public String name() {
        return listed.name();
    }

    /// Returns the name, followed by that in the inventory if the import changed it.
    public String label() {
        return name().startsWith(listed.source().name())
                ? name()
                : name() + " (" + listed.source().name() + ")";
    }

    public String scope() {
        return inScope ? (sized ? "In scope" : "Disk space only") : Environment.OmittedVm.OUT_OF_SCOPE;
    }

    /// Returns whether a filter selects the VM. A status must match as a whole, or `Supported` would also select
    /// what is not supported.
    public boolean matches(String filter) {
        return matchesAsRule(filter)
                || Stream.of(
                                scope(),
                                listed.source().status().title(),
                                readiness.map(guest -> guest.support().title()).orElse(""))
                        .anyMatch(filter::equalsIgnoreCase);
    }

    /// Returns whether a [TierRule] with this filter selects the VM. Rules do not read a status.
    public boolean matchesAsRule(String filter) {
        return new TierRule(listed.cluster(), filter, "").matches(listed, group);
    }
}
