package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.InventoryVm;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The disks or partitions that the vDisk or vPartition sheet lists for each VM.
final class RvToolsDisks {

    /// Identifies a VM across sheets. Names are not unique, and people delete the other columns.
    record VmKey(String name, String uuid, String id) {}

    record Disk(
            @Nullable Long capacity,
            @Nullable Long used,
            String datastore,
            @Nullable Boolean raw,
            @Nullable Boolean shared) {}

    private final Map<String, Map<VmKey, SequencedMap<String, Disk>>> byName = new HashMap<>();

    /// @param label unique within the VM, or empty
    void add(VmKey vm, String label, Disk disk) {
        SequencedMap<String, Disk> disks = byName.computeIfAbsent(vm.name(), _ -> new HashMap<>(2))
                .computeIfAbsent(vm, _ -> new LinkedHashMap<>(4));
        disks.putIfAbsent(label.isEmpty() ? "#" + disks.size() : label, disk);
    }

    /// Returns the disks of a VM.
    ///
    /// @param uniqueName whether no other VM has its name
    List<Disk> of(VmKey vm, boolean uniqueName) {
        SequencedMap<String, Disk> disks = find(byName, vm, uniqueName);
        return disks == null ? List.of() : List.copyOf(disks.values());
    }

    /// Returns what another sheet states about a VM, by its name if that is unique and otherwise by its IDs.
    static <T> @Nullable T find(Map<String, Map<VmKey, T>> byName, VmKey vm, boolean uniqueName) {
        Map<VmKey, T> named = byName.getOrDefault(vm.name(), Map.of());
        if (uniqueName && named.size() == 1) {
            return named.values().iterator().next();
        }
        for (VmKey key : List.of(vm, new VmKey(vm.name(), vm.uuid(), ""), new VmKey(vm.name(), "", vm.id()))) {
            if (named.containsKey(key) && !(key.uuid().isEmpty() && key.id().isEmpty())) {
                return named.get(key);
            }
        }
        return null;
    }

    /// Returns whether any disk has a property, or null if that is not known of every disk.
    static @Nullable Boolean any(List<Disk> disks, Function<Disk, @Nullable Boolean> property) {
        if (disks.stream().anyMatch(disk -> Boolean.TRUE.equals(property.apply(disk)))) {
            return true;
        }
        return (disks.isEmpty() || disks.stream().anyMatch(disk -> property.apply(disk) == null)) ? null : false;
    }

    static InventoryVm.Disks totals(List<Disk> disks) {
        if (disks.isEmpty()) {
            return InventoryVm.Disks.UNKNOWN;
        }
        var capacities = new SizeTotal();
        var used = new SizeTotal();
        for (Disk disk : disks) {
            capacities.add(disk.capacity());
            used.add(disk.used());
        }
        return new InventoryVm.Disks(
                capacities.sum(),
                used.sum(),
                capacities.largest(),
                disks.getFirst().datastore());
    }
}
