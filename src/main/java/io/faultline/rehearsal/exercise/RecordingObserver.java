package io.faultline.rehearsal.exercise;

import io.faultline.fabric.event.Event;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.lab.LabSetup;
import io.faultline.lab.view.LabView;
import io.faultline.rehearsal.Witness;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Notes what happens between the start and the end of a recording.
final class RecordingObserver implements Witness {

    private final Runnable checkpoint;
    private final List<LabView> milestones = new ArrayList<>();
    private final Set<String> events = new TreeSet<>();
    private final Set<String> everOnline = new TreeSet<>();
    private final Set<String> interrupted = new TreeSet<>();
    private final Set<String> replicas = new TreeSet<>();
    private int objects = -1;

    RecordingObserver(Runnable checkpoint) {
        this.checkpoint = checkpoint;
    }

    /// Marks the end of the setup.
    void start(FabricState state, SimTime now) {
        observe(state, now);
    }

    @Override
    public void saw(Recorded<Event> event, FabricState state) {
        checkpoint.run();
        if (!milestones.isEmpty()) {
            events.add(event.event().getClass().getSimpleName());
            observe(state, event.at());
        } else if (event.seq() > LabSetup.MAX_EVENTS) {
            throw new ExerciseException("The sandbox had more than " + Units.count(LabSetup.MAX_EVENTS)
                    + " events before the recording. Record in a new sandbox, and let less time pass first.");
        }
    }

    private void observe(FabricState state, SimTime now) {
        int count = state.vms().size()
                + state.clusters().stream()
                        .mapToInt(cluster -> 1 + cluster.nodes().size())
                        .sum()
                + state.replicas().recovery().plans().size();
        if (count > objects) {
            milestones.add(LabView.of(state, now));
        }
        objects = count;
        for (Vm vm : state.vms()) {
            String name = vm.id().name();
            if (LabView.isOnline(state, vm)) {
                everOnline.add(name);
            } else if (everOnline.contains(name)) {
                interrupted.add(name);
            }
            if (state.replicas().isTestVm(vm.id())
                    || (!name.equals(vm.id().title())
                            && state.replicas().of(vm.id()).isPresent())) {
                replicas.add(name);
            } else {
                replicas.remove(name);
            }
        }
    }

    List<LabView> milestones() {
        return milestones;
    }

    boolean happened(String event) {
        return events.contains(event);
    }

    boolean wasInterrupted(String vm) {
        return interrupted.contains(vm);
    }

    /// Returns whether a replication that still has the VM created it, as its replica or test VM.
    boolean isReplica(String vm) {
        return replicas.contains(vm);
    }
}
