package io.faultline.simulation;

import io.faultline.fabric.event.AccessEvent;
import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.DirectoryEvent;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.FileEvent;
import io.faultline.fabric.event.HardwareEvent;
import io.faultline.fabric.event.HostEvent;
import io.faultline.fabric.event.HostEvent.*;
import io.faultline.fabric.event.LifecycleEvent;
import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.event.NetworkEvent;
import io.faultline.fabric.event.PoolEvent;
import io.faultline.fabric.event.RecoveryEvent;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.event.ResourceEvent;
import io.faultline.fabric.event.RoleEvent;
import io.faultline.fabric.event.SanEvent;
import io.faultline.fabric.event.StorageEvent;
import io.faultline.fabric.event.TaskEvent;
import io.faultline.fabric.event.UpdatingEvent;
import io.faultline.fabric.event.VmEvent;
import io.faultline.fabric.event.VmEvent.*;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.HostPower;
import io.faultline.fabric.host.Software;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.RoleState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmLoad;
import io.faultline.fabric.vm.VmState;
import io.faultline.kernel.SimTime;
import io.faultline.pool.ThinGrowth;
import io.faultline.processor.GuestProcessor;
import io.faultline.simulation.cluster.ClusterEvolution;
import io.faultline.simulation.cluster.LifecycleEvolution;
import io.faultline.simulation.file.FileEvolution;
import io.faultline.simulation.host.AccessEvolution;
import io.faultline.simulation.host.DirectoryEvolution;
import io.faultline.simulation.host.WiringEvolution;
import io.faultline.simulation.migration.MigrationEvolution;
import io.faultline.simulation.pool.MissedWrites;
import io.faultline.simulation.pool.PoolEvolution;
import io.faultline.simulation.replica.RecoveryEvolution;
import io.faultline.simulation.replica.ReplicationEvolution;
import io.faultline.simulation.resource.ResourceEvolution;
import io.faultline.simulation.resource.SanSetup;
import io.faultline.simulation.role.RoleEvolution;
import io.faultline.simulation.storage.StorageEvolution;
import io.faultline.simulation.task.TaskScheduler;
import io.faultline.simulation.task.UpdatingEvolution;
import io.faultline.simulation.vm.Ballooning;
import io.faultline.simulation.vm.ExportEvolution;
import io.faultline.simulation.vm.HardwareEvolution;
import io.faultline.simulation.vm.Metering;
import io.faultline.simulation.vm.VmLife;

/// What an event changes: the only place where the state becomes another one. It decides nothing.
public final class Evolution {
    private Evolution() {}

    public static FabricState evolve(FabricState state, Event event, SimTime at) {
        if (event instanceof VmLoadChanged e) {
            return state.withLoad(e.vm(), load(e)); // changes nothing that is counted
        }
        FabricState before = event instanceof PoolEvent ? ThinGrowth.at(state, at) : state;
        return Metering.counted(state, ThinGrowth.counted(before, after(before, event, at), at), at);
    }

    private static VmLoad load(VmLoadChanged e) {
        return new VmLoad(e.workingSetBytes(), e.dirtyBytesPerSecond());
    }

    private static FabricState after(FabricState state, Event event, SimTime at) {
        return switch (event) {
            case VmEvent e -> vm(state, e, at);
            case HostEvent e -> host(state, e, at);
            case NetworkEvent e -> WiringEvolution.evolve(state, e, at);
            case StorageEvent e -> StorageEvolution.evolve(state, e, at);
            case PoolEvent e -> PoolEvolution.evolve(state, e, at);
            case ClusterEvent e -> ClusterEvolution.evolve(state, e, at);
            case RoleEvent e -> RoleEvolution.evolve(state, e, at);
            case LifecycleEvent e -> LifecycleEvolution.evolve(state, e, at);
            case UpdatingEvent e -> UpdatingEvolution.evolve(state, e, at);
            case HardwareEvent e -> HardwareEvolution.evolve(state, e, at);
            case FileEvent e -> FileEvolution.evolve(state, e);
            case ResourceEvent e -> ResourceEvolution.evolve(state, e, at);
            case SanEvent e -> SanSetup.evolve(state, e);
            case AccessEvent e -> AccessEvolution.evolve(state, e);
            case DirectoryEvent e -> DirectoryEvolution.evolve(state, e);
            case MigrationEvent.VmExported e -> ExportEvolution.finished(state, e.vm());
            case MigrationEvent.VmImported e -> MissedWrites.copied(ExportEvolution.imported(state, e), e.vm());
            case MigrationEvent e -> MigrationEvolution.evolve(state, e, at);
            case ReplicationEvent e -> ReplicationEvolution.evolve(state, e, at);
            case RecoveryEvent e -> RecoveryEvolution.evolve(state, e, at);
            case TaskEvent e -> TaskScheduler.evolve(state, e, at);
            case Event.CommandRefused e -> state;
        };
    }

