package io.faultline.planning.assessment.check;

import io.faultline.advisor.Technology;
import io.faultline.advisor.Workload;
import io.faultline.advisor.coverage.VmLimitation;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// The VMs of one group that differ from the rest: those with a limitation, and those whose name suggests a type.
///
/// @param suspected the names by the type that they suggest; empty for a group that has a type
public record GroupVms(List<DesignVm> limited, Map<Workload.Kind, List<String>> suspected) {
    /// Returns one entry for each group of a design.
    public static List<GroupVms> of(InfrastructureDesign design) {
        List<GroupVms> groups = design.groups().stream()
                .map(_ -> new GroupVms(new ArrayList<>(), new EnumMap<>(Workload.Kind.class)))
                .toList();
        for (DesignVm vm : design.vms()) {
            GroupVms group = groups.get(vm.group());
            if (!vm.limitations().isEmpty()) {
                group.limited.add(vm);
            }
            if (design.group(vm).kind() == Workload.Kind.OTHER) {
                vm.settings().traits().suspectedKind().ifPresent(kind -> add(group.suspected, kind, vm));
            }
        }
        groups.forEach(group -> sort(group.suspected));
        return groups;
    }

    /// Returns the names of the VMs that a technology cannot protect. Each VM is listed once.
    public Map<VmLimitation, List<String>> unsupported(Technology technology) {
        Map<VmLimitation, List<String>> names = new EnumMap<>(VmLimitation.class);
        limited.forEach(vm -> vm.limitationFor(technology).ifPresent(limitation -> add(names, limitation, vm)));
        sort(names);
        return names;
    }

    private static <K> void add(Map<K, List<String>> names, K key, DesignVm vm) {
        names.computeIfAbsent(key, _ -> new ArrayList<>()).add(vm.name());
    }

    private static void sort(Map<?, List<String>> names) {
        names.values().forEach(list -> list.sort(String.CASE_INSENSITIVE_ORDER));
    }
}
