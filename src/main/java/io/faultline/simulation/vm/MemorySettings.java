package io.faultline.simulation.vm;

import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.fabric.Refusal;
import io.faultline.fabric.command.HardwareCommand.SetMemory;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HardwareEvent.VmMemorySet;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.DynamicMemory;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmState;
import io.faultline.kernel.Turn;
import io.faultline.precondition.VmMemoryPreconditions;
import java.util.List;
import java.util.Optional;

/// Set-VMMemory: while a VM with dynamic memory runs, its minimum may be lowered and its maximum raised; static memory
/// may be resized on newer hosts. All else needs it off.
final class MemorySettings {
    private MemorySettings() {}

    static void set(SetMemory c, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(c.vm());
        if (!Hardware.canConfigure(c.vm(), turn)) {
            return;
        }
        DynamicMemory was = vm.spec().guest().dynamic();
        boolean dynamic = c.dynamic() == null ? was != null : c.dynamic();
        DynamicMemory now = was == null
                ? new DynamicMemory(
                        vm.spec().memory().bytes(), DynamicMemory.USUAL_MINIMUM, DynamicMemory.USUAL_MAXIMUM, 0)
                : was;
        DynamicMemory next = new DynamicMemory(
                c.startup() == null ? now.startup() : c.startup(),
                c.minimum() == null ? Math.min(now.minimum(), now.startup()) : c.minimum(),
                c.maximum() == null ? now.maximum() : c.maximum(),
                now.demand());
        boolean widens = dynamic
                && was != null
                && next.startup() == was.startup()
                && next.minimum() <= was.minimum()
                && next.maximum() >= was.maximum();
        boolean resizes = !dynamic
                && was == null
                && c.startup() != null
                && VmMemoryPreconditions.supportsRuntimeResize(turn.state(), vm);
        if (!resizes && !(widens && vm.state() == VmState.RUNNING) && !Hardware.isOff(vm, turn)) {
            return;
        }
        Optional<Refusal> outOfRange = VmMemoryPreconditions.checkStartup(
                        c.vm().name(), next.startup(), turn.state().host(vm.owner()))
                .or(() -> resizes
                        ? VmMemoryPreconditions.checkRuntimeResize(turn.state(), vm, next.startup())
                        : Optional.empty());
        if (c.startup() != null && outOfRange.isPresent()) {
            refuse(turn, c.vm(), List.of(outOfRange.get()));
        } else if (dynamic && !next.isSound()) {
            refuse(
                    turn,
                    c.vm(),
                    "InvalidParameter",
                    "OutOfRange",
                    "Invalid memory settings for '" + c.vm() + "': MinimumBytes (" + next.minimum()
                            + ") must not exceed StartupBytes (" + next.startup()
                            + "), and StartupBytes must not exceed MaximumBytes (" + next.maximum() + ").");
        } else {
            turn.emit(new VmMemorySet(c.vm(), dynamic, next.startup(), next.minimum(), next.maximum()));
            Ballooning.balance(c.vm(), turn);
        }
    }
}
