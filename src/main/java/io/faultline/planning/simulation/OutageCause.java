package io.faultline.planning.simulation;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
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
import io.faultline.planning.result.verdict.MissCause;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.SimulatedMiss;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Explains, from the state after a failure or planned work, why a VM does not respond or misses its target.
public final class OutageCause {

    private final FabricState state;
    private final Optional<SingleFailure> failure;
    private final long[] freeMemory;

    public OutageCause(FabricState state, Optional<SingleFailure> failure) {
        this.state = state;
        this.failure = failure;
        freeMemory = state.hosts().stream()
                .mapToLong(host -> state.memoryFree(host.id()))
                .toArray();
    }

    /// Explains why a VM does not respond in the end.
    public SimulatedMiss ofOutage(VmId id) {
        SimulatedMiss primary = ofPrimary(state.vm(id));
        return state.replicas()
                .from(id)
                .map(replication -> ofReplica(primary, state.vm(replication.replica())))
                .orElse(primary);
    }

    /// Explains why a VM that responds again has missed a target.
    ///
    /// @param stopped whether it stopped responding, which a live migration does not count as
    public SimulatedMiss ofRecovery(VmId id, Demand demand, Duration outage, Duration lost, boolean stopped) {
        Vm vm = state.vm(id);
        if (demand.rpo().optional().filter(rpo -> lost.compareTo(rpo) > 0).isPresent()) {
            return miss(vm, MissCause.REPLICA_BEHIND, "Its replica was " + VerdictText.measured(lost) + " behind.");
        }
        String down = "It was unavailable for " + VerdictText.measured(outage);
        if (state.replicas().from(id).filter(one -> one.failover() != null).isPresent()) {
            return miss(vm, MissCause.SLOW_FAILOVER, down + ", until its replica had started.");
        }
        if (demand.need() == Need.UNPLANNED_HOST_FAILURE || demand.need() == Need.SITE_DISASTER) {
            return miss(vm, MissCause.SLOW_RESTART, down + ", until it had restarted.");
        }
        if (demand.need() == Need.NO_EXTERNAL_SAN) {
            return miss(vm, MissCause.STORAGE_LOST, down + ", because it lost access to its disks.");
        }
        if (!stopped) {
            return miss(vm, MissCause.LONG_BLACKOUT, down + " at the end of its live migration.");
        }
        return vm.isClustered() && !vm.spec().policy().movesLive()
                ? miss(vm, MissCause.QUICK_MIGRATION, down + ", because a drain uses quick migration at its priority.")
                : miss(vm, MissCause.NOT_MIGRATED, down + ", because it could not be moved while running.");
    }

    private SimulatedMiss ofPrimary(Vm vm) {
        List<Volume> volumes = vm.spec().volumes().stream().map(state::volume).toList();
        if (failure.filter(one -> one.kind() == SingleFailure.Kind.STORAGE
                        && volumes.stream().anyMatch(volume -> volume.storage().equals(one.component())))
                .isPresent()) {
            return miss(vm, MissCause.STORAGE_LOST, "Its disks are on the failed storage.");
        }
        ClusterId clusterId = vm.spec().cluster();
        if (clusterId == null) {
            return miss(vm, MissCause.NOT_CLUSTERED, "It is not a clustered role, so no other host restarts it.");
        }
        Cluster cluster = state.cluster(clusterId);
        List<HostId> nodes = cluster.nodes().stream()
                .filter(node -> state.host(node).isRunning())
                .toList();
        if (nodes.isEmpty()) {
            return miss(vm, MissCause.NO_NODE_LEFT, "No node of its cluster is left.");
        }
        if (!cluster.up()) {
            return lostQuorum(vm.id().title());
        }
        if (volumes.stream().anyMatch(volume -> volume.cluster() != null && volume.coordinator() == null)) {
            return miss(vm, MissCause.STORAGE_LOST, "Its volume is offline.");
        }
        RolePolicy policy = vm.spec().policy();
        if (policy.priority() == VmSpec.NO_AUTO_START) {
            return miss(vm, MissCause.NO_AUTO_START, "Its priority is No Auto Start.");
        }
        List<HostId> owners = nodes.stream().filter(policy::allowsOwner).toList();
        if (owners.isEmpty()) {
            return miss(vm, MissCause.NO_POSSIBLE_OWNER, "None of its possible owners is left.");
        }
        Optional<SimulatedMiss> dependency =
                HostDependency.find(state, vm, owners).filter(needs -> needs.cause() != MissCause.ISOLATED_SWITCH);
        if (dependency.isPresent()) {
            return dependency.get();
        }
        List<String> paused = owners.stream()
                .filter(node -> state.node(node).paused())
                .map(HostId::name)
                .toList();
        if (!vm.holdsMemory()
                && owners.stream().noneMatch(node -> !state.node(node).paused() && fits(vm, node))) {
            return miss(
                    vm,
                    MissCause.NO_MEMORY,
                    "No remaining " + (owners.size() < nodes.size() ? "possible owner" : "node") + " has "
                            + Units.memory(vm.needs()) + " of free memory"
                            + (paused.isEmpty()
                                    ? "."
                                    : " while " + Phrases.shortList(paused) + (paused.size() == 1 ? " is" : " are")
                                            + " paused."));
        }
        return miss(
                vm, MissCause.NOT_RESTARTED, "The cluster does not restart it, and leaves its role " + vm.role() + ".");
    }

    /// A replica on a running host was meant for this case, so it decides the remedy.
    private SimulatedMiss ofReplica(SimulatedMiss primary, Vm replica) {
        HostId host = replica.owner();
        MissCause cause = primary.cause();
        String reason;
        if (!state.host(host).isRunning()) {
            reason = "Its Replica server " + host + " has also failed.";
        } else if (replica.holdsMemory() || fits(replica, host)) {
            reason = "Its replica on " + host + " does not respond.";
            cause = MissCause.NOT_RESTARTED;
        } else {
            reason = "Its Replica server " + host + " does not have " + Units.memory(replica.needs())
                    + " of free memory.";
            cause = MissCause.NO_MEMORY;
        }
        return new SimulatedMiss(primary.vm(), cause, primary.explanation() + " " + reason);
    }

    static SimulatedMiss lostQuorum(String vm) {
        return new SimulatedMiss(vm, MissCause.QUORUM_LOST, "Its cluster has lost quorum.");
    }

    private static SimulatedMiss miss(Vm vm, MissCause cause, String explanation) {
        return new SimulatedMiss(vm.id().title(), cause, explanation);
    }

    private boolean fits(Vm vm, HostId host) {
        return freeMemory[host.index()] >= vm.needs();
    }
}
