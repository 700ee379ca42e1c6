package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.html.NativeButton;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.function.IntSupplier;

/// Opens the rules behind a design.
public final class WhyButton extends NativeButton {

    /// Creates the button for the selected design.
    public WhyButton(FlowState state) {
        this(state, state::selectedIndex);
    }

    WhyButton(FlowState state, IntSupplier index) {
        super("Why?", _ -> new WhyDialog(state, index).open());
        addClassName("flow-link");
        state.observe(this, () -> setVisible(DesignContent.find(state, index).isPresent()));
    }
}
