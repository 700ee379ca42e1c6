package io.faultline.planning.simulation.sweep;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.RolePolicy;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.units.Units;
import java.util.List;

/// Explains, from the state after a failure, why a VM does not respond.
final class OutageCause {

    private final FabricState state;
    private final SingleFailure failure;
    private final long[] freeMemory;

    OutageCause(FabricState state, SingleFailure failure) {
        this.state = state;
        this.failure = failure;
        freeMemory = state.hosts().stream()
                .mapToLong(host -> state.memoryFree(host.id()))
                .toArray();
    }

    String of(VmId id) {
        Vm vm = state.vm(id);
        return ofPrimary(vm)
                + state.replicas()
                        .from(id)
                        .map(replication -> " " + ofReplica(state.vm(replication.replica())))
                        .orElse("");
    }

    private String ofPrimary(Vm vm) {
        List<Volume> volumes = vm.spec().volumes().stream().map(state::volume).toList();
        if (failure.kind() == SingleFailure.Kind.STORAGE
                && volumes.stream().anyMatch(volume -> volume.storage().equals(failure.component()))) {
            return "Its disks are on the failed storage.";
        }
        ClusterId clusterId = vm.spec().cluster();
        if (clusterId == null) {
            return "It is not a clustered role, so no other host restarts it.";
        }
        Cluster cluster = state.cluster(clusterId);
        List<HostId> nodes = cluster.nodes().stream()
                .filter(node -> state.host(node).isRunning())
                .toList();
        if (nodes.isEmpty()) {
            return "No node of its cluster is left.";
        }
        if (!cluster.up()) {
            return "Its cluster has lost quorum.";
        }
        if (volumes.stream().anyMatch(volume -> volume.cluster() != null && volume.coordinator() == null)) {
            return "Its volume is offline.";
        }
        RolePolicy policy = vm.spec().policy();
        if (policy.priority() == VmSpec.NO_AUTO_START) {
            return "Its priority is No Auto Start.";
        }
        List<HostId> owners = nodes.stream().filter(policy::allowsOwner).toList();
        if (owners.isEmpty()) {
            return "None of its possible owners is left.";
        }
        if (!vm.holdsMemory() && owners.stream().noneMatch(node -> fits(vm, node))) {
            return "No remaining " + (owners.size() < nodes.size() ? "possible owner" : "node") + " has "
                    + Units.memory(vm.needs()) + " of free memory.";
        }
        return "The cluster did not restart it; its role is " + vm.role() + ".";
    }

    private String ofReplica(Vm replica) {
        HostId host = replica.owner();
        if (!state.host(host).isRunning()) {
            return "Its Replica server " + host + " has also failed.";
        }
        return replica.holdsMemory() || fits(replica, host)
                ? "Its replica on " + host + " does not respond."
                : "Its Replica server " + host + " does not have " + Units.memory(replica.needs()) + " of free memory.";
    }

    private boolean fits(Vm vm, HostId host) {
        return freeMemory[host.index()] >= vm.needs();
    }
}
