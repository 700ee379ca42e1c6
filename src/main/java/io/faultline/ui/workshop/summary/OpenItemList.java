package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.result.DesignResult;
import io.faultline.result.verdict.Check;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.requirements.QuestionDialog;
import io.faultline.workshop.edit.OpenQuestions;
import java.util.List;

/// Questions, conditions or unchecked items, with a button for each one that the viewer can answer.
final class OpenItemList extends UnorderedList {

    private final FlowState state;
    private final DesignResult design;

    OpenItemList(FlowState state, DesignResult design, StatusIcon icon, List<Check> checks) {
        this.state = state;
        this.design = design;
        addClassName("open-items");
        checks.forEach(check -> addCheck(icon, check));
    }

    private void addCheck(StatusIcon icon, Check check) {
        boolean hasSubject = !check.shortText().isEmpty() && check.result() == CheckOutcome.NOT_CHECKED;
        var item = new ListItem(
                hasSubject
                        ? icon.line(Pieces.span("subject", check.shortText() + ": "), new Span(check.message()))
                        : icon.line(check.text()));
        if (state.canEdit()
                && (check.result() == CheckOutcome.OPEN
                        || !OpenQuestions.fieldsOf(check, design, state.inputs().scenario())
                                .isEmpty())) {
            NativeButton answer = Controls.button("Answer", "small", () -> QuestionDialog.open(state, check));
            answer.setAriaLabel("Answer: " + (hasSubject ? check.shortText() : check.text()));
            item.add(answer);
        }
        add(item);
    }
}
