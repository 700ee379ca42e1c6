package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.html.H1;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.StepPane;

/// The Today step.
public final class TodayStep extends StepPane {

    public TodayStep(FlowState state) {
        super(state);
        add(new H1("Today"));
    }

    @Override
    protected void refresh() {}
}
