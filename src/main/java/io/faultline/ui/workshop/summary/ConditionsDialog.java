package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.ListItem;
import io.faultline.result.DesignResult;
import io.faultline.result.verdict.Check;
import io.faultline.result.verdict.DesignCondition;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;

/// Shows the full text of the conditions of a design.
public final class ConditionsDialog {

    private ConditionsDialog() {}

    public static void open(FlowState state, int designIndex) {
        new FlowDialog("Conditions", new DesignContent(state, () -> designIndex, design -> items(state, design)))
                .open();
    }

    private static Component items(FlowState state, DesignResult design) {
        List<Check> limits = design.limits();
        var list = new OpenItemList(state, design, StatusIcon.CONDITION, limits);
        design.conditions().stream()
                .filter(condition -> condition.kind() != DesignCondition.Kind.LIMIT)
                .map(DesignCondition::detail)
                .forEach(text -> list.add(new ListItem(StatusIcon.CONDITION.line(text))));
        return design.conditions().isEmpty()
                ? StatusIcon.MET.line("No conditions remain.")
                : DesignContent.section(design.name(), list);
    }
}
