package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.environment.migration.MigrationPlan;
import io.faultline.planning.environment.migration.MigrationTask;
import io.faultline.planning.result.current.EnvironmentFinding;
import io.faultline.planning.result.current.EnvironmentOverview;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowCard;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Locale;

/// Shows the most serious findings and names what is unknown. The other findings open on request.
final class FindingsCard extends FlowCard {

    private static final int MOST_SHOWN = 3;

    private final FlowState state;
    private final Div rows = Pieces.div("today-findings");
    private final NativeButton all = Controls.link("", this::openAll);
    private final NativeButton conversion;
    private final Span unknown = Pieces.span("dim", "");
    private final Div unknownLine = StatusIcon.UNCHECKED.line(unknown);
    private final Div none = Pieces.div("today-empty", Controls.hint("No findings from the values so far."));
    private List<EnvironmentFinding> findings = List.of();

    FindingsCard(FlowState state) {
        this.state = state;
        conversion = Controls.link(
                "Conversion work",
                () -> state.inputs().environment().flatMap(MigrationPlan::of).ifPresent(FindingsCard::openConversion));
        Div values = Pieces.div("today-unknown", unknownLine);
        if (state.canEdit()) {
            none.add(Controls.button("Add values", "", () -> InventoryActions.editValues(state)));
            values.add(Controls.link("Edit values", () -> InventoryActions.editValues(state)));
        }
        add(
                Pieces.div("flow-heading", new H2("Findings"), Pieces.div("flow-row", conversion, all)),
                none,
                rows,
                values);
    }

    void show(EnvironmentOverview overview) {
        conversion.setVisible(state.inputs()
                .inventory()
                .filter(inventory -> inventory.source().isVmware())
                .isPresent());
        unknown.setText("Unknown: " + String.join(", ", overview.unknown()));
        unknownLine.setVisible(!overview.unknown().isEmpty());
        List<EnvironmentFinding> next = overview.findings();
        // Unchanged rows stay, because one of them may have the focus.
        List<Component> drawn = rows.getChildren().toList();
        for (int index = 0; index < MOST_SHOWN; index++) {
            boolean same = index < Math.min(next.size(), drawn.size())
                    && next.get(index).equals(findings.get(index));
            if (!same && index < drawn.size()) {
                rows.remove(drawn.get(index));
            }
            if (!same && index < next.size()) {
                rows.addComponentAtIndex(index, row(next.get(index)));
            }
        }
        findings = next;
        none.setVisible(findings.isEmpty());
        all.setText("All " + findings.size() + " findings");
        all.setVisible(findings.size() > MOST_SHOWN);
    }

    private void openAll() {
        new FlowDialog(
                        "Findings",
                        Pieces.div(
                                "today-findings",
                                findings.stream().map(this::row).toArray(Component[]::new)))
                .open();
    }

    private Div row(EnvironmentFinding finding) {
        Div title = Pieces.div("flow-heading", new H3(finding.title()));
        if (!finding.vms().isEmpty()) {
            title.add(Controls.link(
                    "Show " + Plural.grouped(finding.vms().size(), "VM"), () -> ScopeTable.open(state, finding)));
        }
        Span icon = switch (finding.severity()) {
            case PROBLEM -> StatusIcon.FAILED.create();
            case CAUTION -> StatusIcon.CONDITION.create();
            case GOOD -> StatusIcon.MET.create();
        };
        icon.getElement().setAttribute("aria-label", finding.severity().name().toLowerCase(Locale.ROOT));
        return Pieces.div("flow-line", icon, new Div(title, Controls.hint(finding.detail())));
    }

    private static void openConversion(MigrationPlan plan) {
        var dialog = new FlowDialog("Conversion work", new Paragraph(plan.summary()));
        for (MigrationTask task : plan.work()) {
            Div item = Pieces.div("workshop-block", new H3(task.title()), Controls.hint(task.detail()));
            if (!task.vms().isEmpty()) {
                item.add(new NativeDetails(
                        Plural.grouped(task.vms().size(), "VM"), new Paragraph(String.join(", ", task.vms()))));
            }
            dialog.add(item);
        }
        dialog.add(Controls.hint(MigrationPlan.NOTICE));
        dialog.open();
    }
}
