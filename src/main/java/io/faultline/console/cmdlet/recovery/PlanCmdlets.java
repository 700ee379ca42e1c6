package io.faultline.console.cmdlet.recovery;

import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Kind;
import io.faultline.fabric.VmId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.RecoveryCommand;
import io.faultline.fabric.replica.RecoveryAction;
import io.faultline.fabric.replica.RecoveryPlan;
import io.faultline.fabric.replica.Replication;
import java.util.List;
import java.util.Optional;

/// Recovery plans are written and shown (`14_site_recovery/Recovery plans`).
public final class PlanCmdlets {
    static final String PLAN = "RecoveryPlan";
    private static final String ITEM = "ReplicationProtectedItem";

    private PlanCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "New-AzRecoveryServicesAsrRecoveryPlan",
                        Module.SITE_RECOVERY,
                        "Creates a recovery plan with one group of virtual machines. No Recovery Services vault is required in this simulator.",
                        "New-AzRecoveryServicesAsrRecoveryPlan -Name Evening -ReplicationProtectedItem SQL01",
                        Body.returning(
                                call -> List.of(new RecoveryCommand.NewRecoveryPlan(
                                        call.text("Name").orElse(""), vms(call, ITEM))),
                                (before, after, _) -> RecoveryJobObjects.completed(
                                        after,
                                        "CreateRecoveryPlan",
                                        before.texts("Name").stream()
                                                .filter(plan -> find(before, plan)
                                                                .isEmpty()
                                                        && find(after, plan).isPresent()))),
                        Parameter.of("Name", Names.OTHER, "Specifies the name of the recovery plan.")
                                .at(0)
                                .required(),
                        Parameter.of(
                                        ITEM,
                                        Names.VM,
                                        "Specifies the names of the replicated virtual machines to include.")
                                .required()
                                .list()),
                Cmdlet.of(
                        "Get-AzRecoveryServicesAsrRecoveryPlan",
                        Module.SITE_RECOVERY,
                        "Gets recovery plans and their groups.",
                        "Get-AzRecoveryServicesAsrRecoveryPlan",
                        (Body.Query) RecoveryRows::plans,
                        Parameter.of(
                                        "Name",
                                        Names.RECOVERY_PLAN,
                                        "Specifies the recovery plan. By default, all are returned.")
                                .at(0)
                                .called("FriendlyName")),
                Cmdlet.of(
                        "Edit-AzRecoveryServicesAsrRecoveryPlan",
                        Module.SITE_RECOVERY,
                        "Changes the groups, virtual machines or actions of a recovery plan. Changes take effect immediately. In Azure, they require Update-AzRecoveryServicesAsrRecoveryPlan, and actions are edited only in the portal.",
                        "Edit-AzRecoveryServicesAsrRecoveryPlan -RecoveryPlan Evening -AppendGroup",
                        Body.returning(
                                call -> names(call).stream()
                                        .flatMap(plan -> edit(call, plan).stream())
                                        .toList(),
                                (_, after, _) -> RecoveryRows.groups(names(after).stream()
                                        .flatMap(plan -> find(after, plan).stream())
                                        .toList())),
                        plan().required(),
                        Parameter.flag(
                                "AppendGroup", "Adds a group at the end of the plan. A plan can have up to 7 groups."),
                        Parameter.whole(
                                "RemoveGroup",
                                1,
                                RecoveryPlan.MOST_GROUPS,
                                "Specifies the number of the group to remove."),
                        Parameter.whole(
                                "Group", 1, RecoveryPlan.MOST_GROUPS, "Specifies the number of the group to change."),
                        Parameter.of(
                                        "AddProtectedItem",
                                        Names.VM,
                                        "Specifies the virtual machines to add to the group that -Group specifies.")
                                .list()
                                .called("AddProtectedItems"),
                        Parameter.of(
                                        "RemoveProtectedItem",
                                        Names.VM,
                                        "Specifies the virtual machines to remove from the plan.")
                                .list()
                                .called("RemoveProtectedItems"),
                        Parameter.of(
                                "AddAction",
                                Names.OTHER,
                                "Specifies a manual action that follows the group that -Group specifies. The plan waits until the action is complete."),
                        Parameter.of(
                                "Task",
                                Names.TASK,
                                "Specifies a scheduled task that performs the action automatically."),
                        Parameter.flag("Before", "Runs the action before the group starts."),
                        Parameter.of("RemoveAction", Names.OTHER, "Specifies the action to remove.")),
                Cmdlet.of(
                        "Update-AzRecoveryServicesAsrRecoveryPlan",
                        Module.SITE_RECOVERY,
                        "Returns a completed job for saving a recovery plan. In this simulator, Edit-AzRecoveryServicesAsrRecoveryPlan has already saved the changes.",
                        "Update-AzRecoveryServicesAsrRecoveryPlan -RecoveryPlan Evening",
                        (Body.Query) call -> RecoveryJobObjects.completed(
                                call,
                                "UpdateRecoveryPlan",
                                names(call).stream()
                                        .map(plan ->
                                                RecoveryRows.plan(call, plan).name())),
                        plan().required()),
                Cmdlet.of(
                        "Remove-AzRecoveryServicesAsrRecoveryPlan",
                        Module.SITE_RECOVERY,
                        "Removes a recovery plan. Replication of its virtual machines continues.",
                        "Remove-AzRecoveryServicesAsrRecoveryPlan -RecoveryPlan Evening",
                        Body.returning(
                                call -> names(call).stream()
                                        .<Command>map(RecoveryCommand.RemoveRecoveryPlan::new)
                                        .toList(),
                                (before, after, _) -> RecoveryJobObjects.completed(
                                        after,
                                        "DeleteRecoveryPlan",
                                        names(before).stream()
                                                .filter(plan -> find(before, plan)
                                                                .isPresent()
                                                        && find(after, plan).isEmpty()))),
                        plan().required().called("InputObject", "Name")));
    }

    static Parameter plan() {
        return Parameter.of(PLAN, Names.RECOVERY_PLAN, "Specifies the recovery plan, as a name or an object.")
                .list()
                .called("InputObject")
                .at(0)
                .piped(Kind.RECOVERY_PLAN);
    }

    /// Returns each plan once: Get-AzRecoveryServicesAsrRecoveryPlan writes one object per group.
    static List<String> names(Call call) {
        return call.texts(PLAN).stream().distinct().toList();
    }

    private static Optional<RecoveryPlan> find(Call call, String name) {
        return call.state().replicas().recovery().plan(name);
    }

    /// Each by the older one of its two sides, on whichever it runs now.
    private static List<VmId> vms(Call call, String parameter) {
        return call.texts(parameter).stream()
                .flatMap(name -> Lookup.vms(call, name).stream())
                .map(vm ->
                        call.state().replicas().of(vm).map(PlanCmdlets::older).orElse(vm))
                .distinct()
                .toList();
    }

    static VmId older(Replication r) {
        return r.primary().index() < r.replica().index() ? r.primary() : r.replica();
    }

    private static List<Command> edit(Call call, String plan) {
        Optional<Integer> group = call.number("Group").map(Number::intValue);
        List<Command> all = List.of(
                        call.has("AppendGroup")
                                ? Optional.<Command>of(new RecoveryCommand.AppendRecoveryGroup(plan))
                                : Optional.<Command>empty(),
                        call.number("RemoveGroup")
                                .<Command>map(
                                        number -> new RecoveryCommand.RemoveRecoveryGroup(plan, number.intValue())),
                        group.filter(number -> call.has("AddProtectedItem"))
                                .<Command>map(number -> new RecoveryCommand.AddToRecoveryGroup(
                                        plan, number, vms(call, "AddProtectedItem"))),
                        call.has("RemoveProtectedItem")
                                ? Optional.<Command>of(new RecoveryCommand.RemoveFromRecoveryPlan(
                                        plan, vms(call, "RemoveProtectedItem")))
                                : Optional.<Command>empty(),
                        group.flatMap(number -> call.text("AddAction")
                                .<Command>map(action -> new RecoveryCommand.AddRecoveryAction(
                                        plan,
                                        number,
                                        call.has("Before"),
                                        new RecoveryAction(
                                                action, call.text("Task").orElse(""))))),
                        call.text("RemoveAction")
                                .<Command>map(action -> new RecoveryCommand.RemoveRecoveryAction(plan, action)))
                .stream()
                .flatMap(Optional::stream)
                .toList();
        if (all.size() != 1) {
            throw call.oneSet();
        }
        return all;
    }
}
