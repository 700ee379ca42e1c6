package io.faultline.ui.workshop.requirements;

import static io.faultline.advisor.ScenarioField.AVERAGE_WRITES;
import static io.faultline.advisor.ScenarioField.LARGEST_VM;
import static io.faultline.advisor.ScenarioField.VCPUS;
import static io.faultline.advisor.ScenarioField.VM_COUNT;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;
import static io.faultline.advisor.ScenarioField.WRITES;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Workload;
import io.faultline.planning.environment.TierMatcher;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.workshop.edit.GroupProperties;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.text.Wording;
import io.faultline.ui.course.Question;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.today.ScopeTable;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists the groups of VMs that have their own requirements, and edits one at a time.
public final class GroupsDialog {

    private final FlowState state;
    private final Div list = Pieces.div("field-rows");
    private final ActionStatus status = new ActionStatus();
    private final Paragraph otherVms = Controls.hint("");
    private final NativeButton add = Controls.button("Add group", "", this::addGroup);
    /// Rows are updated in place, so that the focus can return to their buttons.
    private final List<GroupRow> rows = new ArrayList<>();

    private record GroupRow(Span name, Span summary, NativeButton edit, NativeButton remove) {}

    private GroupsDialog(FlowState state) {
        this.state = state;
    }

    public static void open(FlowState state) {
        new GroupsDialog(state).show();
    }

    private void show() {
        NativeButton assign = Controls.button("Assign VMs", "", () -> ScopeTable.open(state));
        assign.setVisible(state.inputs().environment().isPresent());
        Div actions = Pieces.div("flow-row", add, assign, status);
        actions.setVisible(state.canEdit());
        state.observe(list, this::refresh);
        new FlowDialog(
                        "Targets per group",
                        Controls.hint(
                                "A group, such as your databases, can have stricter targets than all VMs, or be left out of a requirement."),
                        list,
                        otherVms,
                        actions)
                .open();
    }

    private void refresh() {
        List<Workload> groups = state.inputs().given().workloads();
        while (rows.size() > groups.size()) {
            rows.removeLast();
            list.remove(list.getComponentAt(rows.size()));
        }
        for (int index = 0; index < groups.size(); index++) {
            GroupRow row = index < rows.size() ? rows.get(index) : addRow(index);
            Workload group = groups.get(index);
            String needs = Stream.concat(
                            Stream.of(Wording.needs(group.demands())).filter(own -> !own.isEmpty()),
                            state.inputs().given().wanted().stream()
                                    .filter(group::isExemptFrom)
                                    .map(need -> "Left out of: " + ScenarioTerms.title(need)))
                    .collect(Collectors.joining("; "));
            row.name().setText(group.name() + size(group));
            row.summary().setText(needs.isEmpty() ? "Same requirements as all VMs" : needs);
            row.edit().setAriaLabel(row.edit().getText() + " " + group.name());
            row.remove().setAriaLabel("Remove " + group.name());
        }
        otherVms.setText(assessed(TierMatcher.OTHER_VMS)
                .map(rest -> rest.name() + size(rest))
                .orElse(""));
    }

    private String size(Workload group) {
        Optional<Workload> sized =
                state.inputs().environment().isPresent() ? assessed(group.name()) : Optional.of(group);
        return sized.map(one -> one.vms()
                                .optional()
                                .map(count -> ", " + Plural.of(count, "VM"))
                                .orElse("")
                        + one.memory()
                                .optional()
                                .map(bytes -> ", " + Units.memory(bytes))
                                .orElse(""))
                .orElse(", no VMs assigned");
    }

    private Optional<Workload> assessed(String name) {
        return state.inputs().scenario().workloads().stream()
                .filter(group -> group.name().equals(name))
                .findFirst();
    }

    private GroupRow addRow(int index) {
        var row = new GroupRow(
                Pieces.span("field-label", ""),
                Pieces.span("dim", ""),
                Controls.link(state.canEdit() ? "Edit" : "Show", () -> edit(index)),
                Controls.link("Remove", () -> remove(index)));
        row.remove().setVisible(state.canEdit());
        rows.add(row);
        list.add(
                new SettingRow(Pieces.div("grow field-segments", row.name(), row.summary()), row.edit(), row.remove()));
        return row;
    }

    private void addGroup() {
        state.edit(GroupProperties::add)
                .ifPresentOrElse(
                        status::fail,
                        () -> edit(state.inputs().given().workloads().size() - 1));
    }

    private void remove(int index) {
        Scenario given = state.inputs().given();
        var group = new GroupProperties(given, index);
        new Question(
                        "Remove the group “" + group.name().read(given) + "”?",
                        "Its VMs then have only the requirements for all VMs.",
                        "Cancel",
                        "Remove",
                        () -> {
                            state.edit(group::remove).ifPresent(status::fail);
                            add.focus();
                        })
                .open();
    }

    private void edit(int index) {
        var group = new GroupProperties(state.inputs().given(), index);
        var binder = new ScenarioBinder(state);
        TextField name = binder.name("Group name", group.name());
        name.setAutofocus(true);
        Div fields = Pieces.div(
                "field-grid",
                name,
                binder.select("Type", group.kind(), List.of(Workload.Kind.values()), ScenarioTerms::kind),
                binder.yesOrNo("Application-level replication", group.applicationReplication()));
        if (state.inputs().environment().isEmpty()) {
            fields.add(
                    binder.quantity("Number of VMs", group.vms(), VM_COUNT::type, List.of("1", "2", "4", "10", "50")),
                    binder.quantity("Total VM memory", group.memory(), VM_MEMORY::type, LARGEST_VM.suggestions()),
                    binder.quantity("Total vCPUs", group.vcpus(), VCPUS::type, List.of("2", "4", "8", "16", "64")),
                    binder.quantity(
                            "Total size of VM disks", group.storage(), VM_STORAGE::type, VM_STORAGE.suggestions()));
        }
        fields.add(
                binder.quantity("Peak write rate", group.writes(), WRITES::type, WRITES.suggestions()),
                binder.quantity(
                        "Average write rate",
                        group.averageWrites(),
                        AVERAGE_WRITES::type,
                        AVERAGE_WRITES.suggestions()));
        Div needs = Pieces.div("field-rows");
        for (Need need : Need.values()) {
            needs.add(new RequirementRow(state, group.demand(need), true));
        }
        for (Need need : state.inputs().given().wanted()) {
            if (need.allowsExemption()) {
                needs.add(new SettingRow(binder.checkbox(
                        "Leave this group out of: " + ScenarioTerms.title(need),
                        group.demand(need).exempt())));
            }
        }
        new FlowDialog(
                        "Group",
                        fields,
                        Controls.hint(
                                "The requirements for all VMs also apply, unless you leave the group out. Enter only what is stricter."),
                        needs)
                .wide()
                .open();
    }
}
