package io.faultline.ui.workshop.policy;

import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.compliance.ComplianceTable;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;

/// Compares the designs by the limits of the policy.
public final class DesignComplianceDialog extends FlowDialog {

    public DesignComplianceDialog(FlowState state) {
        super("Policy");
        var grid = new ComplianceGrid(
                (_, row) -> LimitDialog.open(state, row, state.inputs().cluster()));
        state.observe(this, () -> grid.show(table(state.summary().designs())));
        state.selectedDesign()
                .flatMap(design -> ViolationLine.ofUnplanned(state, design))
                .ifPresent(this::add);
        add(grid);
        wide();
    }

    private static ComplianceTable table(List<DesignResult> designs) {
        return new ComplianceTable(designs.stream()
                .filter(design -> !design.compliance().rows().isEmpty())
                .map(design -> new ComplianceTable.Column(design.name(), design.compliance()))
                .toList());
    }
}
