package io.faultline.ui.lab.forms;

import io.faultline.fabric.HostId;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.actions.Destination;
import io.faultline.ui.lab.actions.HostDestinations;
import io.faultline.ui.lab.wizards.CommandWizard;
import io.faultline.ui.lab.wizards.MoveVmWizard;
import io.faultline.ui.lab.wizards.NewScriptWizard;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Finds the wizard that a menu action opens.
public final class ActionWizards {
    private ActionWizards() {}

    /// Returns the action's wizard in this state, or nothing if the action needs no input.
    public static Optional<CommandWizard> of(Action action, FabricState state, SimTime now) {
        return of(action, state, now, true);
    }

    /// Returns the action's wizard in this state, or nothing if the action needs no input.
    ///
    /// @param forecasts whether it says beforehand which destination is best and which would refuse the move
    public static Optional<CommandWizard> of(Action action, FabricState state, SimTime now, boolean forecasts) {
        return switch (action) {
            case Action.Wizard it -> Optional.of(it.wizard().apply(state));
            case Action.Choose choose -> Optional.of(choice(choose));
            case Action.Move move -> Optional.of(moveRole(state, move, forecasts));
            case Action.MoveVolume move -> Optional.of(moveVolume(state, move, forecasts));
            case Action.MoveHost move ->
                Optional.of(MoveVmWizard.of(
                        state,
                        move.vm(),
                        destination("host", HostDestinations.of(state, move.vm()), forecasts),
                        host -> Optional.ofNullable(HostDestinations.storage(state, move.vm(), host)),
                        forecasts));
            case Action.SaveScript _ -> Optional.of(NewScriptWizard.of(state, now));
            default -> Optional.empty();
        };
    }

    private static CommandWizard choice(Action.Choose action) {
        Optional<Action.Value> current =
                action.values().stream().filter(Action.Value::now).findFirst();
        FieldSpec<Action.Value> field = FormFields.choice(
                "value",
                current.isPresent() ? "Setting" : "Options",
                action.values().stream()
                        .map(value -> FieldOption.of(value, value.words(), value.says())
                                .tagged(value.now() ? "current" : ""))
                        .toList());
        return CommandWizard.of(
                action.title(),
                current.isPresent() ? "Apply" : action.words().replace("…", "").replace(" > ", " "),
                FormSpec.of(current.map(field::withDefault).orElse(field)),
                values -> values.find(field).filter(value -> !value.now()).map(Action.Value::command).stream()
                        .toList());
    }

    private static CommandWizard moveRole(FabricState state, Action.Move move, boolean forecasts) {
        String verb = switch (move.type()) {
            case LIVE -> "Live migrate ";
            case QUICK -> "Quick migrate ";
            case SHUTDOWN, SHUTDOWN_FORCE, TURN_OFF -> "Move ";
        };
        FieldSpec<HostId> node = destination("node", Destination.ofVm(state, move.vm(), move.type()), forecasts);
        return CommandWizard.of(
                verb + move.vm(),
                verb + move.vm(),
                FormSpec.of(node),
                values ->
                        List.of(new OperatorCommand.MoveVirtualMachineRole(move.vm(), values.get(node), move.type())));
    }

    private static CommandWizard moveVolume(FabricState state, Action.MoveVolume move, boolean forecasts) {
        FieldSpec<HostId> node = destination("node", Destination.ofVolume(state, move.volume()), forecasts);
        return CommandWizard.of(
                "Select the coordinator node for " + move.volume(),
                "Move " + move.volume(),
                FormSpec.of(node),
                values -> List.of(new OperatorCommand.MoveCsv(move.volume(), values.get(node))));
    }

    private static FieldSpec<HostId> destination(String noun, List<Destination> destinations, boolean forecasts) {
        List<FieldOption<HostId>> options = forecasts
                ? rated(destinations)
                : FieldOption.all(
                        destinations.stream()
                                .map(Destination::node)
                                .sorted(Comparator.comparing(HostId::name))
                                .toList(),
                        HostId::name);
        return FormFields.choice("destination", "Destination " + noun, options)
                .required("No other " + noun + " is available.");
    }

    private static List<FieldOption<HostId>> rated(List<Destination> destinations) {
        Optional<Destination> best = Destination.best(destinations);
        return destinations.stream()
                .map(each -> FieldOption.of(each.node(), each.node().name(), each.facts())
                        .tagged(best.equals(Optional.of(each)) ? "best possible" : "")
                        .disabledBecause(String.join("\n", each.reasons())))
                .toList();
    }
}
