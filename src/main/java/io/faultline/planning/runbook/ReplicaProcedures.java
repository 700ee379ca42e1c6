package io.faultline.planning.runbook;

import io.faultline.fabric.HostId;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.runbook.ProcedurePlan.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// The procedures of Hyper-V Replica in the order of the simulation, with test failover and reverse replication.
final class ReplicaProcedures {

    /// Without a test copy, the same cmdlet would cancel a real failover.
    static final String DELETE_TEST_COPY =
            "if ((Get-VMReplication -VM $vm).TestVirtualMachine) { Stop-VMFailover -VM $vm }";

    static final UnaryOperator<String> REVERSE_TITLE = place -> "Reverse replication to " + place;

    private final RunbookContext context;
    private final ReplicaSetupSteps setup;
    private final ReplicaSet set;
    private final ReplicaSetSteps common;

    ReplicaProcedures(ReplicaSetSteps common, ReplicaSetupSteps setup) {
        this.common = common;
        this.setup = setup;
        context = common.context();
        set = common.set();
    }

    List<ProcedurePlan> all() {
        var planned = new PlannedFailoverProcedure(common, setup);
        List<ProcedurePlan> procedures = new ArrayList<>(List.of(test()));
        procedures.addAll(planned.thereAndBack());
        procedures.addAll(new ReplicaDisasterProcedures(common).all());
        procedures.add(reverse());
        procedures.add(planned.failback());
        return procedures;
    }

    private ProcedurePlan test() {
        String copy = "Find-VM \"$name - Test\" $replicaHosts";
        List<StepPlan> steps = common.perBatch(batch -> common.step("Start test copies of", batch, common.replica())
                .confirm()
                .forEach(common.replicas(batch)
                        .run(
                                "if (-not (Get-VMReplication -VM $vm).TestVirtualMachine) { Start-VMFailover -VM $vm -AsTest -Confirm:$false | Out-Null }",
                                copy + " | Where-Object State -ne 'Running' | Start-VM"))
                .run("$start = Get-Date")
                .forEach(VmLoop.continuing(batch)
                        .run(VmLoop.awaitHeartbeat(copy, context.startLimit()) + " -Since $start"))
                .expect(
                        "Each VM has a test copy whose heartbeat is OK.",
                        "VMs",
                        batch.vms(),
                        (state, vm) -> state.replicas()
                                .of(vm.id())
                                .map(Replication::test)
                                .filter(test -> state.vm(test).heartbeatOk())
                                .isPresent()));
        steps.add(common.checkApplications("in the test copies"));
        steps.addAll(common.perBatch(batch -> common.expect(
                common.step("Delete the test copies of", batch, common.replica())
                        .confirm()
                        .forEach(common.replicas(batch).run(DELETE_TEST_COPY)),
                "The test copies are deleted, and replication continues.",
                batch,
                found -> found.test() == null && found.isReplicating())));
        return common.procedure(
                        Kind.TEST,
                        common.away("Test failover", ""),
                        "These steps start isolated copies of the replicas. The production VMs keep running. Delete the copies even if a step fails.",
                        steps)
                .requiring(
                        "Initial replication has finished.",
                        "The test network of each replica is isolated from production, or is not connected.",
                        DomainControllerProcedure.testPrecondition(context));
    }

    private ProcedurePlan reverse() {
        List<StepPlan> steps = common.perBatch(batch -> common.expect(
                common.step("Turn off the outdated copies of", batch, common.primary())
                        .note("They become replicas, and their changes that were never replicated are overwritten.")
                        .confirm()
                        .forEach(VmLoop.continuing(batch).find("$primaryHosts").run("""
                                if ($vm.ReplicationMode -eq 'Replica') { return }
                                if ((Find-VM $name $replicaHosts).ReplicationState -ne 'FailedOver') { throw 'Complete its failover first.' }
                                if ($vm.State -ne 'Off') { Stop-VM -VM $vm -TurnOff -Force }
                                Set-VMReplication -VM $vm -AsReplica
                                """)),
                "Each outdated copy is a replica.",
                batch,
                found -> found.failover() == null
                        || found.ends().primary() == ReplicationState.WAITING_FOR_INITIAL_REPLICATION));
        steps.getFirst()
                .after(
                        "Power returns, and 10 min pass.",
                        "Repair-Fault -PowerLoss " + common.failedHosts() + "\nStart-Sleep -Seconds 600");
        steps.addAll(common.perBatch(batch -> common.expect(
                setup.withCertificates(common.step("Reverse the replication of", batch, common.replica()))
                        .confirm()
                        .forEach(
                                common.replicas(batch)
                                        .run(
                                                "if ($vm.ReplicationMode -ne 'Primary') { Set-VMReplication -VM $vm -Reverse"
                                                        + " -ReplicaServerName (Get-VMReplication -VM $vm).PrimaryServerName"
                                                        + setup.thumbprint("$vm.ComputerName") + " }",
                                                "if ((Get-VMReplication -VM $vm).State -eq 'ReadyForInitialReplication') { Start-VMInitialReplication -VM $vm }")),
                "The VMs that failed over are now the primary VMs.",
                batch,
                found -> found.failover() == null)));
        if (set.local()) {
            List<HostId> hosts = context.hosts(DesignHost::primarySite);
            common.otherBatches().forEach(batch -> steps.add(ReplicationSteps.resume(context, batch, hosts)));
            context.batches(ReplicationSteps.replicated(context))
                    .forEach(batch -> steps.add(ReplicationSteps.await(context, batch, hosts)));
        } else {
            steps.addAll(common.perBatch(batch -> ReplicationSteps.await(context, batch, set.replicaHosts())));
        }
        return common.procedure(
                        Kind.FAILBACK,
                        REVERSE_TITLE,
                        "These steps protect the VMs again after a failover. They keep running where they are.",
                        steps)
                .requiring(
                        "The failover is completed, and " + common.origin() + " is repaired.",
                        "Its outdated VMs are disconnected from clients before power returns, because they can start automatically.",
                        "You have saved any data that you need from the outdated VMs.",
                        "The outdated VMs still exist. If their storage was rebuilt, do not use these steps: remove and enable the replication of each VM, "
                                + "and move each new replica to a volume with enough space (Move-VMStorage) before its initial replication.");
    }
}
