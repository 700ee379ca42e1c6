package io.faultline.ui.lab.actions;

import io.faultline.fabric.command.FailoverFollowUp;
import io.faultline.fabric.command.RecoveryCommand;
import io.faultline.fabric.command.RecoveryCommand.ResumeRecovery;
import io.faultline.fabric.command.RecoveryCommand.StartRecovery;
import io.faultline.fabric.command.RecoveryCommand.StopRecovery;
import io.faultline.fabric.replica.RecoveryJob;
import io.faultline.fabric.replica.RecoveryKind;
import io.faultline.fabric.replica.RecoveryPlan;
import io.faultline.fabric.replica.RecoveryState;
import io.faultline.fabric.replica.RecoveryStep;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.state.FabricState;
import io.faultline.precondition.RecoveryPreconditions;
import io.faultline.ui.lab.actions.Action.Plain;
import io.faultline.ui.lab.actions.Action.Risky;
import io.faultline.ui.lab.actions.Action.Warning;
import java.util.ArrayList;
import java.util.List;

/// What can be done with a recovery plan, and with its run.
public final class RecoveryActions {
    private RecoveryActions() {}

    /// Returns the actions of the plan's job while that runs, and otherwise those of the plan.
    public static List<Action> available(FabricState state, RecoveryPlan plan) {
        return state.replicas().recovery().jobs().reversed().stream()
                .filter(job -> job.plan().equals(plan.name()))
                .findFirst()
                .filter(RecoveryJob::isUnderWay)
                .map(RecoveryActions::of)
                .orElseGet(() -> of(state, plan));
    }

    public static List<Action> of(FabricState state, RecoveryPlan plan) {
        List<Replication> inAzure = plan.vms()
                .flatMap(vm -> state.replicas().of(vm).stream())
                .filter(pair -> state.isAzure(state.vm(pair.replica()).owner()))
                .toList();
        List<Action> actions = new ArrayList<>();
        if (inAzure.stream().anyMatch(pair -> pair.test() != null)) {
            actions.add(new Plain(
                    "Clean Up Test Failover",
                    new RecoveryCommand.FollowUpPlan(plan.name(), FailoverFollowUp.CLEANUP),
                    ""));
        }
        if (inAzure.stream()
                .anyMatch(pair -> pair.ends().replica() == ReplicationState.FAILED_OVER_WAITING_COMPLETION)) {
            actions.add(new Risky(
                    "Commit",
                    new RecoveryCommand.FollowUpPlan(plan.name(), FailoverFollowUp.COMMIT),
                    "",
                    new Warning(
                            "Commit the failover of " + plan + "?",
                            "The other recovery points are deleted.",
                            "Commit",
                            "Cancel")));
        }
        actions.addAll(failovers(state, plan));
        return actions;
    }

    private static List<Action> failovers(FabricState state, RecoveryPlan plan) {
        return List.of(
                new Plain(
                        "Test Failover",
                        new StartRecovery(plan.name(), RecoveryKind.TEST),
                        unless(state, plan, RecoveryKind.TEST)),
                start(
                        state,
                        plan,
                        RecoveryKind.PLANNED,
                        "Planned Failover",
                        "All VMs in the plan shut down first and are down until they start at the recovery site."),
                start(
                        state,
                        plan,
                        RecoveryKind.UNPLANNED,
                        "Failover",
                        "Changes that have not been replicated are lost, even if the primary site recovers."));
    }

    private static Action start(FabricState state, RecoveryPlan plan, RecoveryKind kind, String words, String text) {
        return new Risky(
                words,
                new StartRecovery(plan.name(), kind),
                unless(state, plan, kind),
                new Warning(words + " of all VMs in " + plan + "?", text, "Fail over all VMs", "Cancel"));
    }

    private static String unless(FabricState state, RecoveryPlan plan, RecoveryKind kind) {
        return RecoveryPreconditions.unless(state, plan, kind).orElse("");
    }

    /// A run that waits for a person first of all wants an answer.
    public static List<Action> of(RecoveryJob job) {
        Action stop = new Risky(
                "Stop Plan",
                new StopRecovery(job.id()),
                "",
                new Warning(
                        "Stop the recovery plan " + job.plan() + "?",
                        "Completed steps are not undone. You must perform the remaining steps manually.",
                        "Stop Plan",
                        "Keep running"));
        if (job.state() != RecoveryState.SUSPENDED) {
            return List.of(stop);
        }
        boolean manual = job.step().kind() == RecoveryStep.Kind.MANUAL;
        return List.of(
                new Plain(manual ? "Complete Manual Action" : "Skip and Continue", new ResumeRecovery(job.id()), ""),
                stop);
    }
}
