package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.html.H1;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.StepPane;

/// The Options step.
public final class OptionsStep extends StepPane {

    public OptionsStep(FlowState state) {
        super(state);
        add(new H1("Options"));
    }

    @Override
    protected void refresh() {}
}
