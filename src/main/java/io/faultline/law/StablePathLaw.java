package io.faultline.law;

import io.faultline.fabric.VolumeId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HardwareEvent;
import io.faultline.fabric.event.StorageEvent;
import io.faultline.fabric.state.DriveLetters;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.CsvNames;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.kernel.Invariant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Hyper-V stores the full paths of a VM's files, so neither their volume nor its root folder changes by itself.
///
/// The exception is a disk that becomes a CSV under its VMs. Labs build clusters that way, and the console warns of it.
record StablePathLaw() implements Invariant<FabricState, Event> {
    @Override
    public String law() {
        return "The path of a VM changes only when its files are moved.";
    }

    @Override
    public Optional<String> brokenBy(FabricState before, Event event, FabricState after) {
        if (event instanceof StorageEvent.StorageMigrationCompleted
                || (!(event instanceof HardwareEvent.VmCheckpointApplied) && hasSameMounts(before, after))) {
            return Optional.empty();
        }
        Map<Integer, String> oldRoots = new TreeMap<>();
        Map<Integer, String> newRoots = new TreeMap<>();
        for (Vm vm : before.vms()) {
            List<VolumeId> volumes = vm.spec().volumes();
            VmSpec now = after.vm(vm.id()).spec();
            if (!volumes.equals(now.volumes()) || !vm.spec().folders().equals(now.folders())) {
                return Optional.of(vm.id() + " has left its folders on " + volumes + ".");
            }
            for (VolumeId id : volumes) {
                String from = oldRoots.computeIfAbsent(id.index(), _ -> root(before, id));
                String to = newRoots.computeIfAbsent(id.index(), _ -> root(after, id));
                if (!from.equals(to)
                        && (before.volume(id).isCsv() || !after.volume(id).isCsv())) {
                    return Optional.of("The files of " + vm.id() + " were in " + from + " and are now in " + to + ".");
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<String> brokenIn(FabricState state) {
        return Optional.empty();
    }

    @SuppressWarnings("ReferenceEquality") // most events leave the list untouched
    private static boolean hasSameMounts(FabricState before, FabricState after) {
        return before.volumes() == after.volumes()
                || (before.volumes().size() == after.volumes().size()
                        && before.volumes().stream().allMatch(old -> {
                            Volume next = after.volume(old.id());
                            return old.isCsv() == next.isCsv() && old.resource().equals(next.resource());
                        }));
    }

    private static String root(FabricState state, VolumeId id) {
        Volume volume = state.volume(id);
        return volume.isCsv()
                ? CsvNames.mountPoint(state.volumes(), volume)
                : DriveLetters.find(state, volume).orElse(id.name()) + ":";
    }
}
