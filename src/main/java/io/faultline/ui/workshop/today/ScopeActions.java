package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.select.Select;
import io.faultline.advisor.Workload;
import io.faultline.planning.environment.TierMatcher;
import io.faultline.planning.environment.Tiers;
import io.faultline.planning.environment.migration.VmScope;
import io.faultline.planning.workshop.ScopedVm;
import io.faultline.planning.workshop.TierRule;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.requirements.GroupsDialog;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Leaves out, includes or assigns the selected VMs, or without a selection those that match the filter.
final class ScopeActions extends Div {

    private final FlowState state;
    private final boolean wholeCluster;
    private final Runnable finished;
    private final NativeButton leaveOut = Controls.button("", "", () -> changeScope(true));
    private final NativeButton include = Controls.button("", "", () -> changeScope(false));
    private final Select<String> group = new Select<>();
    private final NativeButton assign = Controls.button("", "", this::assign);
    private final ActionStatus status = new ActionStatus();
    private List<String> groups = List.of();
    private List<ScopedVm> vms = List.of();
    private boolean selected;
    private String filter = "";

    /// Creates the buttons.
    ///
    /// @param wholeCluster whether the filter applies to all VMs, so that it can become a rule
    ScopeActions(FlowState state, boolean wholeCluster, Runnable finished) {
        this.state = state;
        this.wholeCluster = wholeCluster;
        this.finished = finished;
        addClassNames("flow-row", "today-vm-actions");
        group.setAriaLabel("Group");
        status.getElement().setAttribute("tabindex", "-1");
        add(leaveOut, include, group, assign, Controls.link("Edit groups", () -> GroupsDialog.open(state)), status);
    }

    void show(List<ScopedVm> targets, boolean bySelection, String filterText) {
        vms = targets;
        selected = bySelection;
        filter = filterText;
        List<String> names =
                state.inputs().given().workloads().stream().map(Workload::name).toList();
        if (!names.equals(groups)) {
            groups = names;
            group.setItems(Stream.concat(names.stream(), Stream.of(TierMatcher.OTHER_VMS))
                    .distinct()
                    .toList());
            group.setValue(names.isEmpty() ? TierMatcher.OTHER_VMS : names.getLast());
        }
        group.setVisible(!groups.isEmpty());
        assign.setVisible(!groups.isEmpty());
        label(
                leaveOut,
                "Leave out",
                selected || !filter.isEmpty() || !wholeCluster ? names(true).size() : 0);
        label(include, "Include", names(false).size());
        label(assign, "Assign", vms.size());
    }

    private void label(NativeButton button, String verb, int count) {
        String noun = selected ? "selected VM" : filter.isEmpty() ? "VM" : "matching VM";
        button.setText(count == 0 ? verb : verb + " " + Plural.grouped(count, noun));
        button.setEnabled(count > 0);
    }

    private List<String> names(boolean inScope) {
        return vms.stream()
                .filter(vm -> vm.inScope() == inScope)
                .map(ScopedVm::name)
                .toList();
    }

    private void changeScope(boolean out) {
        VmScope scope = VmScope.of(state.inputs().environment().orElseThrow());
        List<String> names = names(out);
        if (out && names.size() == scope.inScope().size()) {
            status.fail("At least one VM must stay in scope.");
            return;
        }
        report(
                (out ? "Left out " : "Included ") + Plural.grouped(names.size(), "VM") + ".",
                state.edit(scenario -> out ? VmScope.leaveOut(scenario, names) : scope.include(scenario, names)));
    }

    private void assign() {
        var rule = new TierRule(state.inputs().cluster(), filter, group.getValue());
        List<String> names = vms.stream().map(ScopedVm::name).toList();
        boolean asRule = wholeCluster && !selected && vms.stream().allMatch(vm -> vm.matchesAsRule(filter));
        report(
                "Assigned " + Plural.grouped(names.size(), "VM") + " to " + rule.tier() + ".",
                asRule
                        ? state.change(context -> context.facilitation().addTierRule(context.id(), rule))
                        : state.edit(scenario -> Tiers.assign(scenario, rule.tier(), names)));
    }

    /// Moves the focus to the result, because the button that had it may now be disabled.
    private void report(String done, Optional<String> refusal) {
        refusal.ifPresentOrElse(status::fail, () -> status.show(done));
        finished.run();
        status.getElement().callJsFunction("focus");
    }
}
