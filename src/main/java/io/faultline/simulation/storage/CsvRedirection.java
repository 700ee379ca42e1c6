package io.faultline.simulation.storage;

import static io.faultline.simulation.support.Reaction.on;
import static io.faultline.simulation.support.Reaction.onAny;
import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.CsvAccess;
import io.faultline.connectivity.CsvState;
import io.faultline.connectivity.Link;
import io.faultline.connectivity.RedirectedDemand;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.command.OperatorCommand.RedirectCsv;
import io.faultline.fabric.event.ClusterEvent.ClusterFormed;
import io.faultline.fabric.event.ClusterEvent.ClusterStopped;
import io.faultline.fabric.event.ClusterEvent.CsvCoordinatorMoved;
import io.faultline.fabric.event.ClusterEvent.NetworkCut;
import io.faultline.fabric.event.ClusterEvent.NetworkRepaired;
import io.faultline.fabric.event.ClusterEvent.NodeDown;
import io.faultline.fabric.event.ClusterEvent.NodeIsolated;
import io.faultline.fabric.event.ClusterEvent.NodeQuarantined;
import io.faultline.fabric.event.ClusterEvent.NodeUp;
import io.faultline.fabric.event.ClusterEvent.PartStopped;
import io.faultline.fabric.event.ClusterEvent.QuorumLost;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HostEvent;
import io.faultline.fabric.event.HostEvent.HostCrashed;
import io.faultline.fabric.event.HostEvent.HostHung;
import io.faultline.fabric.event.HostEvent.HostPowerLost;
import io.faultline.fabric.event.MigrationEvent.LiveMigrationCompleted;
import io.faultline.fabric.event.NetworkEvent;
import io.faultline.fabric.event.NetworkEvent.NetworkLost;
import io.faultline.fabric.event.NetworkEvent.PortLost;
import io.faultline.fabric.event.NetworkEvent.SiteLineLost;
import io.faultline.fabric.event.StorageEvent;
import io.faultline.fabric.event.StorageEvent.CsvIoTimedOut;
import io.faultline.fabric.event.StorageEvent.RedirectedAccessSet;
import io.faultline.fabric.event.StorageEvent.StoragePathLost;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.event.VmEvent.VmLifeEvent;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.FileSystem;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Turn;
import io.faultline.simulation.host.SiteLines;
import io.faultline.simulation.support.Reaction;
import java.time.Duration;
import java.util.List;

/// Redirected access is turned on and off, takes its share of the cluster network, and times out when the coordinator
/// does not answer (`03_csv/time-outs when redirected`).
public final class CsvRedirection {
    /// Synchronous I/O; that a guest's I/O is of this kind is simplified (ledger `csv.timeout`).
    static final Duration TIME_OUT = Duration.ofMinutes(2);

    public static final List<Reaction> REACTIONS = List.of(
            on(HostPowerLost.class, (e, turn) -> coordinatorGone(e.host(), turn)),
            on(HostHung.class, (e, turn) -> coordinatorGone(e.host(), turn)),
            on(HostCrashed.class, (e, turn) -> coordinatorGone(e.host(), turn)),
            on(NetworkLost.class, (e, turn) -> turn.state().volumes().forEach(v -> waits(v, turn))),
            on(PortLost.class, (e, turn) -> turn.state().volumes().forEach(v -> waits(v, turn))),
            on(NetworkCut.class, (e, turn) -> turn.state().volumes().forEach(v -> waits(v, turn))),
            on(SiteLineLost.class, (e, turn) -> turn.state().volumes().forEach(v -> waits(v, turn))),
            on(StoragePathLost.class, (e, turn) -> waits(turn.state().volume(e.volume()), turn)),
            on(StorageEvent.class, (e, turn) -> demandChanged(turn)),
            onAny(
                    (e, turn) -> {
                        if (isAnythingRedirected(turn.state())) {
                            demandChanged(turn);
                        }
                    },
                    HostEvent.class,
                    NetworkEvent.class,
                    CsvCoordinatorMoved.class,
                    NetworkCut.class,
                    NetworkRepaired.class,
                    NodeIsolated.class,
                    NodeQuarantined.class,
                    NodeDown.class,
                    NodeUp.class,
                    QuorumLost.class,
                    ClusterStopped.class,
                    ClusterFormed.class,
                    PartStopped.class,
                    VmLifeEvent.class,
                    LiveMigrationCompleted.class));

