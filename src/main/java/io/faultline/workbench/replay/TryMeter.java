package io.faultline.workbench.replay;

import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.lab.view.DowntimeLog;
import io.faultline.lab.view.LabView;
import io.faultline.lab.view.UserOutages;
import io.faultline.rehearsal.Witness;
import io.faultline.workbench.model.Beginning;
import io.faultline.workbench.model.HiddenSetup;
import io.faultline.workbench.model.TrySummary;
import io.faultline.workbench.model.TrySummary.Availability;
import io.faultline.workbench.model.TrySummary.Outage;
import io.faultline.workbench.model.Written;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Measures downtime, data loss and moves while a try is replayed.
public final class TryMeter implements Witness {
    private final Map<String, DowntimeLog> clusters = new TreeMap<>();
    private final Map<String, Track> vms = new TreeMap<>();
    private UserOutages outages;
    private FabricState measured;

    /// Where a VM was last online, how often that has changed, and the data that it has lost.
    private static final class Track {
        private @Nullable String host;
        private int moves;
        private long lostMillis;
    }

    public TryMeter(FabricState initial) {
        measured = initial;
        outages = UserOutages.startingWith(initial);
        measure(initial, SimTime.ZERO);
    }

    public static TrySummary summarize(Replay replay, Beginning beginning, Written written) {
        TryMeter meter = new TryMeter(beginning.state());
        Run run = replay.observed(beginning, meter);
        new Walk(run, written, run::replay).toEnd();
        run.advanceTo(written.end());
        return new TrySummary(
                run.now(),
                run.commandsAfter(
                        run.hiddenSetup().map(HiddenSetup::lastCommand).orElse(0)),
                meter.clusters.entrySet().stream()
                        .map(cluster -> availability(cluster.getKey(), cluster.getValue(), new Track(), run.now()))
                        .toList(),
                meter.vms.keySet().stream()
                        .map(vm -> meter.availabilityOf(vm, run.now()))
                        .toList());
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // unchanged parts of the state are shared
    public void saw(Recorded<Event> entry, FabricState state) {
        if (entry.event() instanceof ReplicationEvent.ReplicaFailoverStarted failover) {
            vms.computeIfAbsent(failover.vm().title(), _ -> new Track()).lostMillis += failover.lostMillis();
        }
        if (state.residents() != measured.residents()
                || state.hosts() != measured.hosts()
                || state.clusters() != measured.clusters()) {
            measured = state;
            measure(state, entry.at());
        }
    }

    /// Returns the availability of a VM up to now.
    public Availability availabilityOf(String vm, SimTime now) {
        return availability(vm, outages.of(vm), vms.getOrDefault(vm, new Track()), now);
    }

    public UserOutages outages() {
        return outages;
    }

    private void measure(FabricState state, SimTime now) {
        outages = outages.after(state, now);
        Map<String, List<String>> onlineOn = new HashMap<>();
        for (Vm vm : state.vms()) {
            vms.computeIfAbsent(vm.id().title(), _ -> new Track());
            if (LabView.isOnline(state, vm)) {
                onlineOn.computeIfAbsent(vm.id().title(), _ -> new ArrayList<>())
                        .add(vm.owner().name());
            }
        }
        vms.forEach((title, track) -> {
            List<String> hosts = onlineOn.getOrDefault(title, List.of());
            if (!hosts.isEmpty() && !hosts.contains(track.host)) {
                track.moves += track.host == null ? 0 : 1;
                track.host = hosts.getFirst();
            }
        });
        Set<String> down = new HashSet<>();
        for (Cluster cluster : state.clusters()) {
            clusters.putIfAbsent(cluster.id().name(), DowntimeLog.NONE);
            if (!cluster.up()) {
                down.add(cluster.id().name());
            }
        }
        clusters.replaceAll((name, history) -> history.observe(!down.contains(name), now));
    }

    private static Availability availability(String name, DowntimeLog history, Track track, SimTime end) {
        List<Outage> all = Stream.concat(
                        history.ended().stream().map(period -> new Outage(period.from(), period.to(), false)),
                        Stream.ofNullable(history.since()).map(since -> new Outage(since, end, true)))
                .toList();
        return new Availability(name, all, track.moves, Duration.ofMillis(track.lostMillis));
    }
}
