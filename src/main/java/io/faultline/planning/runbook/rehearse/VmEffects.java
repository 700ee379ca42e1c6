package io.faultline.planning.runbook.rehearse;

import static io.faultline.planning.runbook.rehearse.ExpectedEffect.ofState;

import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.RecoveryCommand;
import io.faultline.fabric.command.ReplicationCommand;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Reads from a state of the automated run how far each VM has failed over, and where it is online.
final class VmEffects {

    private final List<VmId> vms;

    /// Follows the VMs that exist at the start of a procedure, including replicas.
    VmEffects(FabricState start) {
        vms = start.vms().stream()
                .map(Vm::id)
                .filter(vm -> !start.replicas().isTestVm(vm))
                .toList();
    }

    /// Returns whether the result of a command shows in these states or in the health facts. Which of these
    /// commands a step needs, and their arguments, depend on timing and placement.
    static boolean covers(Command command) {
        return switch (command) {
            case ReplicationCommand.EnableReplication _,
                    ReplicationCommand.RemoveReplication _,
                    ReplicationCommand.StartInitialReplication _,
                    ReplicationCommand.ImportInitialReplication _,
                    ReplicationCommand.ResumeReplication _,
                    ReplicationCommand.BecomeReplica _,
                    ReplicationCommand.ReverseReplication _,
                    ReplicationCommand.TestFailover _,
                    ReplicationCommand.StartFailover _,
                    ReplicationCommand.StopFailover _,
                    ReplicationCommand.CompleteFailover _,
                    RecoveryCommand.StartRecovery _,
                    RecoveryCommand.ResumeRecovery _,
                    RecoveryCommand.StartVmRecovery _,
                    RecoveryCommand.FollowUpPlan _,
                    RecoveryCommand.FollowUpVm _ -> true;
            default -> false;
        };
    }

    /// Returns the phase of each VM's failover and test failover.
    Stream<ExpectedEffect> phases(FabricState reference) {
        return vms.stream()
                .flatMap(vm -> Stream.of(
                        same(vm, "failover", reference, VmEffects::failoverPhase),
                        same(vm, "test", reference, VmEffects::testPhase)));
    }

    /// Returns what the waits of a procedure wait for. The health check would let that time pass by itself.
    Stream<ExpectedEffect> readiness(FabricState reference) {
        return vms.stream()
                .flatMap(vm -> Stream.of(
                        ofState(
                                vm.title(),
                                "online",
                                "online on " + location(reference, vm),
                                state -> state.vm(vm).isRunning()
                                        && state.vm(vm).heartbeatOk()
                                        && state.host(state.vm(vm).owner()).isRunning()),
                        ofState(
                                vm.title(),
                                "replication",
                                "replicating",
                                state -> state.replicas()
                                        .of(vm)
                                        .filter(found -> found.isReplicating()
                                                && found.failover() == null
                                                && state.host(state.vm(found.primary())
                                                                .owner())
                                                        .isRunning()
                                                && state.host(state.vm(found.replica())
                                                                .owner())
                                                        .isRunning())
                                        .isPresent())))
                .filter(effect -> effect.holdsIn(reference));
    }

    private static ExpectedEffect same(
            VmId vm, String aspect, FabricState reference, BiFunction<FabricState, VmId, String> phase) {
        String expected = phase.apply(reference, vm);
        return ofState(
                vm.title(), aspect, expected, state -> phase.apply(state, vm).equals(expected));
    }

    private static String failoverPhase(FabricState state, VmId vm) {
        Replication replication = state.replicas().of(vm).orElse(null);
        if (replication == null) {
            return "removed from replication";
        }
        if (replication.failover() == null) {
            return "set to replicate from " + location(state, replication.primary());
        }
        return replication.ends().replica() == ReplicationState.FAILED_OVER_WAITING_COMPLETION
                ? "failed over (waiting for completion)"
                : "completely failed over";
    }

    private static String testPhase(FabricState state, VmId vm) {
        return state.replicas()
                .of(vm)
                .map(Replication::test)
                .map(copy -> state.vm(copy).heartbeatOk() ? "running as a test VM" : "created as a test VM")
                .orElse("cleaned up after the test failover");
    }

    /// Any node of a cluster is as good as another.
    private static String location(FabricState state, VmId vm) {
        HostId host = state.vm(vm).owner();
        return state.isNode(host) ? state.clusterOf(host).id().name() : host.name();
    }
}
