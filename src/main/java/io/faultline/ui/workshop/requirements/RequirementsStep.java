package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.html.H1;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.StepPane;

/// The Requirements step.
public final class RequirementsStep extends StepPane {

    public RequirementsStep(FlowState state) {
        super(state);
        add(new H1("Requirements"));
    }

    @Override
    protected void refresh() {}
}
