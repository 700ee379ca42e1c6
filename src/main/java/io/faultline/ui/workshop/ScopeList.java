package io.faultline.ui.workshop;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.environment.Environment;
import io.faultline.environment.TierMatcher;
import io.faultline.environment.migration.MigrationPlan;
import io.faultline.environment.migration.VmReadiness;
import io.faultline.environment.migration.VmScope;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists the VMs with their readiness, and lets the facilitator leave out or include the filtered or selected ones.
final class ScopeList extends Div {
    private static final int PAGE_SIZE = 25;

    private final WorkshopContext context;
    private final TextField filter = new TextField("Filter VMs");
    private final NativeButton leaveOut = Controls.button("", "", () -> move(true));
    private final NativeButton include = Controls.button("", "", () -> move(false));
    private final ActionStatus status = new ActionStatus();
    private final Div rows = new Div();
    private final Span range = new Span();
    private final NativeButton previous = Controls.button("Previous", "small", () -> turn(-1));
    private final NativeButton next = Controls.button("Next", "small", () -> turn(1));
    private final Set<String> selected = new HashSet<>();
    private final Map<String, VmReadiness> readiness = new HashMap<>();
    private VmScope scope = new VmScope(List.of());
    private List<VmScope.Member> matching = List.of();
    private int page;

    ScopeList(WorkshopContext context) {
        this.context = context;
        filter.setHelperText(
                "Part of a name or operating system, a pattern such as TEST*, or a status such as Powered off");
        filter.addClassName("wide");
        filter.setMaxLength(100);
        filter.setValueChangeMode(ValueChangeMode.LAZY);
        filter.addValueChangeListener(_ -> {
            page = 0;
            selected.clear();
            draw();
        });
        status.getElement().setAttribute("tabindex", "-1");
        Div bar = Pieces.div("workshop-row top", filter);
        if (context.facilitating()) {
            bar.add(leaveOut, include, status);
        }
        add(Controls.section("Virtual machines", bar, rows, Pieces.div("workshop-row", previous, next, range)));
    }

    void show(VmScope current, Optional<MigrationPlan> plan) {
        scope = current;
        selected.retainAll(current.members().stream().map(VmScope.Member::name).collect(Collectors.toSet()));
        readiness.clear();
        plan.ifPresent(one -> one.vms().forEach(vm -> readiness.put(vm.name(), vm)));
        draw();
    }

    /// A status must match as a whole, or `Supported` would also select what is not supported.
    private boolean matches(VmScope.Member vm, String text) {
        if (text.contains("*") || text.contains("?")) {
            return TierMatcher.matches(text, vm.name())
                    || TierMatcher.matches(text, vm.source().name());
        }
        VmReadiness guest = readiness.get(vm.name());
        return Stream.of(vm.name(), vm.source().name(), vm.source().operatingSystem())
                        .anyMatch(value -> TierMatcher.matches("*" + text + "*", value))
                || Stream.of(
                                scopeOf(vm),
                                vm.source().status().title(),
                                guest == null ? "" : guest.support().title())
                        .anyMatch(text::equalsIgnoreCase);
    }

    private static String scopeOf(VmScope.Member vm) {
        return vm.inScope() ? "In scope" : Environment.OmittedVm.OUT_OF_SCOPE;
    }

    private void turn(int pages) {
        page += pages;
        draw();
    }

    private void draw() {
        String text = filter.getValue().strip();
        matching = scope.members().stream().filter(vm -> matches(vm, text)).toList();
        page = Math.clamp(page, 0, Math.max(0, (matching.size() - 1) / PAGE_SIZE));
        int from = page * PAGE_SIZE;
        int to = Math.min(matching.size(), from + PAGE_SIZE);
        String[] columns = {"VM", "Scope", "State", "Memory", "Disks", "Operating system", "On Hyper-V"};
        int shown = readiness.isEmpty() ? columns.length - 1 : columns.length;
        NativeTable table = Controls.table(Arrays.copyOf(columns, shown));
        for (VmScope.Member vm : matching.subList(from, to)) {
            String label = Controls.vmLabel(vm.name(), vm.source().name());
            Object[] cells = {
                context.facilitating() ? checkbox(vm.name(), label) : label,
                vm.inScope() ? scopeOf(vm) : Pieces.span("tag", scopeOf(vm)),
                vm.source().status().title(),
                size(vm.source().memoryBytes()),
                size(vm.source().disks().provisionedBytes()),
                vm.source().operatingSystem(),
                support(readiness.get(vm.name()))
            };
            Controls.addRow(table, Arrays.copyOf(cells, shown));
        }
        rows.removeAll();
        rows.add(Controls.scrolling("Virtual machines", table));
        range.setText(
                matching.isEmpty()
                        ? "No VM matches the filter."
                        : Units.count(from + 1) + " to " + Units.count(to) + " of " + Units.count(matching.size()));
        previous.setEnabled(page > 0);
        next.setEnabled(to < matching.size());
        nameButtons();
    }

    private static Component support(@Nullable VmReadiness guest) {
        if (guest == null) {
            return new Span();
        }
        Component result = guest.source().isEmpty()
                ? new Span(guest.support().title())
                : new Anchor(guest.source(), guest.support().title(), AnchorTarget.BLANK);
        return Pieces.div("guest-support", result, Pieces.span("dim", guest.reason()));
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
            nameButtons();
        });
        return box;
    }

    /// Returns the selected VMs, or without a selection the matching ones, that are in or out of scope.
    private List<String> chosen(boolean inScope) {
        return matching.stream()
                .filter(vm -> vm.inScope() == inScope && (selected.isEmpty() || selected.contains(vm.name())))
                .map(VmScope.Member::name)
                .toList();
    }

    private void nameButtons() {
        boolean narrowed = !selected.isEmpty() || !filter.getValue().isBlank();
        String noun = !narrowed ? "VM" : selected.isEmpty() ? "matching VM" : "selected VM";
        nameButton(leaveOut, "Leave out", narrowed ? chosen(true).size() : 0, noun);
        nameButton(include, "Include", chosen(false).size(), noun);
    }

    private static void nameButton(NativeButton button, String verb, int count, String noun) {
        button.setText(count == 0 ? verb : verb + " " + Plural.grouped(count, noun));
        button.setEnabled(count > 0);
    }

    private void move(boolean out) {
        List<String> names = chosen(out);
        if (out && names.size() == scope.inScope().size()) {
            status.fail("At least one VM must stay in scope.");
            return;
        }
        status.attempt(
                (out ? "Left out " : "Included ") + Plural.grouped(names.size(), "VM") + ".",
                () -> context.editScenario(
                        scenario -> out ? VmScope.leaveOut(scenario, names) : scope.include(scenario, names)));
        selected.clear();
        draw();
        // The button that had the focus is about to be disabled.
        status.getElement().executeJs("this.focus()");
    }
}
