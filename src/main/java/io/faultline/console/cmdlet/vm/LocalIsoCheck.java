package io.faultline.console.cmdlet.vm;

import io.faultline.console.ShellError;
import io.faultline.console.ShellFailure;
import io.faultline.console.cmdlet.Call;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HardwareEvent;
import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.event.VmEvent;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Recorded;
import io.faultline.precondition.PlacementRules;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Keeps a VM from starting on a host that lacks its ISO file (ledger `migration.iso`). The console checks this
/// instead of the simulation, so that stored attempts with such a start still replay.
@NullMarked
public final class LocalIsoCheck {
    private LocalIsoCheck() {}

    /// Returns the command that starts a VM. If its ISO file is on another host, fails in an incident and in strict
    /// mode, and warns otherwise.
    public static Command start(Call call, VmId id) {
        Vm vm = call.state().vm(id);
        if (vm.spec().hardware().hasLocalImage()
                && !vm.isRunning()
                && !call.variables().options().verbatim()
                && !destination(call.state(), vm).equals(isoHost(call, vm))) {
            ShellFailure failure = call.fails(
                    ShellError.Kind.STATE,
                    "0x80070002",
                    "FileNotFound",
                    "'" + id + "' failed to start. Attachment '"
                            + vm.spec().hardware().iso()
                            + "' could not be found: The system cannot find the file specified (0x80070002).",
                    "");
            if (call.windowsOnly()) {
                throw failure;
            }
            call.refuseOrWarn(failure, "Windows reports this error, but this simulator starts the VM.");
        }
        return new OperatorCommand.StartVm(id);
    }

    private static HostId destination(FabricState state, Vm vm) {
        return !vm.isClustered() || PlacementRules.row(state, vm, vm.owner()).isPossible()
                ? vm.owner()
                : PlacementRules.best(state, vm, Optional.empty()).orElse(vm.owner());
    }

    /// Returns the host that owned the VM when the file was inserted.
    private static HostId isoHost(Call call, Vm vm) {
        HostId host = vm.owner();
        for (Recorded<Event> recorded : call.past().get().reversed()) {
            if (recorded.event() instanceof HardwareEvent.VmDvdSet inserted
                    && inserted.vm().equals(vm.id())) {
                break;
            }
            host = switch (recorded.event()) {
                case ClusterEvent.RoleMoved e when e.vm().equals(vm.id()) -> e.from();
                case MigrationEvent.ColdMigrationCompleted e when e.vm().equals(vm.id()) -> e.from();
                case MigrationEvent.VmImported e when e.vm().equals(vm.id()) -> e.from();
                case VmEvent.VmTurnedOff e when e.vm().equals(vm.id()) -> e.host();
                default -> host;
            };
        }
        return host;
    }
}
