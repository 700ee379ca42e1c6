package io.faultline.planning.runbook.setup;

import io.faultline.advisor.Piece;
import io.faultline.advisor.ScenarioField;
import io.faultline.blueprint.BlueprintTree;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.runbook.ProcedurePlan;
import io.faultline.planning.runbook.ReplicaSet;
import io.faultline.planning.runbook.ReplicaSetupSteps;
import io.faultline.planning.runbook.RunbookContext;
import io.faultline.planning.runbook.RunbookNames;
import io.faultline.planning.runbook.StepPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The procedures that turn what is owned and bought into the design.
public final class SetupProcedures {
    /// Steps of these kinds do other work than a required change of the same kind asks for.
    private static final Set<ChangeKind> ALWAYS_MANUAL = Set.of(ChangeKind.OPERATING_SYSTEM, ChangeKind.VM_MIGRATION);

    /// These lines of the bill pay for steps, so they are no preconditions.
    private static final Set<PurchaseKind> BILLED_WORK = Set.of(
            PurchaseKind.PROJECT,
            PurchaseKind.WITNESS,
            PurchaseKind.APPLICATION_INSTANCE,
            PurchaseKind.AZURE_PROTECTION,
            PurchaseKind.AZURE_RESOURCES);

    private final RunbookContext context;
    private final BlueprintTree start;
    private final SetupSequence sequence = new SetupSequence();
    private final List<ProcedurePlan> procedures = new ArrayList<>();

    private SetupProcedures(RunbookContext context, BlueprintTree start) {
        this.context = context;
        this.start = start;
    }

    /// Returns the procedures in order, and takes what they script out of the starting blueprint.
    public static List<ProcedurePlan> of(RunbookContext context, BlueprintTree start, List<StepPlan> siteRecovery) {
        var setup = new SetupProcedures(context, start);
        setup.collect(siteRecovery);
        setup.addProcedure(
                "Set up the hosts and storage",
                "Prepare the hosts for production.",
                ChangeKind.STORAGE_REPLICA,
                List.of());
        setup.addProcedure("Set up the VMs", "Place and configure the VMs.", ChangeKind.STANDBY_HOST, List.of());
        setup.addProcedure(
                "Set up recovery", "Protect the VMs.", ChangeKind.RECOVERY_TEST, ReplicaPreconditions.of(context));
        return setup.procedures;
    }

    private void collect(List<StepPlan> siteRecovery) {
        // The settings edit the cluster of the blueprint, which the deployment may then remove.
        new SettingSteps(context, start).addTo(sequence);
        context.cluster().ifPresent(cluster -> new ClusterSettingSteps(context, start, cluster).addTo(sequence));
        new DeploymentSteps(context, start).addTo(sequence);
        sequence.add(ChangeKind.VM_PLACEMENT, new AntiAffinitySteps(context).steps(start));
        context.assessed().quorum().trace().stream()
                .filter(Check::advisesWitness)
                .forEach(advice -> sequence.add(
                        ChangeKind.WITNESS,
                        StepPlan.manual(
                                advice.summary().replaceFirst("\\.$", ""),
                                advice.fields().isEmpty()
                                        ? "The recovery cluster"
                                        : context.cluster()
                                                .map(cluster -> "Cluster " + cluster.id())
                                                .orElse("The cluster"),
                                advice.text() + " Use Get-ClusterQuorum and Set-ClusterQuorum.",
                                "The witness is online.")));
        if (context.today().requires(ChangeKind.REPLICA_REPAIR)) {
            sequence.add(ChangeKind.REPLICA_REPAIR, ExistingReplicaSteps.repair(context, start));
        }
        sequence.add(ChangeKind.REPLICATION, ExistingReplicaSteps.removeSuperseded(context));
        context.design()
                .activeTransfers()
                .ifPresent(count -> sequence.add(ChangeKind.REPLICATION, activeTransfers(count)));
        List<ReplicaSet> sets = ReplicaSet.of(context);
        sequence.add(ChangeKind.REPLICATION, new ReplicaSetupSteps(context, sets).steps());
        new InitialReplicationSteps(context, sets).addTo(sequence);
        sequence.add(ChangeKind.REPLICATION, siteRecovery);
        List<Change> manual = context.assessed().changes().stream()
                .filter(change -> !isPrecondition(change) && !hasSteps(change))
                .toList();
        manual.reversed().forEach(change -> sequence.addFirst(change.kind(), List.of(manual(change))));
    }

