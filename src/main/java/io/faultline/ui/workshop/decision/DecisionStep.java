package io.faultline.ui.workshop.decision;

import com.vaadin.flow.component.html.H1;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.StepPane;

/// The Decision step.
public final class DecisionStep extends StepPane {

    public DecisionStep(FlowState state) {
        super(state);
        add(new H1("Decision"));
    }

    @Override
    protected void refresh() {}
}
