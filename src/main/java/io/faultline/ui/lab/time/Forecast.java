package io.faultline.ui.lab.time;

import io.faultline.connectivity.Connectivity;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.migration.Migration;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.RoleState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Snapshot;
import io.faultline.quorum.QuorumArithmetic;
import io.faultline.simulation.ExpectedTimers;
import io.faultline.ui.fabric.view.PendingView;
import io.faultline.ui.fabric.view.SegmentView;
import io.faultline.ui.fabric.view.SegmentView.Look;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What pending timers make of the time to come: they are data, so they are drawn, dashed.
final class Forecast {
    final Map<Integer, List<SegmentView>> hosts = new TreeMap<>();
    final Map<Integer, List<SegmentView>> vms = new TreeMap<>();
    final TreeMap<String, PendingView> pending = new TreeMap<>();
    final Map<Integer, Long> answers = new TreeMap<>();
    private final FabricState state;
    private final FailoverMemory memory;
    private long last;

    private Forecast(FabricState state) {
        this.state = state;
        this.memory = new FailoverMemory(state);
    }

    static Forecast of(FabricState state, List<Snapshot.Pending> due) {
        Forecast forecast = new Forecast(state);
        for (Snapshot.Pending one : due) {
            forecast.add(one.dueAt(), (Timer) one.what());
        }
        for (Migration move : state.migrations()) {
            if (!move.isQueued()) {
                forecast.vms.putIfAbsent(
                        move.vm().index(), List.of(SegmentView.expected(null, null, Look.RUN, "on " + move.to())));
            }
        }
        return forecast;
    }

    /// Until when the window should reach to show what is known to come.
    long last() {
        return last;
    }

    private void add(long at, Timer timer) {
        switch (timer) {
            case Timer.HeartbeatsMissed t -> missed(t.node(), at);
            case Timer.ResiliencyEnds t -> givenUp(t.node(), null, at);
            case Timer.RoleResiliencyEnds t -> {
                givenUp(state.vm(t.vm()), at);
                due("wait-" + t.vm(), at, "resiliency period of " + t.vm().title() + " expires");
            }
            case Timer.HostBoots t -> {
                hosts.put(
                        t.host().index(),
                        List.of(expected(null, at, Look.BOOT, null), expected(at, null, Look.UP, null)));
                due("boot-" + t.host(), at, t.host() + " is up");
            }
            case Timer.GuestAnswers t -> {
                vms.put(
                        t.vm().index(),
                        List.of(expected(null, at, Look.BOOT, null), expected(at, null, Look.RUN, "running")));
                answers.put(t.vm().index(), at);
                due("answers-" + at, at, t.vm().title() + " is online");
            }
            case Timer.CriticalErrorEnds t -> {
                if (answers.containsKey(t.vm().index())) {
                    return; // its node is given up before
                }
                vms.put(
                        t.vm().index(),
                        List.of(expected(null, at, Look.PAUSED, null), expected(at, null, Look.OFF, "Off")));
                due("frozen-" + at, at, t.vm().title() + " is turned off");
            }
            case Timer.DiskComes t -> due("disk-" + t.volume(), at, t.volume() + " is online");
            case Timer.DiskSaved t -> {}
            case Timer.CsvTimesOut t -> due("timeout-" + t.volume(), at, "I/O of " + t.node() + " times out");
            case Timer.GuestStops t -> vms.put(t.vm().index(), List.of(expected(at, null, Look.OFF, "Off")));
            case Timer.RoleGoes t -> due("goes-" + t.vm(), at, t.vm().title() + " moves to " + t.to());
            case Timer.PartitionNoticed t -> due("cut", at, "partition detected");
            case Timer.NodeRejoins t -> due("rejoin-" + t.node(), at, t.node() + " tries to rejoin");
            case Timer.QuarantineEnds t -> due("quarantine-" + t.node(), at, "quarantine ends");
            case Timer.HostRestarts t -> due("restart-" + t.host(), at, t.host() + " restarts");
            case Timer.CheckpointGrows t -> {} // comes again and again
            case Timer.CheckpointMerged t -> due("merged-" + t.vm(), at, "checkpoint of " + t.vm().title() + " merged");
            case Timer.DisksCopied t -> due("disks-" + t.vm(), at, "disks of " + t.vm().title() + " copied");
            case Timer.VmWritten t -> due("export-" + t.vm(), at, t.vm().title() + " is exported");
            case Timer.HeartbeatsLost t -> {}
            case Timer.SiteLineHours t -> {}
            case Timer.CrashNoticed t -> due("crash-" + t.vm(), at, t.vm().title() + " crash detected");
            case Timer.SetsReady t -> due("sets-" + t.vm(), at, t.vm().title() + " can start");
            case Timer.FailedRoleRetried t -> {} // an appointment, too far away to look at
            case Timer.FailbackWindowOpens t -> {}
            case Timer.VmNetworkCheck t -> {}
            case Timer.BalancerLooks t -> {}
            case Timer.WitnessRestarts t ->
                due("witness-" + t.cluster(), at, "witness of " + t.cluster() + " restarts");
            case Timer.TicketsExpire t -> due("tickets-" + t.host(), at, t.host() + " renews tickets");
            case Timer.HostGoesDown t -> {}
            case Timer.UpdateInstalls t -> due("installs-" + t.node(), at, t.node() + " restarts");
            case Timer.UpdateRetries t -> due("retries-" + t.node(), at, t.node() + " update retry");
            case Timer.RestartTimesOut t -> {}
            case Timer.CsvMoves t -> {}
            case Timer.VmStateWritten t -> {}
            case Timer.MigrationSetUp t -> {}
            case Timer.PassSent t -> {}
            case Timer.SliceSent t -> {}
            case Timer.WindowEnds t -> {}
            case Timer.RestSent t -> {}
            case Timer.MigrationResumes t -> {}
            case Timer.SessionsTimeOut t -> {}
            case Timer.GuestIsMissed t -> {}
            case Timer.StateSaved t -> {}
            case Timer.StateRead t -> {}
            case Timer.DrivesRetire t -> due("retire-" + t.host(), at, "drives in " + t.host() + " retired");
            case Timer.CacheRebinds t -> due("cache-" + t.host(), at, "cache rebinds");
            case Timer.StorageJobDone t -> due("job-" + t.job(), at, "storage job ends");
            case Timer.PoolMetadataMoves t -> {}
            case Timer.ThinSpaceEnds t -> {} // the pool's page says it
            case Timer.PoolRebalances t -> due("rebalance", at, "drive usage check");
            case Timer.ReplicationCycle t -> {} // comes again and again
            case Timer.ReplicationRetries t -> due("sends-" + t.replication(), at, "replication retry");
            case Timer.RecoveryStepLate t -> {}
            case Timer.TaskDue t -> {}
            case Timer.TaskGoesOn t -> {}
            case Timer.CopyBegins t -> due("copy-" + t.replication(), at, "transfer starts");
            case Timer.ShipmentArrives t -> {
                if (!t.kind().isRoutine()) {
                    due("copied-" + t.replication(), at, "transfer ends");
                }
            }
        }
    }

