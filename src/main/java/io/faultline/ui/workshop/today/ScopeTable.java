package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.planning.result.current.EnvironmentFinding;
import io.faultline.planning.workshop.ScopedVm;
import io.faultline.planning.workshop.TierRule;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.environment.Tables;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.units.Units;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The table of a cluster's VMs, in which the facilitator sets their scope and group.
@StyleSheet("flow-today.css")
public final class ScopeTable extends Div {

    private static final int PAGE_SIZE = 25;
    private static final String UNKNOWN = "Unknown";

    private final FlowState state;
    private final TextField filter = new TextField("Filter VMs");
    private final ScopeActions actions;
    private final Div rows = Pieces.div("today-vm-rows");
    private final Span range = new Span();
    private final NativeButton previous = Controls.button("Previous", "small", () -> turn(-1));
    private final NativeButton next = Controls.button("Next", "small", () -> turn(1));
    private final Set<String> selected = new HashSet<>();

    /// The VMs of a finding with their reasons; empty to show all VMs.
    private final Map<String, String> reasons;

    private List<ScopedVm> vms = List.of();
    private List<ScopedVm> matching = List.of();

    private int page;

    private ScopeTable(FlowState state, Map<String, String> reasons) {
        this.state = state;
        this.reasons = reasons;
        actions = new ScopeActions(state, reasons.isEmpty(), this::clearSelection);
        addClassName("today-details");
        filter.setHelperText(
                "Part of a name, host, operating system or group, a pattern such as SQL*, or a status such as Powered off");
        filter.setWidthFull();
        filter.setVisible(reasons.isEmpty() || reasons.size() > PAGE_SIZE);
        filter.setMaxLength(TierRule.LONGEST_FILTER);
        filter.setValueChangeMode(ValueChangeMode.LAZY);
        filter.addValueChangeListener(_ -> {
            page = 0;
            clearSelection();
        });
        actions.setVisible(state.canEdit());
        add(filter, actions, rows, Pieces.div("flow-row", previous, next, range));
        state.observe(this, () -> state.inputs().revision(), _ -> refresh());
    }

    /// Opens the table of all VMs.
    public static void open(FlowState state) {
        var dialog = new FlowDialog("VMs and scope", new ScopeSettings(state), new ScopeTable(state, Map.of()));
        dialog.setHeight("100%"); // keeps the filter in place while the rows change
        dialog.wide().open();
    }

    static void open(FlowState state, EnvironmentFinding finding) {
        new FlowDialog(finding.title(), new ScopeTable(state, finding.vms()))
                .wide()
                .open();
    }

    private void refresh() {

        List<ScopedVm> before = vms;
        vms = ScopedVm.allOf(state.inputs()).stream()
                .filter(vm -> reasons.isEmpty() || reasons.containsKey(vm.name()))
                .toList();
        if (vms.isEmpty() || !vms.equals(before)) {
            draw();
        }
        showActions();
    }

    private void clearSelection() {
        selected.clear();
        draw();
    }

    private void turn(int pages) {
        page += pages;
        draw();
    }

    private void draw() {
        matching =
                vms.stream().filter(vm -> vm.matches(filter.getValue().strip())).toList();
        selected.retainAll(matching.stream().map(ScopedVm::name).collect(Collectors.toSet()));
        page = Math.clamp(page, 0, Math.max(0, (matching.size() - 1) / PAGE_SIZE));
        int from = page * PAGE_SIZE;
        int to = Math.min(matching.size(), from + PAGE_SIZE);
        Map<String, Function<ScopedVm, Object>> columns = columns();
        NativeTable table = Controls.table(columns.keySet().toArray(String[]::new));
        matching.subList(from, to)
                .forEach(vm -> Controls.addRow(
                        table,
                        columns.values().stream()
                                .map(column -> column.apply(vm))
                                .toArray()));
        rows.removeAll();
        rows.add(Tables.scrolling("Virtual machines", table));
        range.setText(
                matching.isEmpty()
                        ? "No VM matches the filter."
                        : Units.count(from + 1) + " to " + Units.count(to) + " of " + Units.count(matching.size()));
        previous.setEnabled(page > 0);
        next.setEnabled(to < matching.size());
        showActions();
    }

    private Map<String, Function<ScopedVm, Object>> columns() {
        Map<String, Function<ScopedVm, Object>> columns = new LinkedHashMap<>();
        columns.put("VM", vm -> state.canEdit() ? checkbox(vm) : vm.label());
        columns.put("Scope", vm -> vm.inScope() ? vm.scope() : Pieces.span("flow-badge isolated", vm.scope()));
        if (!state.inputs().given().workloads().isEmpty()) {
            columns.put("Group", ScopedVm::group);
        }
        columns.put("State", vm -> vm.listed().source().status().title());
        if (vms.stream().anyMatch(vm -> !vm.listed().host().isEmpty())) {
            columns.put(
                    "Host",
                    vm -> vm.listed().host().isEmpty() ? UNKNOWN : vm.listed().host());
        }
        columns.put("Memory", vm -> size(vm.listed().source().memoryBytes(), Units::size));
        columns.put("Disks", vm -> size(vm.listed().source().disks().provisionedBytes(), Units::storage));
        if (reasons.values().stream().allMatch(String::isEmpty)) {
            columns.put("Operating system", ScopeTable::operatingSystem);
        } else {
            columns.put("Reason", vm -> reasons.getOrDefault(vm.name(), ""));
        }
        return columns;
    }

    private static Component operatingSystem(ScopedVm vm) {
        var name = new Span(vm.listed().source().operatingSystem());
        return vm.readiness()
                .<Component>map(guest -> {
                    var details = new NativeDetails(
                            "On Hyper-V: " + guest.support().title(),
                            new Div(new Paragraph(guest.reason()), Pieces.source(guest.source())));
                    return new Div(name, details);
                })
                .orElse(name);
    }

    private static String size(@Nullable Long bytes, LongFunction<String> format) {
        return bytes == null ? UNKNOWN : format.apply(bytes);
    }

    private Checkbox checkbox(ScopedVm vm) {
        return new Checkbox(vm.label(), selected.contains(vm.name()), change -> {
            if (change.getValue()) {
                selected.add(vm.name());
            } else {
                selected.remove(vm.name());
            }
            showActions();
        });
    }

    private void showActions() {
        actions.show(
                matching.stream()
                        .filter(vm -> selected.isEmpty() || selected.contains(vm.name()))
                        .toList(),
                !selected.isEmpty(),
                filter.getValue().strip());
    }
}
