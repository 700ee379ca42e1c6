package io.faultline.rehearsal.health;

import io.faultline.fabric.VhdPath;
import io.faultline.fabric.VmId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.FileEvent;
import io.faultline.fabric.event.HardwareEvent;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmDrives;
import io.faultline.precondition.FilePreconditions;
import io.faultline.precondition.VhdPreconditions;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Follows the virtual hard disks that VMs had at the start. A state alone cannot tell such a disk from an empty one
/// with the same path.
final class DiskHistory {
    private final Set<String> createdFiles = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, VmId> detached = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> missing = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<VmId> destroyed = new HashSet<>();
    private final Set<VmId> reverted = new HashSet<>();
    private final Map<VmId, VmId> predecessors = new LinkedHashMap<>();

    /// Returns a history that can continue on a fork.
    DiskHistory copy() {
        var copy = new DiskHistory();
        copy.createdFiles.addAll(createdFiles);
        copy.detached.putAll(detached);
        copy.missing.addAll(missing);
        copy.destroyed.addAll(destroyed);
        copy.reverted.addAll(reverted);
        copy.predecessors.putAll(predecessors);
        return copy;
    }

    /// Records an event, given the state after it.
    void accept(Event event, FabricState state) {
        switch (event) {
            case HardwareEvent.VhdCreated created -> {
                String path = path(created.volume(), created.path());
                destroy(path);
                missing.remove(path);
                createdFiles.add(path);
            }
            case FileEvent.FileCopied copied -> {
                VhdPath to = new VhdPath(copied.toVolume(), copied.toPath());
                overwrite(to, state);
                createdFiles.add(to.toString());
            }
            case FileEvent.FileMoved moved ->
                move(new VhdPath(moved.volume(), moved.path()), new VhdPath(moved.toVolume(), moved.toPath()), state);
            case HardwareEvent.VhdDeleted deleted -> destroy(path(deleted.volume(), deleted.path()));
            case HardwareEvent.VhdDetached removed -> detach(path(removed.volume(), removed.path()), removed.vm());
            case HardwareEvent.VmRemoved removed ->
                VmDrives.of(state.vm(removed.vm()))
                        .forEach(drive -> detach(drive.path().toString(), removed.vm()));
            case HardwareEvent.VhdAttached added -> attach(path(added.volume(), added.path()), added.vm(), state);
            case HardwareEvent.VmMade made
            when made.diskBytes() > 0 ->
                VmDrives.of(state.vm(made.vm()))
                        .forEach(drive -> destroy(drive.path().toString()));
            case HardwareEvent.VmCheckpointApplied applied -> reverted.add(applied.vm());
            default -> {}
        }
    }

    /// A disk that is moved away counts as detached until a drive of its VM refers to it again.
    private void move(VhdPath from, VhdPath to, FabricState state) {
        overwrite(to, state);
        VmId owner = detached.remove(from.toString());
        for (Vm vm : VhdPreconditions.users(state, from)) {
            if (VmDrives.find(vm, from)
                    .filter(drive -> drive.file().isMissing())
                    .isPresent()) {
                owner = vm.id();
                missing.add(from.toString());
            }
        }
        if (createdFiles.remove(from.toString())) {
            createdFiles.add(to.toString());
        } else if (owner != null) {
            detached.put(to.toString(), owner);
            FilePreconditions.diskUsers(state, to).forEach(vm -> attach(to.toString(), vm.id(), state));
        }
    }

    private void overwrite(VhdPath path, FabricState state) {
        destroy(path.toString());
        boolean wasMissing = missing.remove(path.toString());
        if (!createdFiles.remove(path.toString()) && !wasMissing) {
            FilePreconditions.diskUsers(state, path).forEach(vm -> destroyed.add(vm.id()));
        }
    }

    private void detach(String path, VmId vm) {
        if (!missing.remove(path) && !createdFiles.contains(path)) {
            detached.putIfAbsent(path, vm);
        }
    }

    private void attach(String path, VmId vm, FabricState state) {
        VmId former = detached.get(path);
        if (vm.equals(former)) {
            detached.remove(path);
        } else if (former != null
                && former.title().equalsIgnoreCase(vm.title())
                && state.vms().stream().noneMatch(other -> other.id().equals(former))) {
            detached.remove(path);
            detached.replaceAll((_, owner) -> owner.equals(former) ? vm : owner);
            predecessors.put(vm, former);
            if (destroyed.contains(former)) {
                destroyed.add(vm);
            }
        }
    }

    private void destroy(String path) {
        VmId owner = detached.remove(path);
        if (owner != null) {
            destroyed.add(owner);
        }
    }

    private static String path(VolumeId volume, String file) {
        return new VhdPath(volume, file).toString();
    }

    boolean hasLostDisk(VmId vm) {
        return destroyed.contains(vm);
    }

    boolean hasDetachedDisk(VmId vm) {
        return detached.containsValue(vm);
    }

    boolean wasReverted(VmId vm) {
        return reverted.contains(vm);
    }

    /// Returns, for each VM that was created again on its old disk, the VM that it replaces.
    Map<VmId, VmId> predecessors() {
        return predecessors;
    }
}
