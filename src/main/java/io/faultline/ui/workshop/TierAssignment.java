package io.faultline.ui.workshop;

import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.select.Select;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Workload;
import io.faultline.environment.Environment;
import io.faultline.environment.ListedVm;
import io.faultline.environment.TierMatcher;
import io.faultline.environment.Tiers;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import io.faultline.workshop.TierRule;
import io.faultline.workshop.WorkshopInputs;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists the VMs, and lets the facilitator move the filtered or selected ones into a tier.
final class TierAssignment extends Div {

    private static final int PAGE_SIZE = 25;

    private final WorkshopContext context;
    private final TextField filter = new TextField("Filter VMs");
    private final Select<String> tier = new Select<>();
    private final NativeButton assign = Controls.button("", "primary", this::assign);
    private final ActionStatus status = new ActionStatus();
    private final Div rows = new Div();
    private final Span range = new Span();
    private final NativeButton previous = Controls.button("Previous", "small", () -> turn(-1));
    private final NativeButton next = Controls.button("Next", "small", () -> turn(1));
    private final Set<String> selected = new LinkedHashSet<>();
    private String cluster = "";
    private Function<ListedVm, String> tierOf = _ -> "";
    private List<ListedVm> vms = List.of();
    private List<ListedVm> matching = List.of();
    private List<String> tiers = List.of();
    private int page;

    TierAssignment(WorkshopContext context) {
        this.context = context;
        filter.setHelperText("Part of a name, host, operating system or tier; or a name pattern such as SQL*");
        filter.addClassName("wide");
        filter.setMaxLength(TierRule.LONGEST_FILTER);
        filter.setValueChangeMode(ValueChangeMode.LAZY);
        filter.addValueChangeListener(_ -> {
            page = 0;
            selected.clear();
            draw();
        });
        tier.setLabel("Tier");
        Div bar = Pieces.div("workshop-row top", filter);
        if (context.facilitating()) {
            bar.add(tier, assign, status);
        }
        add(Controls.section("Virtual machines", bar, rows, Pieces.div("workshop-row", previous, next, range)));
    }

    void show(Environment environment, WorkshopInputs inputs) {
        Scenario given = inputs.given();
        Set<String> included = environment.vms().stream().map(vm -> vm.name()).collect(Collectors.toSet());
        cluster = inputs.cluster();
        tierOf = ListedVm.tiersIn(given);
        vms = inputs.vms().stream().filter(vm -> included.contains(vm.name())).toList();
        selected.retainAll(included);
        List<String> names =
                given.workloads().stream().map(Workload::name).distinct().toList();
        if (!names.equals(tiers)) {
            tiers = names;
            tier.setItems(Stream.concat(names.stream(), Stream.of(TierMatcher.OTHER_VMS))
                    .distinct()
                    .toList());
            tier.setValue(names.isEmpty() ? TierMatcher.OTHER_VMS : names.getLast());
        }
        tier.setVisible(!names.isEmpty());
        assign.setVisible(!names.isEmpty());
        draw();
    }

    private void turn(int pages) {
        page += pages;
        draw();
    }

    private void draw() {
        TierRule rule = rule("");
        matching = vms.stream().filter(vm -> rule.matches(vm, tierOf.apply(vm))).toList();
        page = Math.clamp(page, 0, Math.max(0, (matching.size() - 1) / PAGE_SIZE));
        int from = page * PAGE_SIZE;
        int to = Math.min(matching.size(), from + PAGE_SIZE);
        NativeTable table = Controls.table("VM", "Tier", "Host", "Memory", "Disks", "Operating system");
        for (ListedVm vm : matching.subList(from, to)) {
            String label = Controls.vmLabel(vm.name(), vm.source().name());
            Controls.addRow(
                    table,
                    context.facilitating() && !tiers.isEmpty() ? checkbox(vm.name(), label) : label,
                    tiers.isEmpty() ? "" : tierOf.apply(vm),
                    vm.host().isEmpty() ? "Unknown" : vm.host(),
                    size(vm.source().memoryBytes()),
                    size(vm.source().disks().provisionedBytes()),
                    vm.source().operatingSystem());
        }
        rows.removeAll();
        rows.add(Controls.scrolling("Virtual machines", table));
        range.setText(
                matching.isEmpty()
                        ? "No VM matches the filter."
                        : Units.count(from + 1) + " to " + Units.count(to) + " of " + Units.count(matching.size()));
        previous.setEnabled(page > 0);
        next.setEnabled(to < matching.size());
        nameButton();
    }

    private static String size(@Nullable Long bytes) {
        return bytes == null ? "Unknown" : Units.size(bytes.longValue());
    }

    private Checkbox checkbox(String name, String label) {
        var box = new Checkbox(label, selected.contains(name));
        box.addValueChangeListener(change -> {
            if (change.getValue()) {
                selected.add(name);
            } else {
                selected.remove(name);
            }
            nameButton();
        });
        return box;
    }

    private void nameButton() {
        assign.setText(
                selected.isEmpty()
                        ? "Assign " + Plural.grouped(matching.size(), filter.isEmpty() ? "VM" : "matching VM")
                        : "Assign " + Plural.grouped(selected.size(), "selected VM"));
        assign.setEnabled(!matching.isEmpty());
    }

    private void assign() {
        String target = tier.getValue();
        Runnable change = selected.isEmpty()
                ? () -> context.facilitation().addTierRule(context.id(), rule(target))
                : () -> context.editScenario(scenario -> Tiers.assign(scenario, target, selected));
        int count = selected.isEmpty() ? matching.size() : selected.size();
        status.attempt("Assigned " + Plural.grouped(count, "VM") + " to " + target + ".", change);
        selected.clear();
        draw();
    }

    private TierRule rule(String target) {
        return new TierRule(cluster, filter.getValue().strip(), target);
    }
}
