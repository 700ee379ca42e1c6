package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.InventoryVm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    private final Map<VmKey, SequencedMap<String, Disk>> listed = new LinkedHashMap<>();

    /// @param label unique within the VM, or empty
    void add(VmKey vm, String label, Disk disk) {
        SequencedMap<String, Disk> disks = listed.computeIfAbsent(vm, _ -> new LinkedHashMap<>(4));
        disks.putIfAbsent(label.isEmpty() ? "#" + disks.size() : label, disk);
    }

    /// Returns the disks of each VM.
    ///
    /// @param unmatched receives each name under which disks are listed that belong to none of the VMs
    Map<VmKey, List<Disk>> byVm(List<VmKey> vms, Consumer<String> unmatched) {
        Map<VmKey, List<Disk>> disks = new HashMap<>();
        join(vms, listed, unmatched)
                .forEach((vm, parts) -> disks.put(
                        vm,
                        parts.stream().flatMap(part -> part.values().stream()).toList()));
        return disks;
    }

    /// Assigns the entries of another sheet to the VMs: by their IDs, and otherwise by a name that is unique in both.
    /// Anonymized and edited exports give a VM different names on different sheets.
    static <T> Map<VmKey, List<T>> join(List<VmKey> vms, Map<VmKey, T> entries, Consumer<String> unmatched) {
        Map<String, List<VmKey>> byUuid = vms.stream().distinct().collect(Collectors.groupingBy(VmKey::uuid));
        Map<String, List<VmKey>> byId = vms.stream().distinct().collect(Collectors.groupingBy(VmKey::id));
        Map<String, List<VmKey>> byName = vms.stream().collect(Collectors.groupingBy(VmKey::name));
        byUuid.remove("");
        byId.remove("");
        Map<VmKey, List<VmKey>> owned = new LinkedHashMap<>();
        List<VmKey> rest = new ArrayList<>();
        for (VmKey entry : entries.keySet()) {
            List<VmKey> candidates = Stream.concat(
                            byUuid.getOrDefault(entry.uuid(), List.of()).stream(),
                            byId.getOrDefault(entry.id(), List.of()).stream()
                                    .filter(vm ->
                                            vm.uuid().isEmpty() || entry.uuid().isEmpty()))
                    .distinct()
                    .toList();
            // Clones can share a UUID, and VMs of different vCenter Servers an ID.
            candidates = preferring(candidates, vm -> vm.id().equals(entry.id()));
            candidates = preferring(candidates, vm -> vm.name().equals(entry.name()));
            (candidates.size() == 1 ? owned.computeIfAbsent(candidates.getFirst(), _ -> new ArrayList<>()) : rest)
                    .add(entry);
        }
        rest.stream().collect(Collectors.groupingBy(VmKey::name)).forEach((name, namesakes) -> {
            List<VmKey> named = byName.getOrDefault(name, List.of());
            if (named.size() == 1 && namesakes.size() == 1) {
                owned.putIfAbsent(named.getFirst(), namesakes);
            }
        });
        Map<VmKey, T> left = new LinkedHashMap<>(entries);
        Map<VmKey, List<T>> joined = new HashMap<>();
        owned.forEach((vm, own) -> joined.put(
                vm,
                preferring(own, entry -> entry.name().equals(vm.name())).stream()
                        .map(entry -> Objects.requireNonNull(left.remove(entry)))
                        .toList()));
        left.keySet().forEach(entry -> unmatched.accept(entry.name()));
        return joined;
    }

    private static List<VmKey> preferring(List<VmKey> keys, Predicate<VmKey> preferred) {
        return keys.stream().anyMatch(preferred)
                ? keys.stream().filter(preferred).toList()
                : keys;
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
        Map<String, Long> byVolume = new HashMap<>();
        for (Disk disk : disks) {
            if (disks.size() > 1 && disk.capacity() != null && !disk.datastore().isEmpty()) {
                byVolume.merge(disk.datastore(), disk.capacity(), Long::sum);
            }
            capacities.add(disk.capacity());
            used.add(disk.used());
        }
        return new InventoryVm.Disks(
                capacities.sum(),
                used.sum(),
                capacities.largest(),
                disks.getFirst().datastore(),
                byVolume);
    }
}
