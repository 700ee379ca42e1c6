package io.faultline.simulation.vm;

import io.faultline.fabric.VhdPath;
import io.faultline.fabric.VmId;
import io.faultline.fabric.event.HardwareEvent;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.HardDrive;
import io.faultline.fabric.vm.VhdFile;
import io.faultline.fabric.vm.VhdInventory;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmDisks;
import io.faultline.fabric.vm.VmDrives;
import io.faultline.precondition.FilePreconditions;
import java.util.List;
import java.util.function.UnaryOperator;

/// Applies the events of virtual hard disk files.
public final class VhdEvolution {
    private VhdEvolution() {}

    static FabricState created(FabricState state, HardwareEvent.VhdCreated e) {
        return write(state, VhdFile.empty(new VhdPath(e.volume(), e.path()), e.bytes(), e.fixedSize()));
    }

    /// Puts a file at its path, in the drive of a VM if one refers to it. A missing file removes what is there.
    public static FabricState write(FabricState state, VhdFile file) {
        List<Vm> users = FilePreconditions.diskUsers(state, file.path());
        if (users.isEmpty()) {
            return update(state, vhds -> vhds.without(file.path()).with(file));
        }
        Vm vm = users.getFirst();
        return state.withVm(DefaultWriteRate.follow(
                vm, VmDrives.replace(vm, VmDrives.find(vm, file.path()).orElseThrow(), file)));
    }

    static FabricState placed(FabricState state, HardwareEvent.VhdPlaced e) {
        Vm vm = state.vm(e.vm());
        HardDrive drive = VmDrives.of(vm).getFirst();
        return state.withVm(VmDrives.replace(vm, drive, drive.file().at(new VhdPath(e.volume(), e.path()))));
    }

    static FabricState attached(FabricState state, HardwareEvent.VhdAttached e) {
        VhdFile file = state.maintenance()
                .vhds()
                .find(new VhdPath(e.volume(), e.path()))
                .orElseThrow();
        return update(state, vhds -> vhds.without(file.path()))
                .withVm(e.vm(), vm -> DefaultWriteRate.follow(vm, VmDrives.attach(vm, e.driveSlot(), file)));
    }

    static FabricState detached(FabricState state, HardwareEvent.VhdDetached e) {
        Vm vm = state.vm(e.vm());
        HardDrive drive = VmDrives.find(vm, new VhdPath(e.volume(), e.path())).orElseThrow();
        return update(state, vhds -> vhds.with(drive.file()))
                .withVm(DefaultWriteRate.follow(vm, VmDrives.detach(vm, drive)));
    }

    static FabricState resized(FabricState state, HardwareEvent.VhdResized e) {
        VhdPath path = new VhdPath(e.volume(), e.path());
        VmId id = e.vm();
        if (id == null) {
            return update(
                    state,
                    vhds -> vhds.without(path)
                            .with(vhds.find(path).orElseThrow().resized(e.bytes())));
        }
        Vm vm = state.vm(id);
        HardDrive drive = VmDrives.find(vm, path).orElseThrow();
        FabricState next = state.withVm(DefaultWriteRate.follow(
                vm, VmDrives.replace(vm, drive, drive.file().resized(e.bytes()))));
        return e.bytes() < drive.file().bytes() ? withoutRecoveryPoints(next, id) : next;
    }

    static FabricState resized(FabricState state, HardwareEvent.VmDiskResized e) {
        Vm vm = state.vm(e.vm());
        VmDisks disks = vm.spec().disks();
        FabricState next =
                state.withVm(DefaultWriteRate.follow(vm, vm.withSpec(vm.spec().withDisks(disks.withBytes(e.bytes())))));
        return e.bytes() < disks.own() ? withoutRecoveryPoints(next, e.vm()) : next;
    }

    /// A replica cannot go back to a point from before its primary's disk shrank (`13_replica_depth/points after`).
    private static FabricState withoutRecoveryPoints(FabricState state, VmId primary) {
        return state.replicas()
                .from(primary)
                .filter(r -> r.failover() == null)
                .map(r -> state.withReplicas(state.replicas().with(r.withPoints(List.of()))))
                .orElse(state);
    }

    static FabricState mounted(FabricState state, HardwareEvent.VhdMounted e) {
        VhdPath path = new VhdPath(e.volume(), e.path());
        return update(state, vhds -> vhds.withMount(new VhdInventory.Mount(path, e.host(), e.readOnly())));
    }

    static FabricState dismounted(FabricState state, HardwareEvent.VhdDismounted e) {
        return update(state, vhds -> vhds.withoutMount(new VhdPath(e.volume(), e.path())));
    }

    static FabricState deleted(FabricState state, VhdPath path) {
        return update(state, vhds -> vhds.without(path));
    }

    static FabricState update(FabricState state, UnaryOperator<VhdInventory> change) {
        return state.withMaintenance(
                state.maintenance().with(change.apply(state.maintenance().vhds())));
    }
}
