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
import io.faultline.lab.view.LabView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What has come to pass since a step opened, kept entry by entry. A guest answers while its VM runs, has
/// booted, has a host, and does not stand still in the blackout of a migration.
final class Chronicle implements Past {
    /// By event and subject; the empty subject stands for any.
    private final Map<String, Map<String, SimTime>> last = new LinkedHashMap<>();

    private final Map<String, Away> away = new LinkedHashMap<>();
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
        away.forEach((vm, times) -> copy.away.put(vm, times.copy()));
        copy.blackouts.putAll(blackouts);
        return copy;
    }

    /// One VM's times of not answering.
    private static final class Away {
        private long since = -1;
        private boolean blackout;
        private long total;
        private long lastLength;

        Away copy() {
            var copy = new Away();
            copy.since = since;
            copy.blackout = blackout;
            copy.total = total;
            copy.lastLength = lastLength;
            return copy;
        }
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
            Away one = away.computeIfAbsent(vm.id().name(), _ -> new Away());
            boolean blackout = inBlackout.contains(vm.id());
            boolean answers = !blackout && Guests.answers(state, vm);
            if (answers && one.since >= 0) {
                long length = now.micros() - one.since;
                one.total += length;
                if (!one.blackout) {
                    one.lastLength = length;
                }
                one.since = -1;
            } else if (!answers && one.since < 0) {
                one.since = now.micros();
                one.blackout = blackout;
            } else if (!answers) {
                one.blackout &= blackout;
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
        Away one = of(vm);
        return (one.total + (one.since < 0 ? 0 : now.micros() - one.since)) / 1e6;
    }

    @Override
    public double rto(String vm) {
        return of(vm).lastLength / 1e6;
    }

    @Override
    public double blackout(String vm) {
        of(vm);
        return blackouts.getOrDefault(vm, 0.0);
    }

    private Away of(String vm) {
        Away one = away.get(vm);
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
