package io.faultline.precondition;

import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VhdMove;
import io.faultline.fabric.VhdPath;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.migration.StorageMove;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.DataDisk;
import io.faultline.fabric.vm.DiskType;
import io.faultline.fabric.vm.DriveSlot;
import io.faultline.fabric.vm.HardDrive;
import io.faultline.fabric.vm.VhdInventory;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmDrives;
import io.faultline.fabric.vm.VmState;
import io.faultline.kernel.SimTime;
import io.faultline.units.Units;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Checks whether a virtual hard disk file can be created, opened, attached, detached or moved.
public final class VhdPreconditions {
    private static final long SMALLEST = 3L << 20;
    private static final long LARGEST = 64L << 40;
    private static final int SECTOR = 512;

    private VhdPreconditions() {}

    /// Returns the VMs that have the file attached. Blueprints and replication can give two VMs the same path.
    public static List<Vm> users(FabricState state, VhdPath path) {
        return state.vms().stream()
                .filter(vm ->
                        vm.spec().uses(path.volume()) && VmDrives.find(vm, path).isPresent())
                .toList();
    }

    /// Checks that a file can be created at the path.
    public static Optional<Refusal> unused(FabricState state, VhdPath path) {
        boolean exists = state.maintenance().vhds().find(path).isPresent()
                || !users(state, path).isEmpty()
                || state.maintenance().moves().stream().anyMatch(move -> isDestination(state, move, path));
        return when(exists, () -> fileExists(path));
    }

    private static boolean isDestination(FabricState state, StorageMove move, VhdPath path) {
        return move.files().isEmpty()
                ? move.to().equals(path.volume())
                        && VmDrives.of(state.vm(move.vm())).stream()
                                .anyMatch(drive -> drive.path().file().equalsIgnoreCase(path.file()))
                : move.files().stream().anyMatch(file -> file.to().isSame(path));
    }

    public static Optional<Refusal> reachable(FabricState state, HostId host, VolumeId volume) {
        return when(
                !StorageMovePreconditions.reaches(state, host, state.volume(volume)),
                () -> new Refusal(
                        "0x80070003",
                        "DestinationUnavailable",
                        "The system cannot find the path specified: " + host + " cannot access " + volume + "."));
    }

    public static Optional<Refusal> size(long bytes) {
        return when(
                bytes < SMALLEST || bytes > LARGEST || bytes % SECTOR != 0,
                () -> new Refusal(
                        "InvalidParameter",
                        "SizeBytes",
                        "The size of a virtual hard disk must be a multiple of 512 bytes from 3 MB to 64 TB."));
    }

    /// Checks that a volume has room for additional bytes.
    public static Optional<Refusal> space(FabricState state, VolumeId volume, long bytes, SimTime now) {
        return when(
                bytes > 0 && VolumeSpace.free(state, state.volume(volume), now) < bytes,
                () -> new Refusal(
                        "0x80070070",
                        "NotEnoughSpace",
                        "There is not enough space on the disk: " + volume + " has less than " + Units.size(bytes)
                                + " free."));
    }

    /// Checks that the file exists and that no VM or host uses it.
    public static Optional<Refusal> available(FabricState state, VhdPath path) {
        if (state.maintenance().vhds().find(path).isPresent()) {
            return mounted(state, path);
        }
        List<Vm> users = users(state, path);
        return Optional.of(
                users.isEmpty()
                        ? notFound(path)
                        : notSupported(
                                "DiskInUse",
                                "'" + path + "' is attached to "
                                        + users.getFirst().id() + ". Attaching a disk twice"));
    }

    /// Returns whether a running host can access the volume.
    public static boolean isOnline(FabricState state, VolumeId volume) {
        return state.hosts().stream()
                .anyMatch(host ->
                        host.isRunning() && reachable(state, host.id(), volume).isEmpty());
    }

    /// Checks that the file can be deleted.
    public static Optional<Refusal> delete(FabricState state, VhdPath path) {
        if (!isOnline(state, path.volume())) {
            return Optional.of(notFound(path));
        }
        if (state.maintenance().vhds().find(path).isPresent()) {
            return mounted(state, path).or(() -> FilePreconditions.ejected(state, path));
        }
        return Optional.of(users(state, path).stream()
                .findFirst()
                .map(vm -> vm.holdsMemory()
                        ? inUse(path, "attached to " + vm.id())
                        : notSupported("DiskInUse", "Deleting '" + path + "' while it is attached to " + vm.id()))
                .orElseGet(() -> notFound(path)));
    }

