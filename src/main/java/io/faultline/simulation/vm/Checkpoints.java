package io.faultline.simulation.vm;

import static io.faultline.simulation.support.Reaction.on;
import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.StorageAccess;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.command.HardwareCommand.ApplyCheckpoint;
import io.faultline.fabric.command.HardwareCommand.RemoveCheckpoint;
import io.faultline.fabric.command.HardwareCommand.TakeCheckpoint;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HardwareEvent;
import io.faultline.fabric.event.HardwareEvent.VmCheckpointApplied;
import io.faultline.fabric.event.HardwareEvent.VmCheckpointCreated;
import io.faultline.fabric.event.HardwareEvent.VmCheckpointGrew;
import io.faultline.fabric.event.HardwareEvent.VmCheckpointMerged;
import io.faultline.fabric.event.HardwareEvent.VmCheckpointRemoved;
import io.faultline.fabric.event.StorageEvent.VolumeFilled;
import io.faultline.fabric.event.StorageEvent.VolumeFreed;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.event.VmEvent.VmRestored;
import io.faultline.fabric.event.VmEvent.VmResumed;
import io.faultline.fabric.event.VmEvent.VmStarted;
import io.faultline.fabric.event.VmEvent.VmTurnedOff;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Checkpoint;
import io.faultline.fabric.vm.CheckpointType;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmConfiguration;
import io.faultline.fabric.vm.VmDisks;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.fabric.vm.VmState;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Turn;
import io.faultline.precondition.VhdPreconditions;
import io.faultline.precondition.VolumeSpace;
import io.faultline.simulation.storage.StorageResiliency;
import io.faultline.simulation.support.Reaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// A VM can go back to a checkpoint. Until that is removed, what the guest writes anew takes more and more of the
/// volume, which a forgotten one fills in the end (ledger `vm.checkpoints`):
///
/// ```
/// taken ──► grows while the guest writes ── removed ──► merges ──► gone
///   ▲─ applied: off, and back there ─┘
/// ```
public final class Checkpoints {
    public static final List<Reaction> REACTIONS = List.of(
            Reaction.watchMoves((e, turn) -> CheckpointMerges.review(turn)),
            on(VmStarted.class, (e, turn) -> watch(e.vm(), turn)),
            on(VmRestored.class, (e, turn) -> watch(e.vm(), turn)),
            on(VmResumed.class, (e, turn) -> watch(e.vm(), turn)));

    /// The file grows in steps; chosen.
    private static final int STEPS = 20;

    private static final long LEAST_STEP = 1L << 30;

    /// Hyper-V logs event 16050 below this much free space (ledger `replica.failure-events`).
    private static final double LOW_SPACE_BYTES = 2.0 * (1 << 30);

    private Checkpoints() {}

    static void take(TakeCheckpoint c, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(c.vm());
        if (isBusy(vm, turn)) {
            return;
        }
        CheckpointType type =
                CheckpointType.of(vm, turn.state().host(vm.owner()).windows());
        if (type == CheckpointType.DISABLED) {
            refuse(
                    turn,
                    c.vm(),
                    "InvalidState",
                    "CheckpointsDisabled",
                    "Checkpoints are disabled for '" + c.vm() + "'. Run Set-VM -CheckpointType to enable them.");
        } else if (type == CheckpointType.PRODUCTION_ONLY && vm.isRunning() && !vm.heartbeatOk()) {
            refuse(
                    turn,
                    c.vm(),
                    "InvalidState",
                    "GuestNotReady",
                    "Production checkpoints cannot be created for '" + c.vm() + "': its guest is not responding.");
        } else if (vm.isPaused()) {
            refuse(
                    turn,
                    c.vm(),
                    "32775",
                    "Paused",
                    "Checkpoint operation for '" + c.vm()
                            + "' failed: the virtual machine is paused. It must be running, saved or off.");
        } else if (vm.spec().disks().checkpoints().stream()
                .anyMatch(one -> one.name().equalsIgnoreCase(c.name()))) {
            refuse(
                    turn,
                    c.vm(),
                    Refusal.unsupported(
                            "NameTaken",
                            c.vm() + " already has a checkpoint named '" + c.name() + "'. A duplicate name",
                            ""));
        } else {
            boolean withMemory = vm.state() == VmState.SAVED || (vm.isRunning() && type == CheckpointType.STANDARD);
            long memory = withMemory ? vm.spec().memory().bytes() : 0;
            turn.emit(new VmCheckpointCreated(c.vm(), c.name(), memory));
            watch(c.vm(), turn);
        }
    }