    private static FabricState host(FabricState state, HostEvent event, SimTime at) {
        Host host = state.host(event.host());
        return switch (event) {
            case HostPowerLost e ->
                state.withHost(host.withPower(HostPower.NO_POWER, at)
                                .withNext(Host.AfterShutdown.STAY_OFF)
                                .withSoftware(host.software().withInstalling(null)))
                        .withVms(e.vms(), vm -> vm.ended(VmState.OFF, at));
            case HostHung e ->
                state.withHost(host.withPower(HostPower.HUNG, at)).withVms(e.vms(), vm -> vm.withHeartbeat(false));
            case HostCrashed e ->
                state.withHost(host.withPower(HostPower.CRASHED, at).withNext(Host.AfterShutdown.STAY_OFF))
                        .withVms(e.vms(), vm -> vm.ended(VmState.OFF, at));
            case HostShutdownBegan e ->
                state.withHost(host.withPower(HostPower.SHUTTING_DOWN, at).withNext(e.next()));
            case HostShutDown e ->
                state.withHost(host.withPower(HostPower.OFF, at)).withVms(e.vms(), vm -> vm.ended(VmState.OFF, at));
            case HostStarting e ->
                state.withHost(host.withPower(HostPower.STARTING, at))
                        .withVms(e.vms(), vm -> vm.ended(VmState.OFF, at));
            case HostStarted e ->
                DirectoryEvolution.started(state.withHost(host.withPower(HostPower.RUNNING, at)), e.host());
            case HostUpdated e ->
                state.withHost(host.withUpdates(host.updates() + 1).withNext(Host.AfterShutdown.STAY_OFF));
            case HostUpdateFailed e ->
                state.withHost(host.withNext(Host.AfterShutdown.STAY_OFF)
                        .withSoftware(host.software().withFailureSpent()));
            case HostUpdatesSpoiled e ->
                state.withHost(host.withSoftware(host.software().withFailures(e.failures())));
            case HostInstallBegan e ->
                state.withHost(host.withSoftware(host.software().withInstalling(e.version())));
            case HostInstalled e ->
                DirectoryEvolution.installed(
                        state.withHost(host.withUpdates(0)
                                .withNext(Host.AfterShutdown.STAY_OFF)
                                .withSoftware(Software.of(e.version())
                                        .withHyperV(host.software().hyperV()))),
                        e.host());
        };
    }

    /// Its cluster does not see it while its node is isolated.
    private static Vm turnedOff(Vm vm, SimTime at) {
        boolean unseen = vm.role() == RoleState.UNMONITORED && vm.wanted();
        return vm.ended(VmState.OFF, at).withRole(unseen ? RoleState.UNMONITORED : RoleState.OFFLINE);
    }

    private static FabricState vm(FabricState state, VmEvent event, SimTime at) {
        return switch (event) {
            case VmLoadChanged e -> state.withLoad(e.vm(), load(e));
            case VmStarted e ->
                state.withVm(
                        e.vm(),
                        vm -> vm.withSpec(vm.spec()
                                        .withMemory(
                                                vm.spec().memory().withBytes(Ballooning.atStart(state, vm, e.host()))))
                                .on(e.host())
                                .started(at)
                                .withFeatures(GuestProcessor.at(state, vm.spec(), e.host())));
            case VmHeartbeatOk e -> state.withVm(e.vm(), vm -> vm.withHeartbeat(true));
            case VmShutdownBegan e -> state.withVm(e.vm(), vm -> vm.withWanted(false));
            case VmStopped e ->
                state.withVm(e.vm(), vm -> vm.ended(VmState.OFF, at).withRole(RoleState.OFFLINE));
            case VmTurnedOff e ->
                state.withVm(
                        e.vm(),
                        vm -> turnedOff(vm.withWanted(vm.wanted() && !e.reason().equals(VmLife.BY_OPERATOR)), at));
            case VmPaused e -> state.withVm(e.vm(), vm -> vm.paused(VmState.PAUSED, at));
            case VmPausedCritical e -> StorageEvolution.paused(state, e, at);
            case VmResumed e -> StorageEvolution.resumed(state, e, at);
            case VmCriticalErrorSet e -> StorageEvolution.set(state, e);
            case VmSaveBegan e ->
                state.withVm(e.vm(), vm -> vm.withHeartbeat(false).withWanted(false));
            case VmSaved e ->
                state.withVm(
                        e.vm(),
                        vm -> vm.ended(VmState.SAVED, at).withRole(vm.wanted() ? vm.role() : RoleState.OFFLINE));
            case VmRestored e -> state.withVm(e.vm(), vm -> vm.on(e.host()).restored(at));
        };
    }
}
