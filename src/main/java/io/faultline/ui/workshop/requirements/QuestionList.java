package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.html.Div;
import io.faultline.advisor.ScenarioField;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;

/// Asks questions about the existing environment. Each answer is saved on change.
public final class QuestionList extends Div {

    public QuestionList(FlowState state, List<ScenarioField<?>> questions) {
        addClassName("field-grid");
        var inputs = new QuestionInputs(state);
        questions.forEach(question -> add(inputs.existing(question)));
    }
}