    static void setType(HardwareCommand.SetCheckpointType c, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(c.vm());
        if (!Hardware.answers(c.vm(), vm.owner(), turn) || lacksStorage(vm, turn)) {
            return;
        }
        if (turn.state().host(vm.owner()).windows().isAtLeast(WindowsVersion.WS2016)) {
            turn.emit(new HardwareEvent.VmCheckpointTypeSet(c.vm(), c.type()));
        } else {
            refuse(
                    turn,
                    c.vm(),
                    "NamedParameterNotFound",
                    "UnknownProperty",
                    "A parameter cannot be found that matches parameter name 'CheckpointType'. It requires Windows"
                            + " Server 2016 or later.");
        }
    }

    private static boolean isBusy(Vm vm, Turn<FabricState, Event, Timer> turn) {
        if (!Hardware.answers(vm.id(), vm.owner(), turn)) {
            return true;
        }
        boolean moves = turn.state().migrationOf(vm.id()).isPresent()
                || turn.state().maintenance().move(vm.id()).isPresent();
        if (moves || vm.isStalled()) {
            refuse(
                    turn,
                    vm.id(),
                    "0x80071748",
                    moves ? "AlreadyMigrating" : "PausedCritical",
                    "The requested operation can not be completed because a resource has locked status: " + vm.id()
                            + (moves ? " is being migrated." : " is " + vm.state() + "."));
        }
        return moves || vm.isStalled() || lacksStorage(vm, turn) || lacksDisk(vm, turn);
    }

    private static boolean lacksDisk(Vm vm, Turn<FabricState, Event, Timer> turn) {
        Optional<Refusal> refusal = VhdPreconditions.present(vm);
        refusal.ifPresent(error -> refuse(turn, vm.id(), List.of(error)));
        return refusal.isPresent();
    }

    static boolean lacksStorage(Vm vm, Turn<FabricState, Event, Timer> turn) {
        Optional<Refusal> refusal = StorageAccess.checkFiles(turn.state(), vm);
        refusal.ifPresent(error -> refuse(turn, vm.id(), List.of(error)));
        return refusal.isPresent();
    }

    private static Optional<Checkpoint> latest(Vm vm) {
        return vm.spec().disks().checkpoints().stream()
                .filter(one -> !one.merges())
                .reduce((first, last) -> last);
    }

    public static boolean isLatest(FabricState state, Timer.CheckpointGrows timer) {
        return latest(state.vm(timer.vm()))
                .filter(one -> one.at().equals(timer.latest()) && one.bytes() == timer.bytes())
                .isPresent();
    }

    private static long step(VmDisks disks) {
        return Math.max(LEAST_STEP, disks.bytes() / STEPS);
    }

    private static void watch(VmId id, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(id);
        VmDisks disks = vm.spec().disks();
        latest(vm)
                .filter(one -> vm.isRunning() && disks.changes() > 0 && one.bytes() < disks.bytes())
                .ifPresent(one -> turn.after(
                        SimTime.micros(step(disks) / disks.changes()),
                        new Timer.CheckpointGrows(id, vm.starts(), one.at(), one.bytes())));
    }

    public static void grows(Timer.CheckpointGrows timer, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(timer.vm());
        VmDisks disks = vm.spec().disks();
        Checkpoint latest = latest(vm).orElseThrow();
        long next = Math.min(disks.bytes(), latest.bytes() + step(disks));
        boolean fits = true;
        boolean lowSpace = false;
        for (VolumeId id : vm.spec().volumes()) {
            Volume volume = turn.state().volume(id);
            double needed = (next - latest.bytes()) * vm.spec().shareOn(id);
            long free = needed > 0 ? VolumeSpace.free(turn.state(), volume, turn.now()) : Long.MAX_VALUE;
            lowSpace |= free - needed < Math.max(LOW_SPACE_BYTES, next < disks.bytes() ? needed : 0);
            if (free < needed) {
                fits = false;
                if (volume.trouble().full()) {
                    StorageResiliency.outOfSpace(vm.id(), turn);
                } else {
                    turn.emit(new VolumeFilled(id, true));
                }
            }
        }
        if (fits) {
            turn.emit(new VmCheckpointGrew(timer.vm(), latest.name(), next, lowSpace));
        }
        watch(timer.vm(), turn);
    }

