package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.migration.MigrationPlan;
import io.faultline.planning.environment.migration.VmReadiness;
import io.faultline.planning.environment.migration.VmScope;
import io.faultline.planning.workshop.TierRule;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// What applies to many VMs at once: whether powered-off VMs are sized, VMware appliances, and the group rules.
final class ScopeSettings extends Div {

    private final FlowState state;
    private final Checkbox poweredOff = new Checkbox("Size powered-off VMs as running");
    private final Div suggestions = Pieces.div("today-details");
    private final ActionStatus status = new ActionStatus();
    private List<Object> shown = List.of();

    ScopeSettings(FlowState state) {
        this.state = state;
        addClassName("today-details");
        status.getElement().setAttribute("tabindex", "-1");
        poweredOff.setReadOnly(!state.canEdit());
        poweredOff.addValueChangeListener(change -> {
            EnvironmentOptions before = state.inputs().options();
            var options = new EnvironmentOptions(before.cluster(), change.getValue(), before.secondSite());
            if (!options.equals(before)) {
                state.change(context -> context.facilitation().setOptions(context.id(), options))
                        .ifPresent(status::fail);
            }
        });
        add(
                Pieces.div(
                        "flow-heading",
                        Controls.hint("VMs that are left out still count today, but no design has capacity for them."),
                        poweredOff),
                suggestions,
                status);
        state.observe(this, this::refresh);
    }

    private void refresh() {
        WorkshopInputs inputs = state.inputs();
        poweredOff.setValue(inputs.options().includePoweredOff());
        List<VmReadiness> appliances = inputs.environment()
                .flatMap(MigrationPlan::of)
                .map(MigrationPlan::appliances)
                .orElse(List.of());
        List<TierRule> rules = inputs.answers().tierRules().stream()
                .filter(rule -> rule.cluster().equals(inputs.cluster()))
                .toList();
        List<Object> content = List.of(appliances, rules, inputs.problem());
        if (content.equals(shown)) {
            return;
        }
        shown = content;
        suggestions.removeAll();
        // The scope itself can be why there is no environment, and then the table is empty.
        if (!inputs.problem().isEmpty() && !inputs.given().outOfScope().isEmpty()) {
            suggestions.add(row(
                    inputs.problem(),
                    "Include all VMs",
                    "All VMs are in scope.",
                    () -> state.edit(scenario -> scenario.withOutOfScope(List.of()))));
        }
        if (!appliances.isEmpty()) {
            String count = Plural.grouped(appliances.size(), "appliance");
            suggestions.add(row(
                    "Likely VMware appliances, which Hyper-V does not need: "
                            + appliances.stream()
                                    .map(vm -> vm.name() + " (" + vm.appliance() + ")")
                                    .collect(Collectors.joining(", ")),
                    "Leave out " + count,
                    "Left out " + count + ".",
                    () -> state.edit(scenario -> VmScope.leaveOut(
                            scenario, appliances.stream().map(VmReadiness::name).toList()))));
        }
        if (!rules.isEmpty()) {
            Div list = Pieces.div(
                    "today-details",
                    Controls.hint(
                            "They apply in this order to new VMs of a later import. Removing a rule changes no VM's group."));
            rules.forEach(rule -> list.add(row(
                    (rule.filter().isEmpty() ? "All VMs" : "VMs that match “" + rule.filter() + "”") + ": "
                            + rule.tier(),
                    "Remove rule",
                    "The rule was removed.",
                    () -> state.change(context -> context.facilitation().removeTierRule(context.id(), rule)))));
            suggestions.add(new NativeDetails(Plural.of(rules.size(), "group rule"), list));
        }
    }

    /// The button disappears once it has worked, so the focus moves to its result.
    private Div row(String text, String verb, String done, Supplier<Optional<String>> change) {
        NativeButton button = Controls.button(verb, "small", () -> {
            change.get().ifPresentOrElse(status::fail, () -> status.show(done));
            status.getElement().callJsFunction("focus");
        });
        button.getElement().setAttribute("aria-description", text);
        button.setVisible(state.canEdit());
        return Pieces.div("flow-row", new Span(text), button);
    }
}
