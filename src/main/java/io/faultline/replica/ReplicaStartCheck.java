package io.faultline.replica;

import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.state.FabricState;
import java.util.Optional;

/// Checks whether Hyper-V Replica allows a VM to start.
public final class ReplicaStartCheck {
    /// ERROR_CLUSTER_RESOURCE_IS_REPLICA_VIRTUAL_MACHINE
    private static final String ROLE_IS_REPLICA = "0x80071754";

    private ReplicaStartCheck() {}

    /// Returns why the VM cannot start, if it is a replica or is prepared for a planned failover.
    public static Optional<Refusal> refusal(FabricState state, VmId vm) {
        return state.replicas().of(vm).flatMap(r -> {
            boolean follows = r.isPrimary(vm)
                    && r.failover() != null
                    && r.ends().primary() == ReplicationState.WAITING_FOR_INITIAL_REPLICATION;
            boolean waits = follows
                    || (!r.isPrimary(vm) && r.failover() == null && r.ends().replica() != ReplicationState.DISABLED);
            boolean prepared = r.isPrimary(vm) && r.ends().primary() == ReplicationState.PREPARED_FOR_FAILOVER;
            return waits || prepared
                    ? Optional.of(
                            new Refusal(
                                    waits && state.vm(vm).isClustered() ? ROLE_IS_REPLICA : "32775",
                                    waits ? "IsReplica" : "PreparedForFailover",
                                    "'" + vm.title() + "' failed to start: "
                                            + (waits
                                                    ? "it is a Replica virtual machine. Run Start-VMFailover before you start it."
                                                    : "it is prepared for a planned failover. To cancel the failover, run Stop-VMFailover.")))
                    : Optional.empty();
        });
    }
}
