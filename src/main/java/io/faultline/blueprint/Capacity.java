package io.faultline.blueprint;

import io.faultline.fabric.HostId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.source.YamlNode;
import io.faultline.units.Units;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What a fabric cannot hold from the beginning: told at the VM that is one too many.
final class Capacity {
    private final Draft draft;
    /// Bytes that the VMs checked so far take.
    private final Map<HostId, Long> memoryByHost = new LinkedHashMap<>();

    private final Map<VolumeId, Long> disksByVolume = new LinkedHashMap<>();

    Capacity(Draft draft) {
        this.draft = draft;
    }

    /// @param vm the last of the draft
    void check(Fields fields, Vm vm) {
        YamlNode place = fields.own().required("on");
        Host host = draft.hosts.get(vm.owner().index());
        long needed = vm.spec().memory().bytes();
        if (vm.holdsMemory()) {
            memoryByHost.merge(host.id(), needed, Long::sum);
        }
        if (needed > host.memoryBytes()) {
            fields.find("memory")
                    .orElse(place)
                    .report(
                            "The VM '" + vm.id() + "' requires " + Units.size(needed) + " of memory, but its host "
                                    + host.id() + " has " + Units.size(host.memoryBytes()) + ".",
                            "Reduce the VM's memory, or add memory to the host.");
        } else if (vm.holdsMemory()) {
            memory(place, host, needed);
        }
        vm.spec().volumes().forEach(id -> disks(place, vm, draft.volumes.get(id.index())));
        List<HostId> possible = vm.spec().policy().possibleOwners();
        if (!possible.isEmpty() && !possible.contains(vm.owner())) {
            place.report(
                    "The VM '" + vm.id() + "' is on " + vm.owner() + ", which is not one of its possibleOwners.",
                    "Place it on a possible owner, such as " + possible.getFirst() + ".");
        }
    }

    private void memory(YamlNode place, Host host, long needed) {
        long all = memoryByHost.getOrDefault(host.id(), 0L);
        if (all > host.memoryBytes() && all - needed <= host.memoryBytes()) {
            place.report(
                    "With this VM, the running VMs on '" + host.id() + "' require " + Units.size(all)
                            + " of memory, but the host has " + available(host.memoryBytes(), all) + ".",
                    "Move this VM to another host, or give it 'state: off'.");
        }
    }

    private void disks(YamlNode place, Vm vm, Volume volume) {
        long bytes = vm.spec().diskBytesOn(volume.id());
        long all = disksByVolume.merge(volume.id(), bytes, Long::sum);
        if (all > volume.sizeBytes() && all - bytes <= volume.sizeBytes()) {
            place.report(
                    "With " + vm.id() + ", the disks on '" + volume.id() + "' require " + Units.size(all)
                            + ", but the volume has " + available(volume.sizeBytes(), all) + ".",
                    "Use smaller disks or a larger volume.");
        }
    }

    /// Formats a capacity, or the shortfall if rounding makes the capacity look sufficient.
    private static String available(long bytes, long requiredBytes) {
        String size = Units.size(bytes);
        return size.equals(Units.size(requiredBytes)) ? Units.size(requiredBytes - bytes) + " less than that" : size;
    }
}
