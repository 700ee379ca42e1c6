package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.DesignResult;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.units.Plural;
import java.util.Optional;
import java.util.function.IntSupplier;

/// Opens the rules, figures and assumptions behind a design.
public final class WhyButton extends NativeButton {

    /// Creates the button for the selected design.
    public WhyButton(FlowState state) {
        this(state, state::selectedIndex);
    }

    WhyButton(FlowState state, IntSupplier index) {
        Span rules = Pieces.span("dim", "");
        addClassName("btn");
        add(new Span("Why? "), rules);
        addClickListener(_ -> new WhyDialog(state, index).open());
        state.observe(this, () -> {
            Optional<DesignResult> design = DesignContent.find(state, index);
            design.ifPresent(
                    shown -> rules.setText(Plural.of(shown.appliedRules().size(), "rule")));
            setVisible(design.isPresent());
        });
    }
}
