package io.faultline.planning.workshop;

import io.faultline.planning.environment.ListedVm;
import io.faultline.planning.inventory.InventoryVm;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/// Finds the VMs of one inventory in another, by ID or else by name.
final class VmMatching {

    record Match(ListedVm before, ListedVm after) {}

    private final List<Match> matches = new ArrayList<>();
    private final Set<ListedVm> removed;
    private final Set<ListedVm> added;

    VmMatching(List<ListedVm> before, List<ListedVm> after) {
        removed = new LinkedHashSet<>(before);
        added = new LinkedHashSet<>(after);
        // Clones can share an ID, and clusters a VM name, so the more specific keys come first.
        matchBy(vm -> List.of(vm.source().id(), vm.source().name(), vm.cluster()));
        matchBy(vm -> List.of(vm.source().id(), vm.source().name()));
        matchBy(vm -> List.of(vm.source().id(), vm.cluster()));
        matchBy(vm -> List.of(vm.source().id()));
        matchBy(vm -> List.of(vm.source().name(), vm.cluster(), vm.host()));
        matchBy(vm -> List.of(vm.source().name(), vm.cluster()));
        matchBy(vm -> List.of(vm.source().name()));
        matchBy(vm -> List.of(vm.name()));
    }

    /// Matches the remaining VMs whose key is complete, and unique in both inventories.
    private void matchBy(Function<ListedVm, List<String>> key) {
        Map<String, List<ListedVm>> candidates = group(added, key);
        group(removed, key).forEach((value, before) -> {
            List<ListedVm> after = candidates.getOrDefault(value, List.of());
            if (before.size() == 1 && after.size() == 1) {
                matches.add(new Match(before.getFirst(), after.getFirst()));
                removed.remove(before.getFirst());
                added.remove(after.getFirst());
            }
        });
    }

    /// A replica has the ID and the name of its primary VM, but never matches it.
    private static Map<String, List<ListedVm>> group(Set<ListedVm> vms, Function<ListedVm, List<String>> key) {
        Map<String, List<ListedVm>> groups = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (ListedVm vm : vms) {
            List<String> parts = key.apply(vm);
            if (!parts.contains("")) {
                InventoryVm.Status status = vm.source().status();
                boolean copy = status == InventoryVm.Status.REPLICA || status == InventoryVm.Status.PLACEHOLDER;
                groups.computeIfAbsent(copy + String.join("\n", parts), _ -> new ArrayList<>())
                        .add(vm);
            }
        }
        return groups;
    }

    List<Match> matches() {
        return matches;
    }

    Set<ListedVm> removed() {
        return removed;
    }

    Set<ListedVm> added() {
        return added;
    }
}
