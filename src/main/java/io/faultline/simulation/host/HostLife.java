package io.faultline.simulation.host;

import static io.faultline.simulation.support.Reaction.on;
import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.Link;
import io.faultline.connectivity.StorageAccess;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.event.ClusterEvent.ClusterStopped;
import io.faultline.fabric.event.ClusterEvent.NodeDown;
import io.faultline.fabric.event.ClusterEvent.NodeDrainFailed;
import io.faultline.fabric.event.ClusterEvent.NodeDrained;
import io.faultline.fabric.event.ClusterEvent.NodeIsolated;
import io.faultline.fabric.event.ClusterEvent.NodeQuarantined;
import io.faultline.fabric.event.ClusterEvent.NodeRestarted;
import io.faultline.fabric.event.ClusterEvent.PartStopped;
import io.faultline.fabric.event.ClusterEvent.QuorumLost;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HostEvent.*;
import io.faultline.fabric.event.LifecycleEvent.ClusterRemoved;
import io.faultline.fabric.event.SanEvent;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.event.VmEvent.VmRestored;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.Host.AfterShutdown;
import io.faultline.fabric.host.HostPower;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.RoleState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmState;
import io.faultline.kernel.Turn;
import io.faultline.precondition.StartCheck;
import io.faultline.simulation.cluster.Isolation;
import io.faultline.simulation.cluster.Partition;
import io.faultline.simulation.cluster.WitnessLife;
import io.faultline.simulation.cluster.WitnessStorage;
import io.faultline.simulation.pool.DriveLife;
import io.faultline.simulation.role.NodeDrain;
import io.faultline.simulation.role.ResourceFailure;
import io.faultline.simulation.storage.StorageFaults;
import io.faultline.simulation.support.Reaction;
import io.faultline.simulation.support.SavedStates;
import io.faultline.simulation.vm.AutomaticActions;
import io.faultline.simulation.vm.VmLife;
import java.time.Duration;
import java.util.List;

/// A physical machine goes down and comes up, by an order or by an accident.
///
/// ```
/// Running ── Stop/Restart/Update ──► ShuttingDown ── drained ──► Off ──► Starting ──► Running
///    ├── power lost ──► NoPower ── repaired ──► Starting
///    ├── hangs ───────► Hung ───── reset ─────► Starting
///    └── blue screen ─► Crashed ── dump ──────► Starting
/// ```
public final class HostLife {
    /// Restart included; chosen, `03_csv/patching a host`.
    static final Duration UPDATE = Duration.ofMinutes(10);

    /// A crashed host writes its memory to disk, then starts by itself; chosen, ledger `times.crash`.
    static final Duration DUMP = Duration.ofMinutes(1);

    public static final List<Reaction> REACTIONS = List.of(
            on(NodeDrained.class, (e, turn) -> downWhenDrained(e.node(), turn)),
            on(NodeDrainFailed.class, (e, turn) -> downWhenDrained(e.node(), turn)),
            on(NodeIsolated.class, (e, turn) -> downWhenDrained(e.node(), turn)),
            on(NodeQuarantined.class, (e, turn) -> downWhenDrained(e.node(), turn)),
            on(NodeDown.class, (e, turn) -> downWhenDrained(e.node(), turn)),
            on(PartStopped.class, (e, turn) -> e.nodes().forEach(node -> downWhenDrained(node, turn))),
            on(ClusterRemoved.class, (e, turn) -> e.nodes().forEach(node -> downWhenDrained(node, turn))),
            on(
                    ClusterStopped.class,
                    (e, turn) -> turn.state().cluster(e.cluster()).nodes().forEach(n -> downWhenDrained(n, turn))),
            on(
                    QuorumLost.class,
                    (e, turn) -> turn.state().cluster(e.cluster()).nodes().forEach(n -> downWhenDrained(n, turn))),
            on(HostStarted.class, (e, turn) -> wakeStandalone(e.host(), turn)));

    private HostLife() {}