    static void apply(ApplyCheckpoint c, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(c.vm());
        if (isBusy(vm, turn) || isMissing(vm, c.name(), turn)) {
            return;
        }
        if (vm.holdsMemory()) {
            turn.emit(new VmTurnedOff(c.vm(), vm.owner(), VmLife.BY_OPERATOR));
        }
        turn.emit(new VmCheckpointApplied(c.vm(), c.name()));
    }

    private static boolean isMissing(Vm vm, String name, Turn<FabricState, Event, Timer> turn) {
        boolean missing = vm.spec().disks().checkpoint(name).isEmpty();
        if (missing) {
            refuse(
                    turn,
                    vm.id(),
                    "InvalidParameter",
                    "CheckpointNotFound",
                    "Hyper-V was unable to find a checkpoint with name \"" + name + "\" for " + vm.id() + ".");
        }
        return missing;
    }

    /// What was written since goes into the file before it, at the speed of the volume's disks.
    static void remove(RemoveCheckpoint c, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(c.vm());
        if (!Hardware.answers(c.vm(), vm.owner(), turn) || isMissing(vm, c.name(), turn) || lacksStorage(vm, turn)) {
            return;
        }
        merge(vm, vm.spec().disks().checkpoint(c.name()).orElseThrow(), turn);
    }

    /// Removes a checkpoint, unless the VM's host cannot write its files.
    public static void mergeIfPossible(Vm vm, Checkpoint checkpoint, Turn<FabricState, Event, Timer> turn) {
        if (turn.state().host(vm.owner()).isRunning()
                && StorageAccess.checkFiles(turn.state(), vm).isEmpty()) {
            merge(vm, checkpoint, turn);
        }
    }

    private static void merge(Vm vm, Checkpoint gone, Turn<FabricState, Event, Timer> turn) {
        long flow = gone.bytes() == 0 ? 0 : CheckpointMerges.start(vm, gone, gone.bytes(), turn);
        turn.emit(new VmCheckpointRemoved(vm.id(), gone.name(), gone.bytes(), flow));
        if (gone.bytes() == 0) {
            turn.after(1, new Timer.CheckpointMerged(vm.id(), gone.at()));
        }
        watch(vm.id(), turn);
    }

    public static Optional<Checkpoint> merging(Vm vm, SimTime of) {
        return vm.spec().disks().checkpoints().stream()
                .filter(one -> one.merges() && one.at().equals(of))
                .findFirst();
    }

    /// A volume that has run full has room again.
    public static void merged(Timer.CheckpointMerged timer, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(timer.vm());
        Checkpoint gone = merging(vm, timer.of()).orElseThrow();
        turn.emit(new VmCheckpointMerged(timer.vm(), gone.name()));
        for (VolumeId id : vm.spec().volumes()) {
            Volume volume = turn.state().volume(id);
            if (volume.trouble().full() && gone.bytes() * vm.spec().shareOn(id) > 0 && !volume.isPooled()) {
                turn.emit(new VolumeFreed(id, volume.trouble().filler() > 0));
            }
        }
    }

    /// With its memory it waits for a start as a saved VM does.
    static FabricState applied(FabricState state, VmCheckpointApplied event, SimTime at) {
        Vm vm = state.vm(event.vm());
        Checkpoint checkpoint = vm.spec().disks().checkpoint(event.checkpoint()).orElseThrow();
        VmConfiguration stored = checkpoint.configuration();
        VmSpec spec = (stored == null ? vm.spec() : stored.applyTo(vm.spec()))
                .withDisks(changed(vm.spec().disks(), checkpoint.name(), one -> one.withBytes(0)));
        return Ballooning.withConfiguration(
                state,
                vm.ended(checkpoint.memory() > 0 ? VmState.SAVED : VmState.OFF, at)
                        .withFeatures(checkpoint.features())
                        .withSpec(spec));
    }

    public static VmDisks with(VmDisks disks, Checkpoint next) {
        List<Checkpoint> all = new ArrayList<>(disks.checkpoints());
        all.add(next);
        return disks.withCheckpoints(all);
    }

    static VmDisks changed(VmDisks disks, String name, UnaryOperator<Checkpoint> change) {
        return disks.withCheckpoints(disks.checkpoints().stream()
                .map(one -> one.name().equals(name) ? change.apply(one) : one)
                .toList());
    }

    public static VmDisks without(VmDisks disks, String name) {
        return disks.withCheckpoints(disks.checkpoints().stream()
                .filter(one -> !one.name().equals(name))
                .toList());
    }
}
