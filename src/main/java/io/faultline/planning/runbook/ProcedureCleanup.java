package io.faultline.planning.runbook;

import io.faultline.fabric.VmId;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.SimTime;
import io.faultline.replica.ReplicationCheck;
import io.faultline.replica.ReplicationHealth;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Undoes what a procedure leaves behind in the automated run, so that the next one starts as the failure results do:
/// with the placement of the design, and without the missed replication cycles of an earlier outage.
///
/// The document does not contain these scripts.
final class ProcedureCleanup {
    private final Optional<ClusterMoveSteps> moves;
    private final Set<VmId> returned = new HashSet<>();
    private final Set<VmId> reset = new HashSet<>();

    /// Prepares the cleanup after one procedure.
    ///
    /// @param moves empty if the VMs are to stay where they are
    ProcedureCleanup(Optional<ClusterMoveSteps> moves) {
        this.moves = moves;
    }

    /// Returns the next script to run; empty when nothing is left. Each VM is moved once and reset once at most.
    Optional<String> nextScript(FabricState state, SimTime now) {
        return moves.flatMap(cluster -> returnVm(cluster, state)).or(() -> resetStatistics(state, now));
    }

    private Optional<String> returnVm(ClusterMoveSteps cluster, FabricState state) {
        Optional<Vm> displaced = cluster.displacedVm(state, returned);
        displaced.ifPresent(vm -> returned.add(vm.id()));
        return displaced.map(vm -> cluster.returnScript(state, vm));
    }

    private Optional<String> resetStatistics(FabricState state, SimTime now) {
        Optional<VmId> primary = state.replicas().current().stream()
                .filter(replication -> replication.isReplicating()
                        && !reset.contains(replication.primary())
                        && ReplicationCheck.of(replication, replication.primary(), now)
                                        .health()
                                == ReplicationHealth.WARNING)
                .map(Replication::primary)
                .findFirst();
        primary.ifPresent(reset::add);
        return primary.map(vm -> "Hyper-V\\Get-VM -ComputerName "
                + PowerShellText.literal(state.vm(vm).owner())
                + " | Where-Object { $_.Name -ceq " + PowerShellText.literal(vm.title())
                + " } | Reset-VMReplicationStatistics");
    }
}
