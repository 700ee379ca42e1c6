package io.faultline.planning.simulation;

import io.faultline.fabric.VmId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.event.MigrationEvent.LiveMigrationCompleted;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.event.ReplicationEvent.ReplicaFailoverStarted;
import io.faultline.fabric.event.VmEvent;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmPort;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.rehearsal.Witness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What people see of VMs: whether one answers, be it as its replica, and what it has forgotten.
public final class Services implements Witness {
    private static final long ANSWERS = -1;

    /// Of one VM.
    ///
    /// @param outage the longest; none when it does not answer any more
    /// @param lost   acknowledged writes of so much time
    /// @param stopped whether it stopped responding, which the blackout of a live migration does not count as
    public record Service(VmId vm, Optional<Duration> outage, Duration lost, boolean stopped) {}

    private final List<VmId> vms = new ArrayList<>();
    private final List<SimTime> moments = new ArrayList<>();
    /// The service of each VM by the index of the VM, -1 for none.
    private final int[] of;
    private final long[] since;
    private final long[] longest;
    private final long[] lost;
    private final long[] firstStopped;
    private final long[] lastReturned;

    /// The index of the VM, primary or replica, that brought each service back.
    private final int[] returnedAs;

    /// By the index of a VM, primary or replica.
    private final boolean[] responding;

    private final int[] respondingCopies;
    private int awayCount;
    private @Nullable FabricState scanned;

    /// Watches the selected VMs among those that respond now.
    public Services(FabricState state, Predicate<VmId> watched) {
        of = new int[state.vms().size()];
        Arrays.fill(of, -1);
        for (Vm vm : state.vms()) {
            if (answers(vm) && watched.test(vm.id())) {
                of[vm.id().index()] = vms.size();
                vms.add(vm.id());
            }
        }
        for (Replication one : state.replicas().current()) {
            int service = Math.max(of[one.primary().index()], of[one.replica().index()]);
            of[one.primary().index()] = service;
            of[one.replica().index()] = service;
        }
        responding = new boolean[of.length];
        respondingCopies = new int[vms.size()];
        for (VmId vm : vms) {
            responding[vm.index()] = true;
            respondingCopies[of[vm.index()]] = 1;
        }
        since = new long[vms.size()];
        Arrays.fill(since, ANSWERS);
        longest = new long[vms.size()];
        lost = new long[vms.size()];
        firstStopped = new long[vms.size()];
        Arrays.fill(firstStopped, ANSWERS);
        lastReturned = new long[vms.size()];
        returnedAs = new int[vms.size()];
    }

    static boolean answers(Vm vm) {
        return vm.isRunning() && vm.heartbeatOk() && !VmPort.isCutOff(vm);
    }

    @Override
    public void saw(Recorded<Event> event, FabricState state) {
        switch (event.event()) {
            case LiveMigrationCompleted e -> stoodStill(e.vm(), e.blackoutMillis() * 1_000);
            case ReplicaFailoverStarted e -> lost(e.vm(), e.lostMillis() * 1_000);
            default -> {}
        }
        int before = awayCount;
        switch (event.event()) {
            case VmEvent e -> look(e.vm().index(), state, event.at());
            case ReplicationEvent _, MigrationEvent.MigrationPassStarted _ -> {}
            default -> lookAtAll(state, event.at());
        }
        if (awayCount != before && (moments.isEmpty() || !moments.getLast().equals(event.at()))) {
            moments.add(event.at());
        }
    }

    /// At which some went away or came back.
    List<SimTime> moments() {
        return moments;
    }

    /// All events of one instant are reported with the same state, which needs to be scanned only once.
    private void lookAtAll(FabricState state, SimTime now) {
        if (state != scanned) {
            scanned = state;
            for (int vm = 0; vm < of.length; vm++) {
                look(vm, state, now);
            }
        }
    }

    private void look(int vm, FabricState state, SimTime now) {
        int service = vm < of.length ? of[vm] : -1;
        if (service < 0 || answers(state.vm(vm)) == responding[vm]) {
            return;
        }
        responding[vm] = !responding[vm];
        respondingCopies[service] += responding[vm] ? 1 : -1;
        if (respondingCopies[service] == 0) {
            since[service] = now.micros();
            if (firstStopped[service] == ANSWERS) {
                firstStopped[service] = now.micros();
            }
            awayCount++;
        } else if (since[service] != ANSWERS) {
            longest[service] = Math.max(longest[service], now.micros() - since[service]);
            since[service] = ANSWERS;
            lastReturned[service] = now.micros();
            returnedAs[service] = vm;
            awayCount--;
        }
    }

    private void stoodStill(VmId vm, long micros) {
        int service = service(vm);
        if (service >= 0) {
            longest[service] = Math.max(longest[service], micros);
        }
    }

    private void lost(VmId vm, long micros) {
        int service = service(vm);
        if (service >= 0) {
            lost[service] = Math.max(lost[service], micros);
        }
    }

    private int service(VmId vm) {
        return vm.index() < of.length ? of[vm.index()] : -1;
    }

    boolean allAnswer() {
        return awayCount == 0;
    }

    /// Those that do not answer now.
    List<VmId> away() {
        List<VmId> away = new ArrayList<>();
        for (int i = 0; i < since.length; i++) {
            if (since[i] != ANSWERS) {
                away.add(vms.get(i));
            }
        }
        return away;
    }

    public List<Service> all() {
        List<Service> all = new ArrayList<>(vms.size());
        for (int i = 0; i < since.length; i++) {
            Optional<Duration> outage = since[i] == ANSWERS ? Optional.of(length(longest[i])) : Optional.empty();
            all.add(new Service(vms.get(i), outage, length(lost[i]), firstStopped[i] != ANSWERS));
        }
        return all;
    }

    /// Returns the VMs that stopped responding, with times since `start`. A live migration is no interruption.
    public List<Interruption> interruptions(SimTime start, FabricState state) {
        List<Interruption> all = new ArrayList<>();
        for (int i = 0; i < since.length; i++) {
            if (firstStopped[i] != ANSWERS) {
                boolean returned = since[i] == ANSWERS;
                all.add(new Interruption(
                        vms.get(i),
                        length(firstStopped[i] - start.micros()),
                        returned ? Optional.of(length(lastReturned[i] - start.micros())) : Optional.empty(),
                        length(lost[i]),
                        returned ? state.vm(returnedAs[i]).owner().name() : ""));
            }
        }
        return all;
    }

    private static Duration length(long micros) {
        return Duration.ofNanos(micros * 1_000);
    }
}
