package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.VerdictConditions;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;

/// Shows the full text of the conditions of a design.
public final class ConditionsDialog {

    private ConditionsDialog() {}

    public static void open(FlowState state, int designIndex) {
        new FlowDialog("Conditions", new DesignContent(state, () -> designIndex, design -> items(state, design)))
                .open();
    }

    private static Component items(FlowState state, DesignResult design) {
        VerdictConditions all = VerdictConditions.of(design);
        return all.count().isEmpty() && all.remarks().isEmpty()
                ? new Paragraph("No conditions remain.")
                : new Div(
                        DesignContent.section(
                                design.name(), OpenItemList.ofConditions(state, design, all.conditions())),
                        DesignContent.section(
                                "Prerequisites", OpenItemList.ofConditions(state, design, all.prerequisites())),
                        DesignContent.section(
                                "Setup and remarks", OpenItemList.ofConditions(state, design, all.remarks())));
    }
}
