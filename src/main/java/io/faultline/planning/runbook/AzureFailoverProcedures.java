package io.faultline.planning.runbook;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.fabric.VmId;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.runbook.ProcedurePlan.Kind;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Test failover and failover with Azure Site Recovery. Each VM has its own job, because one failed VM holds up
/// a recovery plan, and a plan cannot be run again for the remaining VMs.
record AzureFailoverProcedures(RunbookContext context, List<Vm> vms, String location) {

    private static final String SIGNED_IN =
            "You have the Az.RecoveryServices module and have run Connect-AzAccount. Replace ContosoVault with your vault.";
    private static final String TESTING = "$item.TestFailoverState -notin 'None', 'MarkedForDeletion'";
    private static final String FAILED_OVER = "$item.ActiveLocation -eq 'Recovery'";
    private static final String FIND_ITEM = """
            $containers = @(Get-AzRecoveryServicesAsrFabric | ForEach-Object { Get-AzRecoveryServicesAsrProtectionContainer -Fabric $_ })
            function Find-ProtectedItem($Name, $Items) {
                $found = @($Items | Where-Object FriendlyName -ceq $Name)
                if ($found.Count -ne 1) { throw 'It is not protected, or its name is not unique.' }
                $found[0]
            }
            $jobs = @{}""";

    List<ProcedurePlan> all() {
        return vms.isEmpty()
                ? List.of()
                : List.of(
                        test(),
                        failover(),
                        new ProcedurePlan(
                                        Kind.FAILBACK,
                                        "Failback from Azure",
                                        "These steps return the VMs to the primary site.",
                                        List.of(StepPlan.manual(
                                                "Fail back and replicate to Azure again",
                                                location,
                                                "For one VM at a time, run a planned failover from Azure to the Hyper-V site, commit it, and reverse replication.",
                                                "Each VM runs on its host and is Protected.")))
                                .requiring(
                                        "The failover is committed, the hosts are connected to the vault, and their outdated VMs are off."));
    }

    private ProcedurePlan test() {
        List<StepPlan> steps =
                start("Start test copies of", "TestFailover", TESTING, found -> Optional.ofNullable(found.test()));
        steps.getFirst()
                .note("Add -AzureVMNetworkId with the ID of an isolated virtual network. ")
                .inSimulation("Azure networks are not simulated.");
        context.batches(vms)
                .forEach(batch -> steps.add(finish("Delete the test copies of", batch, "TestFailoverCleanup", TESTING)
                        .expect(
                                "The test copies are deleted.",
                                "VMs",
                                batch.vms(),
                                (state, vm) ->
                                        RunbookContext.hasReplication(state, vm, found -> found.test() == null))));
        return new ProcedurePlan(
                        Kind.TEST,
                        "Test failover to Azure",
                        "The production VMs keep running. Delete the test copies even if a step fails.",
                        steps)
                .requiring(
                        SIGNED_IN,
                        "Each VM is Protected, and an isolated virtual network exists.",
                        DomainControllerProcedure.testPrecondition(context));
    }

