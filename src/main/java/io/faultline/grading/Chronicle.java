package io.faultline.grading;

import io.faultline.fabric.VmId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.migration.Migration;
import io.faultline.fabric.migration.MigrationPhase;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Past;
import io.faultline.lab.view.DowntimeLog;
import io.faultline.lab.view.LabView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// What has come to pass since a step opened, kept entry by entry. A guest answers while its VM runs, has
/// booted, has a host, and does not stand still in the blackout of a migration.
final class Chronicle implements Past {
    /// By event and subject; the empty subject stands for any.
    private final Map<String, Map<String, SimTime>> last = new LinkedHashMap<>();

    private final Map<String, DowntimeLog> away = new LinkedHashMap<>();
    /// The VMs whose present outage is more than a blackout.
    private final Set<String> interrupted = new TreeSet<>();
    private final Map<String, Long> lastInterruption = new TreeMap<>();
    private final Map<String, Double> blackouts = new TreeMap<>();
    private final Map<String, LabView> moments;
    private SimTime now;
    private FabricState lastSeen;

    /// @param moments shared by all steps
    Chronicle(FabricState start, SimTime opened, Map<String, LabView> moments) {
        this.moments = moments;
        this.now = opened;
        this.lastSeen = start;
        look(start);
    }

    /// Returns a copy that continues independently.
    Chronicle copy() {
        var copy = new Chronicle(lastSeen, now, moments);
        last.forEach((event, subjects) -> copy.last.put(event, new LinkedHashMap<>(subjects)));
        copy.away.putAll(away);
        copy.interrupted.addAll(interrupted);
        copy.lastInterruption.putAll(lastInterruption);
        copy.blackouts.putAll(blackouts);
        return copy;
    }

    /// @param after the state when the instant of this entry is over
    void see(Recorded<Event> entry, FabricState after, Moment moment) {
        now = entry.at();
        moment.forEachEvent(this::remember);
        if (entry.event() instanceof MigrationEvent.LiveMigrationCompleted done) {
            blackouts.put(done.vm().name(), done.blackoutMillis() / 1_000.0);
        }
        if (after.residents() != lastSeen.residents()
                || after.hosts() != lastSeen.hosts()
                || after.moves() != lastSeen.moves()) {
            look(after);
        }
        lastSeen = after;
    }

    private void remember(String name, List<String> subjects) {
        Map<String, SimTime> bySubject = last.computeIfAbsent(name, _ -> new LinkedHashMap<>());
        bySubject.put("", now);
        for (String subject : subjects) {
            bySubject.put(subject, now);
        }
    }

    /// Time has passed, and nothing happened.
    void passTo(SimTime time) {
        now = time;
    }

    private void look(FabricState state) {
        List<VmId> inBlackout = inBlackout(state);
        for (Vm vm : state.vms()) {
            String name = vm.id().name();
            boolean blackout = inBlackout.contains(vm.id());
            boolean answers = !blackout && Guests.answers(state, vm);
            DowntimeLog history = away.getOrDefault(name, DowntimeLog.NONE).observe(answers, now);
            away.put(name, history);
            if (!answers && !blackout) {
                interrupted.add(name);
            } else if (answers && interrupted.remove(name)) {
                lastInterruption.put(name, history.ended().getLast().micros());
            }
        }
    }

    private static List<VmId> inBlackout(FabricState state) {
        List<VmId> vms = new ArrayList<>();
        for (Migration migration : state.migrations()) {
            if (migration.phase() == MigrationPhase.BLACKOUT) {
                vms.add(migration.vm());
            }
        }
        return vms;
    }

    @Override
    public boolean happened(String event, String subject) {
        return last.getOrDefault(event, Collections.emptyMap()).containsKey(subject);
    }

    @Override
    public double since(String event, String subject) {
        SimTime seen = last.getOrDefault(event, Collections.emptyMap()).get(subject);
        return seen == null ? Double.POSITIVE_INFINITY : now.microsSince(seen) / 1e6;
    }

    @Override
    public double downtime(String vm) {
        return of(vm).totalMicros(now) / 1e6;
    }

    @Override
    public double rto(String vm) {
        of(vm);
        return lastInterruption.getOrDefault(vm, 0L) / 1e6;
    }

    @Override
    public double blackout(String vm) {
        of(vm);
        return blackouts.getOrDefault(vm, 0.0);
    }

    private DowntimeLog of(String vm) {
        DowntimeLog one = away.get(vm);
        if (one == null) {
            throw new IllegalArgumentException("The VM '" + vm + "' does not exist.");
        }
        return one;
    }

    @Override
    public LabView at(String moment) {
        LabView view = moments.get(moment);
        if (view == null) {
            throw new IllegalArgumentException("The event '" + moment + "' has not happened yet.");
        }
        return view;
    }
}
