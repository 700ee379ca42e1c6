package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.assessment.check.Check;
import io.faultline.report.summary.DesignCondition;
import io.faultline.report.summary.DesignSummary;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.StatusIcon;
import io.faultline.units.Plural;
import java.util.List;

/// Counts the conditions of a design, and opens their full text. It is hidden if there are none.
@StyleSheet("flow-summary.css")
public final class ConditionsButton extends Span {

    public ConditionsButton(FlowState state, int designIndex) {
        NativeButton button = Controls.link("", () -> openDialog(state, designIndex));
        addClassName("summary-count");
        add(StatusIcon.CONDITION.create(), button);
        state.observe(this, () -> {
            int count = DesignContent.find(state, () -> designIndex)
                    .map(design -> design.conditions().size())
                    .orElse(0);
            button.setText(Plural.of(count, "condition"));
            setVisible(count > 0);
        });
    }

    public static void openDialog(FlowState state, int designIndex) {
        new FlowDialog("Conditions", new DesignContent(state, () -> designIndex, design -> items(state, design)))
                .open();
    }

    private static Component items(FlowState state, DesignSummary design) {
        List<Check> limits = design.assessed().limits();
        var list = new OpenItemList(state, design, StatusIcon.CONDITION, limits);
        design.conditions().stream()
                .map(DesignCondition::detail)
                .filter(text -> limits.stream().noneMatch(limit -> limit.text().equals(text)))
                .forEach(text -> list.add(new ListItem(StatusIcon.CONDITION.line(text))));
        return design.conditions().isEmpty()
                ? StatusIcon.MET.line("No conditions remain.")
                : DesignContent.section(design.name(), list);
    }
}
