package io.faultline.planning.runbook;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.blueprint.BlueprintTree;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.result.verdict.VmCoverage;
import io.faultline.planning.runbook.ProcedurePlan.Kind;
import io.faultline.planning.runbook.setup.InitialReplicationSteps;
import io.faultline.planning.runbook.setup.SetupProcedures;
import io.faultline.planning.simulation.DesignBlueprint;
import io.faultline.planning.simulation.Fabric;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A runbook before it has run.
///
/// @param blueprint the design without the settings that the steps make
/// @param procedures in the order of the simulation, which starts with the setup
/// @param moves moves VMs within the production cluster, if there is one
record RunbookPlan(
        List<String> notes, String blueprint, List<ProcedurePlan> procedures, Optional<ClusterMoveSteps> moves) {

    static RunbookPlan of(Scenario given, DesignResult assessed) {
        Fabric fabric = DesignBlueprint.fabric(assessed.design());
        BlueprintTree start = BlueprintTree.parse(fabric.text());
        var today = new StartingPoint(given, assessed);
        today.arrange(start);
        today.renamedHosts().applyTo(start);
        RunbookContext context = new RunbookContext(
                given,
                assessed,
                RunbookNames.restore(assessed.design(), fabric.blueprint().state(), start));
        List<ReplicaSet> sets = ReplicaSet.of(context);
        ReplicaSetupSteps replica = new ReplicaSetupSteps(context, sets);
        SiteRecoveryProcedures azure = new SiteRecoveryProcedures(context);
        List<String> notes = notes(context);
        Optional<String> precopied = new InitialReplicationSteps(context, sets).removeFrom(start);
        if (!sets.isEmpty()) {
            notes.add(
                    "The steps leave compression on, as Windows does, and their simulation assumes that it halves Hyper-V Replica traffic. "
                            + "The decision record counts no compression in its RPO, link speed and initial replication. Plan with those figures.");
        }

        List<ProcedurePlan> procedures = new ArrayList<>(SetupProcedures.of(context, start, azure.setup()));
        precopied.ifPresent(procedures.getLast().steps().getFirst()::inSimulation);
        procedures.add(PatchProcedure.of(context));
        context.cluster().ifPresent(cluster -> procedures.addAll(new ClusterProcedures(context, cluster).all()));
        sets.forEach(set ->
                procedures.addAll(new ReplicaProcedures(new ReplicaSetSteps(context, set, sets), replica).all()));
        procedures.addAll(azure.all());
        procedures.addAll(manualProcedures(context));
        procedures.removeIf(procedure -> procedure.steps().isEmpty());
        procedures.replaceAll(procedure -> procedure.withSession(context));
        if (procedures.stream()
                .filter(procedure -> procedure.kind() == Kind.SETUP)
                .flatMap(procedure -> procedure.steps().stream())
                .anyMatch(step -> step.script().contains(RunbookNames.WITNESS_SHARE))) {
            notes.add("Replace the placeholder " + RunbookNames.WITNESS_SHARE
                    + " with a file share on a server that is neither a node nor a VM of the cluster.");
        }
        return new RunbookPlan(
                List.copyOf(notes),
                start.toYaml(),
                procedures,
                context.cluster().map(cluster -> new ClusterMoveSteps(context, cluster)));
    }

    /// Returns the number in the document of the procedure that is simulated at this index.
    int number(int index) {
        return 1
                + procedures.stream()
                        .sorted(Comparator.comparing(ProcedurePlan::kind))
                        .map(ProcedurePlan::printedTitle)
                        .distinct()
                        .toList()
                        .indexOf(procedures.get(index).printedTitle());
    }

    private static List<String> notes(RunbookContext context) {
        List<String> notes = new ArrayList<>();
        notes.add(
                "Use an elevated Windows PowerShell session on a computer with the Hyper-V and Failover Clustering tools. "
                        + "Prepare each new session once, and paste each step as a whole. If you save a step, use UTF-8 with a byte order mark, and dot-source it.");
        notes.add(
                "A disruptive step changes nothing unless you type " + RunbookStep.CONFIRMATION
                        + ". If a step fails, it lists the VMs: remove the cause and run it again. Do not skip it unless the procedure says so.");
        notes.add("Emergencies come first, but all procedures depend on the setup at the end. "
                + "Manual steps were not simulated. Measured outages leave them out, and are not worst cases.");
        notes.addAll(RunbookNames.notes(context));
        context.cluster()
                .flatMap(cluster -> new ClusterMoveSteps(context, cluster).balancingNote())
                .ifPresent(notes::add);
        VmCoverage coverage = context.assessed().coverage();
        if (!coverage.unprotected().isEmpty()) {
            notes.add("These procedures do not replicate or recover every VM. Plan the recovery of "
                    + coverage.unprotectedNames() + " separately.");
        }
        notes.addAll(coverage.notes());
        if (context.assessed().finalState().compareTo(VerdictState.UNKNOWN) >= 0) {
            notes.add(
                    "Some requirements of this design are Unknown or Not met. A step that passed does not change those verdicts.");
        }
        return notes;
    }

    private static List<ProcedurePlan> manualProcedures(RunbookContext context) {
        return List.of(
                DomainControllerProcedure.of(context),
                manual(
                        context,
                        Technology.STORAGE_REPLICA,
                        "Storage Replica",
                        "Mount a snapshot of the destination volumes with Mount-SRDestination, start isolated copies of the VMs, and dismount it.",
                        "Make the second site the source with Set-SRPartnership, and then import and start the VMs there.",
                        "When the volumes are synchronized, shut down the VMs, reverse the partnership, and start them at the primary site."),
                manual(
                        context,
                        Technology.APPLICATION_AVAILABILITY,
                        "application-level replication",
                        "Switch to the second instance and back with the application's own tools.",
                        "Activate the second instance if it has not taken over, and redirect the clients.",
                        "Synchronize the repaired instance, and switch back to it."),
                manual(
                        context,
                        Technology.BACKUP,
                        "backup",
                        "Restore the VMs to an isolated network, and compare the time with the RTO.",
                        "Restore the latest backup on the recovery hosts, and start the VMs.",
                        "Move the VMs to the repaired hosts, and resume their backups."));
    }

    private static ProcedurePlan manual(
            RunbookContext context, Technology technology, String name, String test, String failover, String failback) {
        List<String> tiers = context.tiers().stream()
                .filter(group -> group.technologies().containsValue(technology)
                        && !DomainControllerProcedure.covers(group, technology))
                .map(group -> group.name().isEmpty() ? "all VMs" : group.name())
                .toList();
        String location = context.location(context.hosts(_ -> true));
        return new ProcedurePlan(
                        Kind.MANUAL_RECOVERY,
                        "Recovery with " + name,
                        "This applies, in this order, to: " + String.join(", ", tiers) + ".",
                        tiers.isEmpty()
                                ? List.of()
                                : List.of(
                                        StepPlan.manual(
                                                "Test failover", location, test, "The applications work in the test."),
                                        StepPlan.manual(
                                                "Failover",
                                                location,
                                                failover,
                                                "The applications are available again."),
                                        StepPlan.manual(
                                                "Failback",
                                                location,
                                                failback,
                                                "The applications run in their usual place and are protected.")))
                .requiring(
                        "The copy or backup is current.",
                        "Before a failover, you have confirmed that the original VMs are off.",
                        DomainControllerProcedure.failoverPrecondition(context),
                        technology == Technology.APPLICATION_AVAILABILITY
                                ? ""
                                : DomainControllerProcedure.testPrecondition(context));
    }
}
