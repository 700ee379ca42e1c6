package io.faultline.law;

import io.faultline.fabric.NodeState;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.VmEvent;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Invariant;
import java.util.Optional;

/// A Cluster Shared Volume is mounted by the Cluster service, for clustered and other VMs alike.
record CsvMembershipLaw() implements Invariant<FabricState, Event> {
    @Override
    public String law() {
        return "Only active nodes of its cluster use a Cluster Shared Volume.";
    }

    @Override
    public Optional<String> brokenBy(FabricState before, Event event, FabricState after) {
        return event instanceof VmEvent started ? check(after, after.vm(started.vm())) : Optional.empty();
    }

    @Override
    public Optional<String> brokenIn(FabricState state) {
        return Law.first(state, state.vms(), CsvMembershipLaw::check);
    }

    private static Optional<String> check(FabricState state, Vm vm) {
        Host host = state.host(vm.owner());
        Node node = host.node();
        // A quarantined node keeps its roles running until they are drained.
        boolean draining = vm.isClustered() && node != null && node.state() == NodeState.QUARANTINED;
        if (vm.isRunning() && host.isRunning() && !draining) {
            for (VolumeId id : vm.spec().volumes()) {
                Volume volume = state.volume(id);
                if (volume.isCsv()
                        && (node == null || !node.isMember() || !node.cluster().equals(volume.cluster()))) {
                    return Optional.of(vm.id() + " runs from " + id + " on " + host.id() + ".");
                }
            }
        }
        return Optional.empty();
    }
}
