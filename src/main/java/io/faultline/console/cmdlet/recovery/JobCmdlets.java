package io.faultline.console.cmdlet.recovery;

import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.RecoveryCommand;
import io.faultline.fabric.command.ReplicationCommand;
import io.faultline.fabric.replica.RecoveryKind;
import io.faultline.fabric.replica.Replication;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/// A recovery plan runs, and what is done after it.
public final class JobCmdlets {
    private static final String OF = " -RecoveryPlan Evening";

    private static final Parameter NETWORK = Parameter.of(
            "AzureVMNetworkId",
            Names.OTHER,
            "Specifies the Azure network for the test failover. A test always uses its own network. This parameter has no effect in this simulator.");
    private static final Parameter COMMENT = Parameter.of(
                    "Comment", Names.OTHER, "Specifies a comment. This parameter has no effect in this simulator.")
            .called("Comments");

    private JobCmdlets() {}

    /// Returns whether a parameter may be written without a value, because earlier releases declared it as a switch.
    public static boolean wasSwitch(Parameter parameter) {
        return parameter.equals(NETWORK);
    }

    public static List<Cmdlet> all() {
        return List.of(
                start(
                        RecoveryKind.TEST,
                        "Starts a test failover of a recovery plan by using test copies of its virtual machines. The production virtual machines keep running.",
                        NETWORK),
                start(
                        RecoveryKind.PLANNED,
                        "Starts a planned failover of a recovery plan. All virtual machines are shut down, their final changes are replicated, and the replicas are started group by group."),
                start(
                        RecoveryKind.UNPLANNED,
                        "Starts an unplanned failover of a recovery plan and starts its virtual machines group by group. Primary virtual machines that are still reachable are shut down first.",
                        Parameter.flag(
                                        "PerformSourceSideAction",
                                        "Shuts down the primary virtual machines if possible. This simulator always does so.")
                                .called("PerformSourceSideActions")),
                after(
                        "Start-AzRecoveryServicesAsrTestFailoverCleanupJob",
                        "Cleans up a test failover by deleting the test virtual machines.",
                        "TestFailoverCleanup",
                        (_, r) -> Stream.of(new ReplicationCommand.StopFailover(r.replica())),
                        (before, after) -> before.test() != null && after.test() == null,
                        COMMENT),
                after(
                        "Start-AzRecoveryServicesAsrCommitFailoverJob",
                        "Commits the failover of all virtual machines in a recovery plan and deletes their other recovery points.",
                        "CommitFailover",
                        (_, r) -> Stream.of(new ReplicationCommand.CompleteFailover(r.replica())),
                        (before, after) -> before.failover() != null && !before.equals(after)),
                after(
                        "Update-AzRecoveryServicesAsrProtectionDirection",
                        "Reverses replication for all virtual machines in a recovery plan after a failover.",
                        "ReverseReplication",
                        JobCmdlets::reverse,
                        (before, after) -> after.isPrimary(before.replica())),
                Cmdlet.of(
                        "Get-AzRecoveryServicesAsrJob",
                        Module.SITE_RECOVERY,
                        "Gets recovery plan jobs, including their progress and what they are waiting for.",
                        "Get-AzRecoveryServicesAsrJob",
                        (Body.Query) RecoveryRows::jobs,
                        Parameter.whole("Id", 1, Integer.MAX_VALUE, "Specifies the ID of a job whose steps to get.")
                                .at(0),
                        RecoveryJobObjects.parameter(),
                        Parameter.choice(
                                "State",
                                "System.String",
                                new Object[] {
                                    "NotStarted",
                                    "InProgress",
                                    "Succeeded",
                                    "PartiallySucceeded",
                                    "Other",
                                    "Failed",
                                    "Cancelled",
                                    "Suspended"
                                },
                                "Lists only the jobs in this state.")),
                job(
                        "Resume-AzRecoveryServicesAsrJob",
                        "Resumes a waiting job, either by confirming that the pending action is complete or by skipping it.",
                        RecoveryCommand.ResumeRecovery::new,
                        COMMENT),
                job(
                        "Stop-AzRecoveryServicesAsrJob",
                        "Stops a recovery plan job. Completed steps are not rolled back.",
                        RecoveryCommand.StopRecovery::new));
    }