    public static void strike(Incident incident, Turn<FabricState, Event, Timer> turn) {
        switch (incident) {
            case Incident.FailHost c -> loses(c.host(), turn);
            case Incident.HangHost c -> hangs(c.host(), turn);
            case Incident.CrashHost c -> crashes(c.host(), turn);
            case Incident.KillService c -> Isolation.serviceFails(c.node(), turn);
            case Incident.RepairHost c -> repair(c.host(), turn);
            case Incident.SpoilUpdates c -> spoil(c.host(), c.times(), turn);
            case Incident.RepairUpdates c -> spoil(c.host(), 0, turn);
            case Incident.FailSiteLine c -> SiteLines.fails(c, turn);
            case Incident.RestoreSiteLine c -> SiteLines.returns(c, turn);
            case Incident.ChangeSiteLine c -> SiteLines.changes(c, turn);
            case Incident.CutNetwork c -> Partition.cut(c, turn);
            case Incident.RepairNetwork c -> Partition.repair(c.cluster(), turn);
            case Incident.FailNetwork c -> Wiring.fails(c, turn);
            case Incident.RestoreNetwork c -> Wiring.returns(c, turn);
            case Incident.FailPort c -> Wiring.fails(c, turn);
            case Incident.RestorePort c -> Wiring.returns(c, turn);
            case Incident.ChangeLine c -> Wiring.line(c, turn);
            case Incident.CutWitness c -> WitnessLife.unreached(c, turn);
            case Incident.FailWitness c -> WitnessLife.fails(c.cluster(), turn);
            case Incident.RepairWitness c -> WitnessLife.returns(c.cluster(), turn);
            case Incident.LoseStoragePath c ->
                StorageFaults.losePath(c.node(), c.volume(), new WitnessStorage(turn), turn);
            case Incident.RepairStoragePath c ->
                StorageFaults.repairPath(c.node(), c.volume(), new WitnessStorage(turn), turn);
            case Incident.LoseVolume c -> StorageFaults.lose(c.volume(), new WitnessStorage(turn), turn);
            case Incident.RepairVolume c -> StorageFaults.giveBack(c.volume(), new WitnessStorage(turn), turn);
            case Incident.FillVolume c -> StorageFaults.fill(c.volume(), turn);
            case Incident.FreeVolume c -> StorageFaults.free(c.volume(), turn);
            case Incident.StrikeDrive c -> DriveLife.strike(c, turn);
            case Incident.MendDrive c -> DriveLife.mend(c, turn);
            case Incident.CrashGuest c -> ResourceFailure.crash(c, turn);
            case Incident.ChangeVmLoad c -> VmLife.changeLoad(c, turn);
        }
    }

    private static void loses(HostId id, Turn<FabricState, Event, Timer> turn) {
        HostPower power = turn.state().host(id).power();
        if (power == HostPower.NO_POWER || power == HostPower.OFF) {
            refuse(turn, id, "HostIsOff", "HostIsOff", "A power loss cannot be injected: " + id + " is " + power + ".");
            return;
        }
        turn.emit(new HostPowerLost(id, running(turn.state(), id)));
    }

    private static void hangs(HostId id, Turn<FabricState, Event, Timer> turn) {
        Host host = turn.state().host(id);
        if (!host.isRunning()) {
            refuse(
                    turn,
                    id,
                    "HostNotRunning",
                    "HostNotRunning",
                    "A hang cannot be injected: " + id + " is " + host.power() + ".");
            return;
        }
        turn.emit(new HostHung(id, running(turn.state(), id)));
    }

    private static void crashes(HostId id, Turn<FabricState, Event, Timer> turn) {
        Host host = turn.state().host(id);
        if (!host.isRunning()) {
            refuse(
                    turn,
                    id,
                    "HostNotRunning",
                    "HostNotRunning",
                    "A crash cannot be injected: " + id + " is " + host.power() + ".");
            return;
        }
        turn.emit(new HostCrashed(id, running(turn.state(), id)));
        turn.after(DUMP, new Timer.HostRestarts(id, turn.state().host(id).life().epoch()));
    }

    public static void restarts(Timer.HostRestarts timer, Turn<FabricState, Event, Timer> turn) {
        boot(timer.host(), turn);
    }

    private static void repair(HostId id, Turn<FabricState, Event, Timer> turn) {
        HostPower power = turn.state().host(id).power();
        if (power != HostPower.NO_POWER && power != HostPower.HUNG && power != HostPower.CRASHED) {
            refuse(
                    turn,
                    id,
                    "NothingToRepair",
                    "NothingToRepair",
                    "There is no fault to repair: " + id + " is " + power + ".");
            return;
        }
        boot(id, turn);
    }

    public static void start(HostId id, Turn<FabricState, Event, Timer> turn) {
        HostPower power = turn.state().host(id).power();
        switch (power) {
            case OFF -> boot(id, turn);
            case NO_POWER ->
                refuse(
                        turn,
                        id,
                        Refusal.of(
                                "NoPower",
                                "NoPower",
                                id + " has no power",
                                "",
                                "To restore power, run Repair-Fault -PowerLoss " + id + "."));
            case RUNNING, STARTING, SHUTTING_DOWN, HUNG, CRASHED ->
                refuse(turn, id, "HostIsOn", "HostIsOn", id + " is " + power + ".");
        }
    }

    private static void boot(HostId id, Turn<FabricState, Event, Timer> turn) {
        Host before = turn.state().host(id);
        turn.emit(new HostStarting(id, running(turn.state(), id)));
        turn.after(
                length(before),
                new Timer.HostBoots(id, turn.state().host(id).life().epoch()));
    }

    private static Duration length(Host before) {
        boolean planned = before.power() == HostPower.OFF;
        return switch (before.life().next()) {
            case UPDATE_AND_RESTART -> planned ? UPDATE : before.bootTime();
            case REINSTALL -> planned ? HostInstall.LENGTH : before.bootTime();
            case STAY_OFF, RESTART -> before.bootTime();
        };
    }

