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
import io.faultline.planning.status.ResilienceStatus;
import io.faultline.ui.advisor.answer.Explained;
import io.faultline.ui.advisor.answer.StatusRows;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowCard;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.requirements.EnvironmentPanel;
import io.faultline.units.Plural;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Shows what the cluster would survive, and names what is unknown. The rules' findings open on request.
final class FindingsCard extends FlowCard {

    private final FlowState state;
    private final StatusRows rows = new StatusRows(StatusRows.Place.TODAY, _ -> new LinkedHashMap<>());
    private final NativeButton all = Controls.link("", this::openAll);
    private final NativeButton conversion;
    private final Span unknown = Pieces.span("dim", "");
    private final Div unknownLine = StatusIcon.UNCHECKED.line(unknown);
    private List<EnvironmentFinding> findings = List.of();

    FindingsCard(FlowState state) {
        this.state = state;
        all.addClassName("today-all-findings");
        conversion = Controls.link(
                "Conversion work",
                () -> state.inputs().environment().flatMap(MigrationPlan::of).ifPresent(FindingsCard::openConversion));
        Div values = Pieces.div("today-unknown", unknownLine);
        if (state.canEdit()) {

            values.add(Controls.link("Describe environment", () -> EnvironmentPanel.open(state)));
        }
        add(
                Pieces.div("flow-heading", new H2("What it would survive"), Pieces.div("flow-row", conversion, all)),
                rows,
                values);
    }

    void show(EnvironmentOverview overview, ResilienceStatus status) {
        conversion.setVisible(state.inputs()
                .inventory()
                .filter(inventory -> inventory.source().isVmware())
                .isPresent());
        unknown.setText("Unknown: " + String.join(", ", overview.unknown()));
        unknownLine.setVisible(!overview.unknown().isEmpty());
        rows.show(
                status,
                status,
                "",
                new Explained(state.services().calculator().advisor().library(), Optional.empty()));
        findings = overview.findings();
        long problems = findings.stream()
                .filter(finding -> finding.severity() == EnvironmentFinding.Severity.PROBLEM)
                .count();
        all.setText(Plural.of(findings.size(), "finding")
                + (problems == 0 ? "" : ", with " + Plural.of(problems, "problem")));
        all.setVisible(!findings.isEmpty());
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
