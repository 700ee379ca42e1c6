package io.faultline.simulation.vm;

import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.StorageAccess;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.event.VmEvent.VmPaused;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Turn;
import io.faultline.precondition.VolumeSpace;
import io.faultline.simulation.storage.StorageResiliency;

/// An administrator freezes a VM and lets it go on. It keeps its memory, its guest does not answer, and it writes
/// nothing; its role stays Online (`09_cmdlets/a paused VM as a role`).
public final class VmPause {
    private VmPause() {}

    public static void suspend(VmId id, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(id);
        if (isBusy(vm, turn)) {
            return;
        }
        if (vm.isRunning()) {
            turn.emit(new VmPaused(id, vm.owner()));
        } else {
            wrongState(vm, "NotRunning", turn);
        }
    }

    /// `Resume-VM` also lets a VM go on that stands still for want of space: it does not start again by itself (ledger
    /// `storage.full`).
    public static void resume(VmId id, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(id);
        Volume volume = VolumeSpace.findFull(turn.state(), vm)
                .or(() -> StorageAccess.findUnavailable(turn.state(), vm, vm.owner()))
                .orElse(turn.state().volume(vm.spec().volume()));
        boolean full = volume.trouble().full();
        if (!vm.isStalled() && !vm.isPaused() || !turn.state().host(vm.owner()).isRunning()) {
            wrongState(vm, "NotPaused", turn);
        } else if (vm.isStalled() && full || !StorageAccess.has(turn.state(), vm, vm.owner())) {
            refuse(
                    turn,
                    id,
                    Refusal.of(
                            "StorageUnavailable",
                            "StorageUnavailable",
                            "'" + id + "' cannot be resumed",
                            volume.id() + (full ? " is full" : " is not accessible from " + vm.owner()),
                            ""));
        } else if (vm.isStalled() || !isBusy(vm, turn)) {
            StorageResiliency.resume(vm, turn);
            if (full) {
                StorageResiliency.outOfSpace(id, turn);
            }
        }
    }

    private static boolean isBusy(Vm vm, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        boolean moves = state.migrationOf(vm.id()).isPresent()
                || state.maintenance().move(vm.id()).isPresent();
        if (!Hardware.answers(vm.id(), vm.owner(), turn)) {
            return true;
        }
        if (moves || vm.isSaving()) {
            refuse(
                    turn,
                    vm.id(),
                    "0x80071748",
                    moves ? "AlreadyMigrating" : "Saving",
                    "The requested operation can not be completed because a resource has locked status: " + vm.id()
                            + (moves ? " is being migrated." : " is being saved."));
        }
        return moves || vm.isSaving();
    }

    private static void wrongState(Vm vm, String reason, Turn<FabricState, Event, Timer> turn) {
        refuse(
                turn,
                vm.id(),
                "InvalidState",
                reason,
                "The operation cannot be performed while the object is in its current state: '" + vm.id() + "' is "
                        + vm.state() + ".");
    }
}
