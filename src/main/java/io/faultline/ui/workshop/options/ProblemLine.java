package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.report.price.CheaperDesign;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.requirements.QuestionDialog;

/// Says why a requirement of the selected design is not met, asks its open question, or names a cheaper design.
final class ProblemLine {

    private ProblemLine() {}

    static Component of(CheaperDesign cheaper) {
        return new Div(
                new Span(cheaper.summary() + " "),
                Controls.link(
                        "Cost details",
                        () -> new FlowDialog("Cheaper design", new Paragraph(cheaper.sentence())).open()));
    }

    static Component of(FlowState state, DesignResult design, RequirementSummary result) {
        var text = new Span((state.selectedIndex() == 0 ? "" : design.name() + ". ") + result.problem() + " ");
        if (state.canEdit() && result.state() == VerdictState.UNKNOWN) {
            var question = result.verdicts().getFirst().questions().getFirst();
            text.add(Controls.link("Answer", () -> QuestionDialog.open(state, question)));
        }
        return StatusIcon.of(result.state()).line(text);
    }
}
