package io.faultline.ui.workshop.policy;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.advisor.library.RuleFile;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.rules.RuleDetails;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.WorkshopServices;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.summary.ExemptionDialog;

/// Explains one cell of the compliance table with the rule that decided it.
public final class LimitDialog extends FlowDialog {

    /// @param cluster for which a deviation is accepted; empty without an inventory
    private LimitDialog(FlowState state, ComplianceRow row, String cluster) {
        super(row.title() + (cluster.isEmpty() ? "" : " on " + cluster));
        addClassName("explained");
        add(Pieces.div(
                "flow-line",
                StatusIcon.of(row.state()).sign(),
                new Div(new Span(row.result() + ". Required: " + row.required() + "."))));
        if (!row.detail().isEmpty()) {
            add(new Paragraph(row.detail()));
        }
        if (!row.changes().isEmpty()) {
            add(new Paragraph("This limit requires:"), Controls.list(row.changes()));
        }
        if (row.state() == ComplianceState.WAIVED) {
            add(Controls.hint("The exception is listed under Edit policy."));
        }
        RuleLibrary library = state.services().calculator().advisor().library();
        library.find(row.rule()).ifPresent(rule -> addRule(rule, library, state.services()));
        if (row.needsAttention() && state.canEdit()) {
            getFooter().addComponentAsFirst(Controls.button("Accept the deviation…", "", () -> {
                close();
                ExemptionDialog.forDeviation(state, row, cluster).open();
            }));
        }
    }

    /// Opens a row of a cluster.
    public static void open(FlowState state, ComplianceRow row, String cluster) {
        new LimitDialog(state, row, cluster).open();
    }

    private void addRule(RuleFile rule, RuleLibrary library, WorkshopServices services) {
        add(RuleDetails.card(rule.card()));
        // A closed-book exam may leave the advisor open, but not the catalog.
        if (!services.visitor().isIn()
                || services.workbench().restrictions().references().isEmpty()) {
            add(RuleDetails.source(rule, library, services.visitor(), false));
        }
    }
}
