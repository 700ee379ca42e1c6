package io.faultline.simulation.vm;

import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.copying.GuestMemory;
import io.faultline.copying.WritePattern;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VhdPath;
import io.faultline.fabric.VmId;
import io.faultline.fabric.command.HardwareCommand.NewVm;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HardwareEvent;
import io.faultline.fabric.event.HardwareEvent.VmMade;
import io.faultline.fabric.event.HardwareEvent.VmRemoved;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.DataDisk;
import io.faultline.fabric.vm.DriveSlot;
import io.faultline.fabric.vm.HardDrive;
import io.faultline.fabric.vm.RolePolicy;
import io.faultline.fabric.vm.VhdFile;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmDisks;
import io.faultline.fabric.vm.VmDrives;
import io.faultline.fabric.vm.VmHardware;
import io.faultline.fabric.vm.VmSettings;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Turn;
import io.faultline.precondition.HardwareRules;
import io.faultline.precondition.VhdPreconditions;
import io.faultline.precondition.VmMemoryPreconditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `New-VM`, `Remove-VM`: VMs come and go (ledger `vm.new`).
final class VmInventory {
    /// What the guest of a new VM is like: as one of a blueprint that says nothing.
    private static final double DIRTY_BYTES = 8 << 20;

    private static final int WORKING_PART = 8;
    private static final Duration BOOT = Duration.ofSeconds(45);

    private VmInventory() {}

    static void make(NewVm c, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        if (!Hardware.answers(c.name(), c.host(), turn)) {
            return;
        }
        List<Refusal> refusals = new ArrayList<>();
        if (state.vms().stream().anyMatch(vm -> vm.id().name().equalsIgnoreCase(c.name()))) {
            refusals.add(Refusal.unsupported(
                    "NameTaken", "A VM named '" + c.name() + "' already exists. A duplicate name", ""));
        }
        HardwareRules.role(state, c.host()).ifPresent(refusals::add);
        VmMemoryPreconditions.checkStartup(c.name(), c.memoryBytes(), state.host(c.host()))
                .ifPresent(refusals::add);
        Optional<VhdPath> replaced = c.replacedFile(state.maintenance().vhds());
        FabricState cleared =
                replaced.map(path -> VhdEvolution.deleted(state, path)).orElse(state);
        VhdPreconditions.reachable(state, c.host(), c.volume())
                .or(() -> checkDisk(cleared, c, turn.now()))
                .ifPresent(refusals::add);
        if (!c.switchName().isEmpty()
                && !state.host(c.host()).software().hyperV().has(c.switchName())) {
            refusals.add(HardwareRules.switchNotFound(c.switchName(), c.host()));
        }
        if (!refusals.isEmpty()) {
            refuse(turn, c.name(), refusals);
            return;
        }
        replaced.ifPresent(path -> turn.emit(new HardwareEvent.VhdDeleted(path.volume(), path.file())));
        VmId id = state.nextVm(c.name(), "");
        long allocated = c.devices() == NewVm.Devices.LEGACY ? c.diskBytes() : 0;
        turn.emit(
                new VmMade(id, c.host(), c.volume(), c.memoryBytes(), allocated, c.switchName(), c.generation() == 2));
        if (c.devices() == NewVm.Devices.WINDOWS_DEFAULT && c.generation() == 2) {
            turn.emit(new HardwareEvent.VmDvdSet(id, "", true));
        }
        if (!c.folder().isEmpty()) {
            turn.emit(new HardwareEvent.VmFolderCreated(id, c.volume(), c.folder()));
        }
        VhdPath disk = c.disk();
        if (c.diskBytes() > allocated) {
            VhdPath path = disk == null ? new VhdPath(c.volume(), c.name() + DataDisk.END) : disk;
            turn.emit(new HardwareEvent.VhdCreated(path.volume(), path.file(), c.diskBytes(), false));
            HardDrives.attach(id, path, DriveSlot.boot(c.generation()), turn);
        } else if (disk != null && c.diskBytes() > 0) {
            turn.emit(new HardwareEvent.VhdPlaced(id, disk.volume(), disk.file()));
        } else if (disk != null) {
            HardDrives.attach(id, disk, DriveSlot.boot(c.generation()), turn);
        }
    }

    private static Optional<Refusal> checkDisk(FabricState state, NewVm c, SimTime now) {
        VhdPath disk = c.disk();
        long fileBytes =
                c.devices() == NewVm.Devices.LEGACY ? c.diskBytes() : Math.min(c.diskBytes(), VhdFile.EMPTY_BYTES);
        if (disk == null) {
            VhdPath path = new VhdPath(c.volume(), c.name() + DataDisk.END);
            boolean exists = c.diskBytes() > 0
                    && (c.devices() == NewVm.Devices.LEGACY
                            ? state.maintenance().vhds().find(path).isPresent()
                            : VhdPreconditions.unused(state, path).isPresent());
            return exists
                    ? VhdPreconditions.unused(state, path)
                    : VhdPreconditions.space(state, c.volume(), fileBytes, now);
        }
        return VhdPreconditions.reachable(state, c.host(), disk.volume())
                .or(() -> VhdPreconditions.spread(state, c.volume(), disk.volume()))
                .or(() -> c.diskBytes() > 0
                        ? VhdPreconditions.unused(state, disk)
                        : VhdPreconditions.available(state, disk))
                .or(() -> VhdPreconditions.space(state, disk.volume(), fileBytes, now));
    }

    static FabricState with(FabricState state, VmMade e, SimTime at) {
        VmSettings settings = new VmSettings(1, e.generation2() ? 2 : 1, at, "");
        GuestMemory memory =
                GuestMemory.of(e.memoryBytes(), e.memoryBytes() / WORKING_PART, DIRTY_BYTES, WritePattern.RANDOM);
        VmSpec spec = VmSpec.of(null, e.volume(), memory, VmDisks.of(e.diskBytes()), RolePolicy.USUAL, BOOT);
        return state.plusVm(Vm.off(
                e.vm(),
                spec.withHardware(VmHardware.USUAL.withSwitch(e.switchName()).withSettings(settings)),
                e.host()));
    }

    /// Leaves the files on their volumes. A pass-through disk is no file, and a path cannot hold two files.
    static FabricState without(FabricState state, VmId id) {
        FabricState next = state;
        for (HardDrive drive : VmDrives.of(state.vm(id))) {
            if (VhdPreconditions.detach(next, drive).isEmpty()) {
                next = VhdEvolution.update(next, vhds -> vhds.with(drive.file().asOrphan()));
            }
        }
        return next.withoutVm(id);
    }

    static void remove(VmId id, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        Vm vm = state.vm(id);
        if (!Hardware.answers(id, vm.owner(), turn) || !Hardware.isOff(vm, turn)) {
            return;
        }
        if (vm.isClustered()) {
            refuse(
                    turn,
                    id,
                    Refusal.unsupported(
                            "StillARole",
                            "Deleting '" + id + "' while it is a clustered role",
                            "Run Remove-ClusterGroup first."));
        } else if (state.replicas().of(id).isPresent()) {
            refuse(
                    turn,
                    id,
                    Refusal.unsupported(
                            "Replicated",
                            "Deleting '" + id + "' while its replication is enabled",
                            "Run Remove-VMReplication first."));
        } else if (state.migrationOf(id).isPresent()
                || state.maintenance().move(id).isPresent()
                || state.maintenance().isExporting(id)) {
            refuse(turn, id, "0x80071748", "AlreadyMigrating", id + " is being migrated or exported.");
        } else {
            turn.emit(new VmRemoved(id, vm.owner()));
        }
    }
}