    private ProcedurePlan failover() {
        List<StepPlan> steps =
                start("Fail over", "UnplannedFailover", FAILED_OVER, found -> Optional.of(found.replica()));
        context.afterDecision(
                steps.getFirst(),
                "All hosts of the production VMs fail.",
                context.siteFailure(context.productionHosts()));
        steps.getFirst().note(DomainControllerProcedure.startFirst(context, vms));
        DomainControllerProcedure.checkBeforeFailover(context).ifPresent(steps::addFirst);
        steps.add(StepPlan.manual(
                "Select another recovery point if needed",
                location,
                "If the data of a VM is unusable, open its replicated item in the Azure portal and select Change recovery point. "
                        + "Do not cancel a running failover job, because replication does not restart. To return to the primary site, fail back.",
                "Each VM runs with data that its owner accepts."));
        context.batches(vms)
                .forEach(batch -> steps.add(finish(
                                "Commit the failover of",
                                batch,
                                "CommitFailover",
                                "$item.ProtectionState -notlike '*Committed'")
                        .note("This deletes the other recovery points and cannot be undone.")
                        .expect(
                                "The failover is committed.",
                                "VMs",
                                batch.vms(),
                                (state, vm) -> RunbookContext.hasReplication(
                                        state, vm, found -> found.ends().replica() == ReplicationState.FAILED_OVER))));
        return new ProcedurePlan(
                        Kind.SITE_FAILURE,
                        "Failover to Azure",
                        "These steps start the VMs in Azure, strictest tier first. Changes that were not yet replicated are lost. "
                                + "If a step fails for some VMs, continue with the next step, and run it again for them later.",
                        steps)
                .requiring(
                        "You have confirmed that the primary site is down, not just unreachable. Otherwise, the VMs would run twice.",
                        SIGNED_IN,
                        DomainControllerProcedure.failoverPrecondition(context))
                .measuring(vms, Need.SITE_DISASTER, Technology.AZURE_SITE_RECOVERY);
    }

    /// Returns the steps that start all jobs, wait for them, and check the applications.
    private List<StepPlan> start(
            String action, String operation, String done, Function<Replication, Optional<VmId>> copy) {
        List<StepPlan> steps = new ArrayList<>();
        context.batches(vms)
                .forEach(batch -> steps.add(step(action, batch)
                        .confirm()
                        .forEach(items(batch)
                                .run(
                                        "if (" + done + ") { return }",
                                        "if ($jobs[$name] -and (Get-AzRecoveryServicesAsrJob -Job $jobs[$name]).State -in 'NotStarted', 'InProgress') { return }",
                                        "$jobs[$name] = " + command(operation) + " -Direction PrimaryToRecovery"))
                        .expect("A job has started for each VM that needs one.", _ -> true)));
        context.batches(vms)
                .forEach(batch -> steps.add(step("Wait for", batch)
                        .forEach(items(batch)
                                .run("if ($jobs[$name]) { Wait-RecoveryJob $jobs[$name] } elseif (-not (" + done
                                        + ")) { throw 'No job was started.' }"))
                        .expect(
                                "Each VM is running in Azure.",
                                "VMs",
                                batch.vms(),
                                (state, vm) -> state.replicas()
                                        .of(vm.id())
                                        .flatMap(copy)
                                        .filter(id -> state.vm(id).heartbeatOk())
                                        .isPresent())));
        steps.add(StepPlan.manual(
                "Check the applications",
                location,
                "Check the applications and their data in Azure. ",
                "The application owners accept the result."));
        return steps;
    }

    private StepPlan finish(String action, VmBatch batch, String operation, String needed) {
        return step(action, batch)
                .confirm()
                .forEach(items(batch)
                        .run("if (" + needed + ") "
                                + PowerShellText.block("Wait-RecoveryJob (" + command(operation) + ")")));
    }

    private static String command(String operation) {
        return "Start-AzRecoveryServicesAsr" + operation + "Job -ReplicationProtectedItem $item";
    }

    private static VmLoop items(VmBatch batch) {
        return VmLoop.continuing(batch.vms()).run("$item = Find-ProtectedItem $name $items");
    }

    private StepPlan step(String action, VmBatch batch) {
        return listingItems(new StepPlan(action + " " + batch.title(), location))
                .define(SiteRecoveryProcedures.waitFunction(context));
    }

    /// Lets a step select the vault and set `$items`, in which `Find-ProtectedItem` searches.
    static StepPlan listingItems(StepPlan step) {
        return step.define(SiteRecoveryProcedures.SELECT_VAULT)
                .define(FIND_ITEM)
                .run(
                        "$items = @($containers | ForEach-Object { Get-AzRecoveryServicesAsrReplicationProtectedItem -ProtectionContainer $_ })");
    }
}