    private static Cmdlet start(RecoveryKind kind, String synopsis, Parameter... more) {
        String name = "Start-AzRecoveryServicesAsr" + kind + "Job";
        List<Parameter> parameters = Stream.concat(
                        Stream.of(
                                kind == RecoveryKind.TEST
                                        ? PlanCmdlets.plan()
                                        : PlanCmdlets.plan().required(),
                                FailoverDirection.parameter()),
                        Stream.of(more))
                .toList();
        Body.Action body = RecoveryJobObjects.starting(call -> {
            List<String> plans = plans(call);
            plans.forEach(plan -> FailoverDirection.validate(call, plan));
            return plans.stream()
                    .<Command>map(plan -> new RecoveryCommand.StartRecovery(plan, kind))
                    .toList();
        });
        return new Cmdlet(name, Module.SITE_RECOVERY, synopsis, name + OF, parameters, body);
    }

    /// Returns the plans to start. Earlier releases read `-AzureVMNetworkId Evening` as a switch and a plan.
    static List<String> plans(Call call) {
        List<String> plans = call.has(PlanCmdlets.PLAN) ? PlanCmdlets.names(call) : call.texts(NETWORK.name());
        if (plans.isEmpty()) {
            throw call.oneSet();
        }
        return plans;
    }

    private static Cmdlet after(
            String name,
            String synopsis,
            String jobType,
            BiFunction<Call, Replication, Stream<Command>> commands,
            BiPredicate<Replication, Replication> succeeded,
            Parameter... more) {
        Body.Action body = Body.returning(
                call -> PlanCmdlets.names(call).stream()
                        .flatMap(plan -> RecoveryRows.replications(call, plan).stream())
                        .flatMap(r -> commands.apply(call, r))
                        .toList(),
                (before, after, _) -> RecoveryJobObjects.completed(
                        after,
                        jobType,
                        PlanCmdlets.names(before).stream()
                                .filter(plan -> RecoveryRows.replications(before, plan).stream()
                                        .allMatch(r -> after.state()
                                                .replicas()
                                                .of(r.replica())
                                                .filter(next -> succeeded.test(r, next))
                                                .isPresent()))));
        List<Parameter> parameters = Stream.concat(
                        Stream.of(PlanCmdlets.plan().required(), FailoverDirection.parameter()), Stream.of(more))
                .toList();
        return new Cmdlet(name, Module.SITE_RECOVERY, synopsis, name + OF, parameters, body);
    }

    /// After a planned failover both sides are alike; after another one the old primary has to agree first.
    private static Stream<Command> reverse(Call call, Replication r) {
        Command reverse = new ReplicationCommand.ReverseReplication(r.replica(), null);
        return r.failover() == null || r.failover().planned() || FailoverDirection.targetsAzure(call, r)
                ? Stream.of(reverse)
                : Stream.of(
                        new ReplicationCommand.BecomeReplica(r.primary()),
                        reverse,
                        new ReplicationCommand.StartInitialReplication(r.replica(), null, false));
    }

    private static Cmdlet job(String name, String synopsis, Function<Integer, Command> command, Parameter... more) {
        Parameter id = Parameter.whole(
                        "Id",
                        1,
                        Integer.MAX_VALUE,
                        "Specifies the job ID, as returned by Get-AzRecoveryServicesAsrJob.")
                .at(0);
        List<Parameter> parameters = Stream.concat(Stream.of(id, RecoveryJobObjects.parameter()), Stream.of(more))
                .toList();
        return new Cmdlet(
                name,
                Module.SITE_RECOVERY,
                synopsis,
                name + " -Id 1",
                parameters,
                RecoveryJobObjects.controlling(command));
    }
}
