package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.workshop.edit.OpenQuestions;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.requirements.EnvironmentPanel;
import java.util.List;

/// Questions, conditions or unchecked items, with a button for each one that the viewer can answer.
final class OpenItemList extends UnorderedList {

    private final FlowState state;
    private final DesignResult design;

    private OpenItemList(FlowState state, DesignResult design) {
        this.state = state;
        this.design = design;
        addClassName("open-items");
    }

    static OpenItemList ofChecks(FlowState state, DesignResult design, List<Check> checks) {
        var list = new OpenItemList(state, design);
        checks.forEach(list::addCheck);
        return list;
    }

    static OpenItemList ofConditions(FlowState state, DesignResult design, List<DesignCondition> conditions) {
        var list = new OpenItemList(state, design);
        conditions.forEach(list::addCondition);
        return list;
    }

    private void addCheck(Check check) {
        boolean hasSubject = !check.shortText().isEmpty() && check.result() == CheckOutcome.NOT_CHECKED;
        var item = new ListItem(
                hasSubject
                        ? StatusIcon.UNCHECKED.line(
                                Pieces.span("subject", check.shortText() + ": "), new Span(check.message()))
                        : StatusIcon.UNCHECKED.line(check.text()));
        if (check.result() == CheckOutcome.OPEN
                || !OpenQuestions.fieldsOf(check, design, state.inputs().scenario())
                        .isEmpty()) {
            offerAnswer(item, check.summary(), () -> EnvironmentPanel.open(state, check));
        }
        add(item);
    }

    private void addCondition(DesignCondition condition) {
        var item = new ListItem(StatusIcon.CONDITION.line(condition.detail()));
        List<ScenarioField<?>> fields =
                OpenQuestions.fieldsOf(condition, design, state.inputs().scenario());
        if (!fields.isEmpty()) {
            offerAnswer(item, condition.text(), () -> EnvironmentPanel.open(state, condition.detail(), fields));
        }
        add(item);
    }

    private void offerAnswer(ListItem item, String subject, Runnable open) {
        if (state.canEdit()) {
            NativeButton answer = Controls.button("Answer", "small", open);
            answer.setAriaLabel("Answer: " + subject);
            item.add(answer);
        }
    }
}