    public static Optional<Refusal> mounted(FabricState state, VhdPath path) {
        return state.maintenance().vhds().findMount(path).map(VhdPreconditions::inUse);
    }

    /// Checks that no disk of the VM is missing or mounted on a host.
    public static Optional<Refusal> openable(FabricState state, Vm vm) {
        return present(vm).or(() -> state.maintenance().vhds().findMount(vm).map(VhdPreconditions::inUse));
    }

    /// Checks that no disk of the VM was moved away.
    public static Optional<Refusal> present(Vm vm) {
        return VmDrives.findMissing(vm)
                .map(drive -> new Refusal(
                        "0x80070002",
                        "FileNotFound",
                        "'" + vm.id() + "': Attachment '" + drive.path()
                                + "' could not be found: The system cannot find the file specified (0x80070002)."));
    }

    /// Checks that no migration or export is reading the VM's files.
    public static Optional<Refusal> idle(FabricState state, Vm vm) {
        boolean busy = state.migrationOf(vm.id()).isPresent()
                || state.maintenance().move(vm.id()).isPresent()
                || state.maintenance().isExporting(vm.id());
        return when(
                busy, () -> new Refusal("0x80071748", "AlreadyMigrating", vm.id() + " is being migrated or exported."));
    }

    /// Checks that the drive in a slot can be added, removed or replaced now.
    public static Optional<Refusal> change(FabricState state, Vm vm, DriveSlot slot) {
        boolean hotPlug = !slot.ide() && (vm.isRunning() || vm.isPaused());
        return idle(state, vm)
                .or(() -> when(
                        vm.state() != VmState.OFF && !hotPlug,
                        () -> new Refusal(
                                "InvalidState",
                                "NotOff",
                                "The drive at " + slot + " cannot be changed while '" + vm.id() + "' is " + vm.state()
                                        + ". Turn it off first.")))
                .or(() -> withoutCheckpoints(vm))
                .or(() -> ReplicatedDiskPreconditions.change(state, vm, slot));
    }

    /// Online resizing requires a SCSI controller and Windows Server 2012 R2.
    public static Optional<Refusal> resize(FabricState state, Vm vm, VhdPath path) {
        boolean online = !VmDrives.find(vm, path).orElseThrow().slot().ide()
                && state.host(vm.owner()).windows().isAtLeast(WindowsVersion.WS2012R2);
        if (vm.holdsMemory() && !online) {
            return Optional.of(inUse(path, "attached to " + vm.id()));
        }
        return withoutCheckpoints(vm).or(() -> idle(state, vm)).or(() -> present(vm));
    }

    /// Checks that the VM has the slot, and that it is empty.
    public static Optional<Refusal> freeSlot(Vm vm, DriveSlot slot) {
        boolean exists =
                DriveSlot.all(vm.spec().hardware().settings().generation()).contains(slot);
        return when(
                !exists || VmDrives.find(vm, slot).isPresent(),
                () -> new Refusal(
                        "InvalidParameter",
                        "SlotUnavailable",
                        "'" + vm.id() + "' has no available location for a hard disk at " + slot + "."));
    }

    /// Checks that the VM can use a file at the path beside its present disks.
    public static Optional<Refusal> placement(FabricState state, Vm vm, VhdPath path) {
        String name = DataDisk.name(path.file());
        return StorageMovePreconditions.ofDestination(state, vm, state.volume(path.volume())).stream()
                .findFirst()
                .or(() -> spread(state, vm.spec().volume(), path.volume()))
                .or(() -> when(
                        VmDrives.of(vm).stream()
                                .anyMatch(drive ->
                                        DataDisk.name(drive.path().file()).equalsIgnoreCase(name)),
                        () -> notSupported("SameFileName", "A second disk named '" + name + "' in one VM")));
    }

    /// Checks that a VM can have its configuration on one volume and a disk on another.
    public static Optional<Refusal> spread(FabricState state, VolumeId home, VolumeId other) {
        return when(
                !home.equals(other)
                        && (state.volume(home).hasOneOwner()
                                || state.volume(other).hasOneOwner()),
                () -> notSupported(
                        "DiskHasOneOwner",
                        "A VM on several volumes, of which one is a cluster disk but not a Cluster Shared Volume,"));
    }

