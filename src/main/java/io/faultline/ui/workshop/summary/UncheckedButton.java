package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.DesignResult;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.units.Plural;
import java.util.function.IntSupplier;

/// Counts the open questions and the unchecked items of a design, and opens them. It is hidden if there are none.
@StyleSheet("flow-summary.css")
public final class UncheckedButton extends Span {

    /// Creates the button for the selected design.
    public UncheckedButton(FlowState state) {
        this(state, state::selectedIndex);
    }

    public UncheckedButton(FlowState state, IntSupplier index) {
        NativeButton button = Controls.link(
                "",
                () -> new FlowDialog(
                                "Items not checked", new DesignContent(state, index, design -> items(state, design)))
                        .open());
        addClassName("summary-count");
        add(StatusIcon.UNCHECKED.create(), button);
        state.observe(this, () -> {
            int count =
                    DesignContent.find(state, index).map(UncheckedButton::count).orElse(0);
            button.setText(Plural.of(count, "item") + " not checked");
            setVisible(count > 0);
        });
    }

    private static int count(DesignResult design) {
        return design.questions().size() + design.unchecked().size();
    }

    private static Component items(FlowState state, DesignResult design) {
        return count(design) == 0
                ? StatusIcon.MET.line("No unchecked items remain.")
                : new Div(
                        DesignContent.section(
                                "The result depends on these questions",
                                OpenItemList.ofChecks(state, design, design.questions())),
                        DesignContent.section(
                                "The result does not include these checks",
                                OpenItemList.ofChecks(state, design, design.unchecked())));
    }
}
