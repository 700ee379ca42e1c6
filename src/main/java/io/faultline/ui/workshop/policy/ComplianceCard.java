package io.faultline.ui.workshop.policy;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.compliance.ComplianceTable;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowCard;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.requirements.PolicyDialog;
import java.util.List;

/// Shows under Today whether the cluster meets the policy. It is hidden without a policy.
public final class ComplianceCard extends FlowCard {

    private final FlowState state;
    private final Span summary = Pieces.span("dim", "");
    private final ComplianceGrid grid;

    public ComplianceCard(FlowState state) {
        this.state = state;
        grid = new ComplianceGrid(
                (_, row) -> LimitDialog.open(state, row, state.inputs().cluster()));
        addClassName("compliance-card");
        add(
                Pieces.div(
                        "flow-heading",
                        new H2("Policy"),
                        Pieces.div(
                                "flow-row",
                                summary,
                                Controls.link(
                                        state.canEdit() ? "Edit policy" : "Show policy",
                                        () -> PolicyDialog.open(state)))),
                grid);
        setVisible(false);
    }

    public void show(PolicyCompliance compliance) {
        setVisible(!compliance.rows().isEmpty());
        String name = state.inputs().governed().policy().name();
        summary.setText((name.isEmpty() ? "" : name + ": ") + compliance.summary());
        String cluster = state.inputs().cluster();
        grid.show(new ComplianceTable(
                List.of(new ComplianceTable.Column(cluster.isEmpty() ? "Today" : cluster, compliance))));
    }
}
