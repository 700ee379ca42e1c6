package io.faultline.ui.lab.replica;

import io.faultline.fabric.VmId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.ReplicationEvent.FailoverPreparationStarted;
import io.faultline.fabric.event.ReplicationEvent.InitialReplicationCompleted;
import io.faultline.fabric.event.ReplicationEvent.ReplicaFailoverCancelled;
import io.faultline.fabric.event.ReplicationEvent.ReplicaFailoverStarted;
import io.faultline.fabric.event.ReplicationEvent.ReplicatedVmEvent;
import io.faultline.fabric.event.ReplicationEvent.ReplicationReversed;
import io.faultline.fabric.event.ReplicationEvent.TestFailoverEnded;
import io.faultline.fabric.event.ReplicationEvent.TestFailoverStarted;
import io.faultline.fabric.event.VmEvent;
import io.faultline.fabric.replica.Replicas;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.lab.view.UserOutages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The last failover of each VM, written event by event.
final class Tales {
    private final Map<Integer, Tale> last = new TreeMap<>();
    private UserOutages outages = UserOutages.NONE;
    private long heard;

    /// Of a relationship, by its number.
    Optional<Tale> of(int replication) {
        return Optional.ofNullable(last.get(replication));
    }

    void hear(List<Recorded<Event>> events, Replicas replicas, UserOutages measured) {
        outages = measured;
        for (Recorded<Event> recorded : events) {
            if (recorded.seq() > heard) {
                heard = recorded.seq();
                hear(recorded.at().micros(), recorded.event(), replicas);
            }
        }
    }

    private void hear(long at, Event event, Replicas replicas) {
        switch (event) {
            case VmEvent.VmStarted e -> started(at, e.vm());
            case VmEvent.VmHeartbeatOk e -> answered(at, e.vm());
            case ReplicatedVmEvent e -> failover(at, e, replicas);
            default -> {}
        }
    }

    private void started(long at, VmId vm) {
        for (Tale tale : last.values()) {
            if (tale.to.equals(vm) && tale.decided != null && tale.started == null) {
                tale.started = at;
            }
        }
    }

    private void answered(long at, VmId vm) {
        for (Tale tale : last.values()) {
            if (tale.to.equals(vm) && tale.started != null && tale.answered == null) {
                tale.answered = at;
                tale.over = tale.kind == Tale.Kind.PLANNED && tale.reversed;
            }
        }
    }

    private void failover(long at, ReplicatedVmEvent event, Replicas replicas) {
        int id = event.replication();
        Tale tale = last.get(id);
        switch (event) {
            case FailoverPreparationStarted e -> last.put(id, begin(at, Tale.Kind.PLANNED, e.vm(), other(replicas, e)));
            case ReplicaFailoverStarted e -> {
                Tale now = tale != null && e.planned() && tale.isOpen()
                        ? tale
                        : begin(at, e.planned() ? Tale.Kind.PLANNED : Tale.Kind.UNPLANNED, e.vm(), e.replica());
                now.decided = at;
                now.lostMicros = e.lostMillis() * 1_000;
                now.lostBytes = e.lostBytes();
                last.put(id, now);
            }
            case TestFailoverStarted e -> {
                Tale test = begin(at, Tale.Kind.TEST, e.vm(), e.test());
                test.decided = at;
                last.put(id, test);
            }
            case TestFailoverEnded e -> end(tale);
            case ReplicaFailoverCancelled e -> last.remove(id);
            case ReplicationReversed e -> {
                if (tale != null) {
                    tale.reversed = true;
                    tale.over = e.planned() && tale.answered != null;
                }
            }
            case InitialReplicationCompleted e -> {
                if (tale != null && tale.reversed) {
                    end(tale);
                }
            }
            default -> {}
        }
    }

    private static void end(@Nullable Tale tale) {
        if (tale != null) {
            tale.over = true;
        }
    }

    private Tale begin(long at, Tale.Kind kind, VmId from, VmId to) {
        Tale tale = new Tale(kind, from, to);
        SimTime since = outages.of(from.title()).until(new SimTime(at)).since();
        tale.away = kind == Tale.Kind.TEST || since == null ? null : since.micros();
        return tale;
    }

    /// The sides may have changed since.
    private static VmId other(Replicas replicas, ReplicatedVmEvent event) {
        var r = replicas.get(event.replication());
        return r.isPrimary(event.vm()) ? r.replica() : r.primary();
    }
}
