package io.faultline.ui.lab.wizards;

import io.faultline.fabric.VmId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.RecoveryCommand.AddRecoveryAction;
import io.faultline.fabric.command.RecoveryCommand.AddToRecoveryGroup;
import io.faultline.fabric.command.RecoveryCommand.AppendRecoveryGroup;
import io.faultline.fabric.command.RecoveryCommand.NewRecoveryPlan;
import io.faultline.fabric.replica.RecoveryAction;
import io.faultline.fabric.replica.RecoveryPlan;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.form.FormValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Creates a recovery plan: its VMs, the order in which they start, and an optional manual action.
public final class RecoveryPlanWizard {
    private static final int NOT_INCLUDED = 0;
    private static final List<FieldOption<Integer>> GROUPS = FieldOption.all(
            IntStream.rangeClosed(NOT_INCLUDED, RecoveryPlan.MOST_GROUPS)
                    .boxed()
                    .toList(),
            number -> number == NOT_INCLUDED ? "Not included" : "Group " + number);

    private RecoveryPlanWizard() {}

    /// Returns the VMs that a plan can contain: the original VM of each relationship that both servers know.
    public static List<VmId> candidates(FabricState state) {
        return state.replicas().current().stream()
                .filter(Replication::isWhole)
                .map(pair -> pair.primary().index() < pair.replica().index() ? pair.primary() : pair.replica())
                .toList();
    }

    public static CommandWizard create(FabricState state) {
        FieldSpec<String> name = FormFields.text("name", "Name")
                .withDefault(WizardChecks.unusedName(
                        "Plan%d", text -> state.replicas().recovery().plan(text).isPresent()))
                .validate(
                        text -> state.replicas().recovery().plan(text).isEmpty(),
                        "A plan with this name already exists.");
        FieldSpec<String> manualAction = FormFields.text("manualAction", "Manual action (first step)")
                .optional()
                .help("Optional. The plan pauses until you confirm that this action is complete.");
        Map<VmId, FieldSpec<Integer>> groups = new LinkedHashMap<>();
        for (VmId vm : candidates(state)) {
            groups.put(
                    vm,
                    FormFields.dropDown("group" + vm.index(), vm.title(), GROUPS)
                            .withDefault(1)
                            .halfWidth());
        }
        List<FieldSpec<?>> fields = new ArrayList<>(List.of(name, manualAction, FormFields.heading("Start order")));
        fields.addAll(groups.values());
        FormSpec form = FormSpec.of(fields)
                .check(values -> startOrder(values, groups).isEmpty()
                        ? Optional.of("Add at least one VM to the plan.")
                        : Optional.empty());
        return CommandWizard.of(
                "New recovery plan",
                "Create",
                form,
                values -> commands(values.get(name), startOrder(values, groups), values.get(manualAction)));
    }

    /// Returns the VMs of each group that is not empty.
    private static List<List<VmId>> startOrder(FormValues values, Map<VmId, FieldSpec<Integer>> groups) {
        Map<Integer, List<VmId>> byGroup = new TreeMap<>();
        groups.forEach((vm, group) -> byGroup.computeIfAbsent(values.get(group), _ -> new ArrayList<>())
                .add(vm));
        byGroup.remove(NOT_INCLUDED);
        return List.copyOf(byGroup.values());
    }

    private static List<Command> commands(String plan, List<List<VmId>> order, String manualAction) {
        List<Command> commands = new ArrayList<>();
        commands.add(new NewRecoveryPlan(plan, order.getFirst()));
        for (int group = 2; group <= order.size(); group++) {
            commands.add(new AppendRecoveryGroup(plan));
            commands.add(new AddToRecoveryGroup(plan, group, order.get(group - 1)));
        }
        if (!manualAction.isEmpty()) {
            commands.add(new AddRecoveryAction(plan, 1, true, new RecoveryAction(manualAction, "")));
        }
        return commands;
    }
}