    private CsvRedirection() {}

    public static void set(RedirectCsv c, Turn<FabricState, Event, Timer> turn) {
        Volume volume = turn.state().volume(c.volume());
        if (!volume.isCsv() || volume.coordinator() == null) {
            CsvCoordination.notOnline(c.volume(), turn);
        } else if (volume.trouble().redirected() == c.on()) {
            refuse(
                    turn,
                    c.volume(),
                    "0x8007139F",
                    "NothingToChange",
                    "Redirected access for " + c.volume() + " is already turned " + (c.on() ? "on" : "off") + ".");
        } else {
            turn.emit(new RedirectedAccessSet(c.volume(), c.on()));
        }
    }

    private static void coordinatorGone(HostId host, Turn<FabricState, Event, Timer> turn) {
        for (Volume volume : turn.state().volumes()) {
            if (volume.isCsv() && host.equals(volume.coordinator())) {
                waits(volume, turn);
            }
        }
    }

    /// Nodes whose I/O needs a coordinator that does not answer them wait for it, and not for ever.
    private static void waits(Volume volume, Turn<FabricState, Event, Timer> turn) {
        HostId coordinator = volume.coordinator();
        if (!volume.isCsv() || coordinator == null) {
            return;
        }
        Cluster cluster = turn.state().clusterOf(coordinator);
        for (HostId node : cluster.nodes()) {
            if (isWaiting(turn.state(), volume, node)) {
                turn.after(
                        TIME_OUT,
                        new Timer.CsvTimesOut(
                                volume.id(),
                                node,
                                coordinator,
                                cluster.cut().count(),
                                turn.state().host(coordinator).life().silences()));
            }
        }
    }

    private static boolean isWaiting(FabricState state, Volume volume, HostId node) {
        boolean direct = volume.fileSystem() == FileSystem.NTFS
                && !volume.trouble().redirected()
                && volume.trouble().hasPath(node);
        CsvState is = CsvAccess.of(state, volume, node).state();
        return !direct
                && state.host(node).isRunning()
                && state.isMember(node)
                && (is == CsvState.PAUSED || is == CsvState.UNAVAILABLE);
    }

    public static boolean isStale(FabricState state, Timer.CsvTimesOut t) {
        Volume volume = state.volume(t.volume());
        return !state.isNode(t.node())
                || !state.isNode(t.coordinator())
                || !t.coordinator().equals(volume.coordinator())
                || state.clusterOf(t.coordinator()).cut().count() != t.cut()
                || state.host(t.coordinator()).life().silences() != t.silence()
                || !isWaiting(state, volume, t.node());
    }

    public static void timesOut(Timer.CsvTimesOut t, Turn<FabricState, Event, Timer> turn) {
        turn.emit(new CsvIoTimedOut(t.volume(), t.node()));
        for (Vm vm : turn.state().vmsOn(t.node())) {
            if (vm.isRunning() && vm.spec().uses(t.volume())) {
                StorageResiliency.stall(vm, turn);
            }
        }
    }

    private static boolean isAnythingRedirected(FabricState state) {
        return state.volumes().stream().anyMatch(RedirectedDemand::mayBeRedirected);
    }

    private static void demandChanged(Turn<FabricState, Event, Timer> turn) {
        if (turn.state().migrations().isEmpty()) {
            return; // nobody shares the wire
        }
        turn.state().places().lines().forEach(line -> turn.capacityChanged(SiteLines.links(line)));
        for (Network network : turn.state().networks()) {
            if (network.usedByCluster() || !network.byCluster().isEmpty()) {
                for (Host host : turn.state().hosts()) {
                    turn.capacityChanged(Link.outOf(host.id(), network.id()), Link.into(host.id(), network.id()));
                }
            }
        }
    }
}