    private void missed(HostId node, long at) {
        if (!state.isNode(node)) {
            return;
        }
        Cluster cluster = state.clusterOf(node);
        long wait = state.vmsOn(node).stream()
                .filter(vm -> vm.isClustered() && vm.role() == RoleState.ONLINE)
                .mapToLong(vm -> own(cluster, vm))
                .max()
                .orElse(0);
        due("silence-" + node, at, "failure detected");
        if (cluster.up() && keepsQuorum(cluster)) {
            givenUp(node, wait > 0 ? at : null, at + wait);
            if (wait == 0) {
                pending.remove("wait-" + node);
            }
            for (Vm vm : state.vmsOn(node)) {
                long own = own(cluster, vm);
                if (own != wait && startsAgain(vm)) {
                    givenUp(vm, at + own);
                }
            }
        }
    }

    /// Returns whether the members that are still running have the votes to fail anything over.
    private boolean keepsQuorum(Cluster cluster) {
        List<HostId> running = state.members(cluster).stream()
                .filter(node -> state.host(node).isRunning())
                .toList();
        return Connectivity.parts(state, running).stream()
                .anyMatch(part -> cluster.quorum().forced()
                        || QuorumArithmetic.of(state, cluster, part).isQuorate());
    }

    private static long own(Cluster cluster, Vm vm) {
        return SimTime.micros(
                cluster.settings().resiliency(cluster.version(), vm.spec().policy()));
    }

    /// @param isolated when it is called Isolated, if that is still to come
    private void givenUp(HostId node, @Nullable Long isolated, long at) {
        List<SegmentView> parts = new ArrayList<>();
        if (isolated != null) {
            parts.add(expected(isolated, at, Look.ISOLATED, "Isolated"));
        } else {
            parts.add(expected(null, at, Look.ISOLATED, null));
        }
        parts.add(expected(at, null, Look.DOWN, "Down"));
        hosts.put(node.index(), parts);
        due("wait-" + node, at, "resiliency period expires");
        List<Vm> byPriority = state.vmsOn(node).stream()
                .sorted(Comparator.comparingInt(vm -> -vm.spec().policy().priority()))
                .toList();
        for (Vm vm : byPriority) {
            if (startsAgain(vm) && answers.getOrDefault(vm.id().index(), Long.MAX_VALUE) > at) {
                givenUp(vm, at);
            }
        }
    }

    private void givenUp(Vm vm, long failover) {
        if (!memory.reserve(vm)) {
            vms.put(vm.id().index(), List.of(expected(null, failover, Look.AWAY, null)));
            return;
        }
        long at = failover + SimTime.micros(ExpectedTimers.startDelay(state, vm));
        long answered = at + SimTime.micros(vm.spec().guest().boot());
        vms.put(
                vm.id().index(),
                List.of(
                        expected(null, at, Look.AWAY, null),
                        expected(at, answered, Look.BOOT, "boot"),
                        expected(answered, null, Look.RUN, "running")));
        answers.put(vm.id().index(), answered);
        last = Math.max(last, answered);
    }

    private static boolean startsAgain(Vm vm) {
        return vm.isClustered()
                && vm.wanted()
                && vm.spec().policy().priority() > VmSpec.NO_AUTO_START
                && (vm.role() == RoleState.UNMONITORED || vm.role() == RoleState.ONLINE);
    }

    private void due(String key, long at, String text) {
        pending.putIfAbsent(key, new PendingView(at, text));
        last = Math.max(last, at);
    }

    private static SegmentView expected(@Nullable Long from, @Nullable Long to, Look look, @Nullable String label) {
        return SegmentView.expected(from, to, look, label);
    }
}