    /// Checks that the file of a drive can stay behind on its volume.
    public static Optional<Refusal> detach(FabricState state, HardDrive drive) {
        if (drive.file().type() == DiskType.PASS_THROUGH) {
            return Optional.of(notSupported("PassThrough", "Detaching a pass-through disk"));
        }
        return when(state.maintenance().vhds().find(drive.path()).isPresent(), () -> fileExists(drive.path()));
    }

    static Optional<Refusal> moveAll(FabricState state, Vm vm, VolumeId target) {
        for (HardDrive drive : VmDrives.of(vm)) {
            VhdPath to = new VhdPath(target, drive.path().file());
            if (drive.path().volume().equals(target)) {
                continue;
            }
            if (drive.file().isShared()) {
                return Optional.of(shared(drive));
            }
            if (state.maintenance().vhds().find(to).isPresent()) {
                return Optional.of(fileExists(to));
            }
        }
        return openable(state, vm);
    }

    static Optional<Refusal> move(FabricState state, Vm vm, List<VhdMove> moves) {
        Vm moved = vm;
        for (VhdMove move : moves) {
            HardDrive drive = VmDrives.find(vm, move.from()).orElse(null);
            if (drive == null || VmDrives.find(moved, move.from()).isEmpty()) {
                return Optional.of(notFound(move.from()));
            }
            Optional<Refusal> refusal = move(state, VmDrives.detach(moved, drive), drive, move.to());
            if (refusal.isPresent()) {
                return refusal;
            }
            moved = VmDrives.move(moved, List.of(move));
        }
        return withoutCheckpoints(vm).or(() -> openable(state, vm));
    }

    /// @param rest the VM without the drive
    private static Optional<Refusal> move(FabricState state, Vm rest, HardDrive drive, VhdPath to) {
        boolean renamed = !DataDisk.name(to.file())
                .equalsIgnoreCase(DataDisk.name(drive.path().file()));
        boolean usable = StorageMovePreconditions.ofDestination(state, rest, state.volume(to.volume()))
                .isEmpty();
        return when(drive.file().isShared(), () -> shared(drive))
                .or(() -> when(drive.file().type() == DiskType.PASS_THROUGH, () -> notFound(drive.path())))
                .or(() -> unused(state, to))
                .or(() -> usable ? placement(state, rest, to) : Optional.empty()) // the caller reports the volume
                .or(() -> when(
                        renamed && isReplicated(state, rest),
                        () -> notSupported("DisksAreFixed", "Renaming a disk of a replicated VM")));
    }

    static boolean isReplicated(FabricState state, Vm vm) {
        return state.replicas().of(vm.id()).isPresent() || state.replicas().isTestVm(vm.id());
    }

    public static Optional<Refusal> withoutCheckpoints(Vm vm) {
        return when(
                !vm.spec().disks().checkpoints().isEmpty(),
                () -> notSupported("HasCheckpoints", "Changing a single disk of a VM that has checkpoints"));
    }

    public static Refusal notFound(VhdPath path) {
        return new Refusal("0x80070002", "FileNotFound", "The system cannot find the file specified: '" + path + "'.");
    }

    /// Returns the error for a file that is in use.
    ///
    /// @param holder completes "it is …"
    public static Refusal inUse(VhdPath path, String holder) {
        return Refusal.of(
                "0x80070020",
                "FileInUse",
                "The process cannot access the file '" + path + "' because it is being used by another process",
                "it is " + holder,
                "");
    }

    private static Refusal inUse(VhdInventory.Mount mount) {
        return inUse(mount.path(), "mounted on " + mount.host());
    }

    public static Refusal notSupported(String reason, String what) {
        return Refusal.unsupported(reason, what, "");
    }

    private static Refusal fileExists(VhdPath path) {
        return new Refusal("0x80070050", "FileExists", "The file exists: '" + path + "'.");
    }

    static Refusal shared(HardDrive drive) {
        return new Refusal(
                "0x80070032",
                "SharedDisk",
                "Storage migration cannot move the shared virtual hard disk '" + drive.path()
                        + "'. Use Move-VMStorage -VHDs to move the other disks.");
    }

    private static Optional<Refusal> when(boolean condition, Supplier<Refusal> refusal) {
        return condition ? Optional.of(refusal.get()) : Optional.empty();
    }
}