    private StepPlan activeTransfers(int count) {
        return StepPlan.manual(
                "Let each host replicate " + count + " VMs at a time",
                context.location(context.productionHosts()),
                "Set the DWORD value MaximumActiveTransfers to " + count
                        + " under `HKLM\\SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion\\Virtualization\\Replication`, "
                        + "and restart the Hyper-V Virtual Machine Management service. Otherwise, VMs wait for their turn during a write peak and can miss the RPO.",
                "Each host has the value.");
    }

    private boolean hasSteps(Change change) {
        if (change.kind() == ChangeKind.VOLUMES) {
            return context.design().storage().kind() == StorageLayout.Kind.POOL
                    && context.today().needsCluster(true);
        }
        return sequence.has(change.kind()) && !ALWAYS_MANUAL.contains(change.kind());
    }

    /// A purchase is no step, and neither is a choice that must precede one.
    private static boolean isPrecondition(Change change) {
        return change.isPurchase()
                || Stream.of(ChangeKind.values())
                        .anyMatch(kind ->
                                kind.isPurchase() && kind.prerequisites().contains(change.kind()));
    }

    private StepPlan manual(Change change) {
        var directory = new ActiveDirectorySteps(context);
        return StepPlan.manual(
                        change.text(),
                        site(change),
                        directory.instruction(change) + change.reason(),
                        "The change is in place.")
                .commands(directory.commands(change))
                .assumedDone()
                .applying(new ManualWork.ApplyChange(change));
    }

    private String site(Change change) {
        return change.site(context.design().topology()).title();
    }

    private void addProcedure(String title, String purpose, ChangeKind last, List<String> specific) {
        List<StepPlan> steps = sequence.takeThrough(last);
        if (!steps.isEmpty()) {
            procedures.add(new ProcedurePlan(
                            ProcedurePlan.Kind.SETUP,
                            title,
                            purpose + " If a step fails, remove the cause and run it again.",
                            steps)
                    .requiring(Stream.concat(preconditions(), specific.stream()).toArray(String[]::new)));
        }
    }

    private Stream<String> preconditions() {
        if (!procedures.isEmpty()) {
            return Stream.of(
                    "The procedure \"" + procedures.getLast().title() + "\" is complete.",
                    "Every existing VM has a current backup.");
        }
        List<Change> changes = context.assessed().changes();
        List<String> conditions = new ArrayList<>(List.of("You are an administrator of every host."));
        RunbookNames.renaming(context).ifPresent(conditions::add);
        context.assessed().bill().lines().stream()
                .filter(line -> !line.disputed() && !BILLED_WORK.contains(line.kind()))
                .map(SetupProcedures::delivery)
                .forEach(conditions::add);
        context.assessed().conditions().stream()
                .filter(condition -> condition.kind() == DesignCondition.Kind.INTERIM)
                .forEach(condition -> conditions.add(condition.detail()));
        // The bill lists replacement hosts, but not which ones they replace.
        changes.stream()
                .filter(change -> isPrecondition(change)
                        && (!change.isPurchase()
                                || (change.kind() == ChangeKind.HOSTS
                                        && change.piece() == Piece.PROCESSORS
                                        && !change.values().has(ScenarioField.SECOND_SITE_HOST_CORES))))
                .forEach(change -> conditions.add("Completed: " + change.text() + "."));
        return conditions.stream();
    }

    private static String delivery(BillLine line) {
        String quantity = line.kind().measure(line.quantity()).orElse("quantity " + line.quantity());
        return "In place at the " + (line.primarySite() ? "primary" : "second") + " site: "
                + line.kind().title() + (line.isQuantified() ? ", " + quantity : "") + ". " + line.specification()
                + (line.specification().isEmpty() ? "" : ".");
    }
}
