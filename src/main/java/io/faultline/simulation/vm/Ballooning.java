package io.faultline.simulation.vm;

import static io.faultline.simulation.support.Reaction.on;

import io.faultline.copying.GuestMemory;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HardwareEvent.VmMemoryAssigned;
import io.faultline.fabric.event.HardwareEvent.VmMemorySet;
import io.faultline.fabric.event.MigrationEvent.LiveMigrationCompleted;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.event.VmEvent.VmHeartbeatOk;
import io.faultline.fabric.event.VmEvent.VmLoadChanged;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.DynamicMemory;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmLoad;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.kernel.Turn;
import io.faultline.simulation.support.Reaction;
import java.util.List;

/// Memory that follows what a guest asks for: at once, when its guest is up, when it asks for something else, and when
/// it has come to another host; never while it moves. What the host does not have it does not get.
public final class Ballooning {
    public static final List<Reaction> REACTIONS = List.of(
            on(VmHeartbeatOk.class, (e, turn) -> balance(e.vm(), turn)),
            on(VmLoadChanged.class, (e, turn) -> balance(e.vm(), turn)),
            on(LiveMigrationCompleted.class, (e, turn) -> balance(e.vm(), turn)));

    private Ballooning() {}

    static void balance(VmId id, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(id);
        DynamicMemory dynamic = vm.spec().guest().dynamic();
        if (dynamic == null) {
            return;
        }
        boolean rests = vm.isRunning()
                && vm.heartbeatOk()
                && turn.state().host(vm.owner()).isRunning()
                && turn.state().migrationOf(id).isEmpty();
        if (!rests) {
            return;
        }
        long free = Math.max(0, turn.state().memoryFree(vm.owner()));
        long wanted = dynamic.wanted(turn.state().memory(id).workingSetBytes());
        long next = Math.min(wanted, vm.spec().memory().bytes() + free);
        if (next != vm.spec().memory().bytes()) {
            turn.emit(new VmMemoryAssigned(id, next));
        }
    }

    /// A VM that starts has what it needs for that; one whose last host was lost is started with what was found for it.
    public static long atStart(FabricState state, Vm vm, HostId host) {
        DynamicMemory dynamic = vm.spec().guest().dynamic();
        long had = vm.spec().memory().bytes();
        if (dynamic == null) {
            return had;
        }
        boolean here = vm.owner().equals(host) && vm.holdsMemory();
        long free = state.memoryFree(host) + (here ? had : 0);
        return Math.min(dynamic.startup(), Math.max(had, free));
    }

    static FabricState set(FabricState state, VmMemorySet e) {
        FabricState next = state.withVm(e.vm(), vm -> vm.withSpec(set(vm.spec(), e)));
        if (e.dynamic()) {
            return next;
        }
        GuestMemory memory = state.memory(e.vm());
        return next.withLoad(
                e.vm(), new VmLoad(Math.min(memory.workingSetBytes(), e.startupBytes()), memory.dirtyBytesPerSecond()));
    }

    private static VmSpec set(VmSpec spec, VmMemorySet e) {
        DynamicMemory was = spec.guest().dynamic();
        if (!e.dynamic()) {
            return spec.withGuest(spec.guest().withDynamic(null))
                    .withMemory(spec.memory().withBytes(e.startupBytes()));
        }
        long demand = was == null ? 0 : was.demand();
        return spec.withGuest(spec.guest()
                .withDynamic(new DynamicMemory(e.startupBytes(), e.minimumBytes(), e.maximumBytes(), demand)));
    }

    /// Replaces a VM that may now have less memory than its guest was using.
    static FabricState withConfiguration(FabricState state, Vm vm) {
        VmLoad load = state.residents().loads().get(vm.id().index());
        return state.withVm(vm)
                .withLoad(
                        vm.id(),
                        new VmLoad(
                                Math.min(
                                        load.workingSetBytes(),
                                        vm.spec().memory().bytes()),
                                load.dirtyBytesPerSecond()));
    }
}
