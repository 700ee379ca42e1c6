package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.answer.ScenarioAnswer;
import io.faultline.planning.result.answer.TechnologyAnswer;
import io.faultline.planning.result.verdict.Obstacle;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;

/// The first answer on the Requirements step: which technology to use for each selected situation.
@StyleSheet("flow-summary.css")
public final class ScenarioAnswerCard extends Section {

    private final FlowState state;
    private final H2 title = new H2();
    private final Paragraph hint = new Paragraph();
    private final Div placeholder = new Div(title, hint);
    private final DesignContent content;
    private final Span announcement = Pieces.span("sr", "");

    public ScenarioAnswerCard(FlowState state) {
        this.state = state;
        addClassNames("flow-card", "answer-card");
        getElement().setAttribute("aria-label", "Answer");
        announcement.getElement().setAttribute("role", "status");
        content = DesignContent.keptWhileUnchanged(state, () -> 0, this::render);
        content.addClassName("flow-result");
        add(placeholder, content, new WhyButton(state, () -> 0), announcement);
        state.observe(this, this::refresh);
    }

    static ScenarioAnswer answerOf(FlowState state, DesignResult design) {
        return ScenarioAnswer.of(
                design, state.selection().orElseThrow().analysis().assessment().screening());
    }

    private void refresh() {
        boolean answered = state.summary().hasRequirements();
        placeholder.setVisible(!answered);
        content.setVisible(answered);
        if (answered) {
            List<TechnologyAnswer> uses =
                    answerOf(state, state.summary().designs().getFirst()).technologies();
            announcement.setText(String.join(
                    ". ",
                    uses.stream().map(TechnologyAnswer::headline).distinct().toList()));
            return;
        }
        announcement.setText("");
        if (state.inputs().problem().isEmpty()
                && state.inputs().scenario().together().wanted().isEmpty()) {
            title.setText("Which technology do you need?");
            hint.setText(
                    state.canEdit()
                            ? "Select a situation to find out."
                            : "The facilitator has not selected a situation.");
        } else {
            title.setText(state.isOutdated() ? "Calculating…" : "No recommendation");
            hint.setText(state.isOutdated() ? "" : state.designs().orElseThrow().problem());
        }
    }

    private Component render(DesignResult design) {
        ScenarioAnswer answer = answerOf(state, design);
        List<TechnologyAnswer> uses = answer.technologies();
        boolean inFull = uses.size() == 1 && !answer.hardwareEntered();
        var page = new Div();
        for (TechnologyAnswer use : uses) {
            var pane = new TechnologyAnswerPane(use, state.services().labs().course());
            page.add(inFull ? pane.inFull() : pane.asLine());
        }
        if (uses.size() > 1 && !answer.hardwareEntered()) {
            page.add(Pieces.in(
                    new Paragraph(), "answer-design", new Span("Together: "), Pieces.span("subject", design.name())));
        }
        if (!answer.obstacles().isEmpty()) {
            boolean named = state.summary().isArchitectureNamed();
            page.add(Pieces.div(
                    "answer-obstacles",
                    new H2(
                            !design.meetsNothing()
                                    ? "Not met"
                                    : named ? design.name() + " does not fit" : "No design fits"),
                    Controls.list(
                            answer.obstacles().stream().map(Obstacle::text).toList())));
        } else if (uses.isEmpty()) {
            page.add(new H2("No recommendation yet"), new Paragraph(design.recommendation()));
        }
        return page;
    }
}