    public static void boots(Timer.HostBoots timer, Turn<FabricState, Event, Timer> turn) {
        Host host = turn.state().host(timer.host());
        host.software()
                .initiator()
                .temporary()
                .forEach(storage -> turn.emit(new SanEvent.IscsiSessionEnded(host.id(), storage)));
        turn.emit(new HostStarted(timer.host()));
        // A replication transfer keeps its path when its VM moves, so one may have waited for this host.
        host.nics()
                .forEach(nic -> turn.capacityChanged(
                        Link.outOf(host.id(), nic.network()), Link.into(host.id(), nic.network())));
        switch (host.life().next()) {
            case UPDATE_AND_RESTART ->
                turn.emit(
                        host.software().failsNext()
                                ? new HostUpdateFailed(timer.host())
                                : new HostUpdated(timer.host()));
            case REINSTALL -> HostInstall.installed(host, turn);
            case STAY_OFF, RESTART -> {}
        }
    }

    private static void spoil(HostId id, int times, Turn<FabricState, Event, Timer> turn) {
        if (turn.state().host(id).software().failures() == times) {
            refuse(
                    turn,
                    id,
                    times == 0 ? "NothingToRepair" : "AlreadyBroken",
                    times == 0 ? "NothingToRepair" : "AlreadyBroken",
                    times == 0
                            ? id + " has no update failure to repair."
                            : "An update failure is already injected on " + id + ".");
            return;
        }
        turn.emit(new HostUpdatesSpoiled(id, times));
    }

    public static void stop(HostId id, Turn<FabricState, Event, Timer> turn) {
        leave(id, AfterShutdown.STAY_OFF, turn);
    }

    public static void restart(HostId id, Turn<FabricState, Event, Timer> turn) {
        leave(id, AfterShutdown.RESTART, turn);
    }

    public static void update(HostId id, Turn<FabricState, Event, Timer> turn) {
        leave(id, AfterShutdown.UPDATE_AND_RESTART, turn);
    }

    /// A node with DrainOnShutdown drains first; what cannot move then goes down with it.
    static void leave(HostId id, AfterShutdown next, Turn<FabricState, Event, Timer> turn) {
        Host host = turn.state().host(id);
        if (host.power() != HostPower.RUNNING) {
            refuse(turn, id, "HostNotRunning", "HostNotRunning", id + " is " + host.power() + ".");
            return;
        }
        turn.emit(new HostShutdownBegan(id, next));
        Node node = host.node();
        boolean drains = node != null
                && node.isMember()
                && turn.state().clusterOf(id).settings().get(ClusterProperty.DRAIN_ON_SHUTDOWN) == 1;
        if (drains) {
            NodeDrain.start(id, null, false, turn);
        } else {
            down(id, turn);
        }
    }

    private static void down(HostId id, Turn<FabricState, Event, Timer> turn) {
        turn.after(1, new Timer.HostGoesDown(id, turn.state().host(id).life().epoch()));
    }

    public static void goesDown(Timer.HostGoesDown timer, Turn<FabricState, Event, Timer> turn) {
        HostId id = timer.host();
        Host host = turn.state().host(id);
        int owned = (int) turn.state().vmsOn(id).stream()
                .filter(vm -> vm.isClustered() && vm.role() != RoleState.OFFLINE)
                .count();
        if (host.node() != null && host.life().next() != AfterShutdown.STAY_OFF) {
            turn.emit(new NodeRestarted(id, owned));
        }
        for (VmId vm : running(turn.state(), id)) {
            if (AutomaticActions.savesWithHost(turn.state().vm(vm))) {
                turn.emit(SavedStates.outcome(turn.state(), vm, id));
            }
        }
        turn.emit(new HostShutDown(id, running(turn.state(), id)));
        if (host.life().next() != AfterShutdown.STAY_OFF) {
            boot(id, turn);
        }
    }

    private static void downWhenDrained(HostId id, Turn<FabricState, Event, Timer> turn) {
        if (turn.state().host(id).power() == HostPower.SHUTTING_DOWN) {
            down(id, turn);
        }
    }

    /// Runs the automatic start action of Hyper-V for each VM, as far as the memory goes.
    private static void wakeStandalone(HostId id, Turn<FabricState, Event, Timer> turn) {
        for (Vm vm : turn.state().vmsOn(id)) {
            if (!AutomaticActions.startsWithHost(turn.state(), vm)
                    || isOutOfReach(turn.state(), vm)
                    || !StartCheck.passes(turn.state(), vm, id)) {
                continue;
            }
            if (vm.state() == VmState.SAVED) {
                turn.emit(new VmRestored(vm.id(), id));
            } else {
                VmLife.run(vm, id, turn);
            }
        }
    }

    private static boolean isOutOfReach(FabricState state, Vm vm) {
        return StorageAccess.isGone(state, vm, vm.owner());
    }

    /// In its memory, frozen ones among them.
    public static List<VmId> running(FabricState state, HostId host) {
        return state.vmsOn(host).stream().filter(Vm::holdsMemory).map(Vm::id).toList();
    }
}
