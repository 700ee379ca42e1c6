package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.Component;
import io.faultline.planning.result.DesignResult;
import io.faultline.ui.advisor.element.StatusIcon;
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
        return design.conditions().isEmpty()
                ? StatusIcon.MET.line("No conditions remain.")
                : DesignContent.section(design.name(), OpenItemList.ofConditions(state, design));
    }
}
