package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Aside;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.report.summary.PurchaseSummary;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.ConfirmedAlternative;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.glossary.TermMarker;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.options.ArchitectureDiagram;
import io.faultline.units.Plural;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The recommendation beside the requirements, which follows every change.
@StyleSheet("flow-summary.css")
public final class RecommendationPanel extends Aside {

    private final FlowState state;
    private final Span label = Pieces.span("subject", "");
    private final Span freshness = new Span();
    private final H2 name = new H2();
    private final Paragraph reason = new Paragraph();
    private final Paragraph selected = Controls.hint("");

    private final DesignContent results;
    private final NativeButton warnings;

    public RecommendationPanel(FlowState state) {
        this.state = state;
        addClassName("recommendation");
        getElement().setAttribute("aria-label", "Recommendation");
        Div answer = Pieces.div("flow-result", name, reason);
        answer.getElement().setAttribute("role", "status");
        results = new DesignContent(state, () -> 0, this::render);
        results.addClassName("flow-result");
        warnings = Controls.link("", () -> new WhyDialog(state, () -> 0).openAtRisks());
        warnings.addClassName("summary-count");
        add(
                new Div(Pieces.div("flow-heading", label, freshness), answer),
                results,
                selected,
                Pieces.div(
                        "flow-heading",
                        Pieces.div("recommendation-counts", new UncheckedButton(state, () -> 0), warnings),
                        new WhyButton(state, () -> 0)));
        state.observe(this, this::refresh);
    }

    private void refresh() {
        AssessmentSummary summary = state.summary();
        boolean answered = summary.hasRequirements();
        boolean outdated = answered && state.isOutdated();
        freshness.setText(outdated ? "Outdated" : state.canEdit() ? "Updates as you type" : "");
        freshness.setClassName(outdated ? "subject isolated" : "dim");
        boolean named = answered && summary.isArchitectureNamed();
        label.setText(named ? "Chosen architecture" : summary.hasRecommendation() ? "Recommended" : "Result");
        label.setClassName("up", summary.hasRecommendation() && !outdated);
        results.setVisible(answered);
        int warningCount = answered
                ? summary.designs().getFirst().checks(CheckOutcome.WARNING).size()
                : 0;
        warnings.setText(Plural.of(warningCount, "warning"));
        warnings.setAriaLabel(warnings.getText());
        warnings.addComponentAsFirst(StatusIcon.CONDITION.create());
        warnings.setVisible(warningCount > 0);

        selected.setVisible(answered && state.selectedIndex() > 0);
        if (answered) {
            name.setText(summary.designs().getFirst().name());
            reason.setText(summary.reason()
                    + ConfirmedAlternative.of(summary.designs())
                            .map(other -> " " + other.text())
                            .orElse(""));
            selected.setText("Selected instead: "
                    + summary.designs().get(state.selectedIndex()).name());
        } else if (state.inputs().problem().isEmpty()
                && state.inputs().scenario().together().wanted().isEmpty()) {
            name.setText("No recommendation yet");
            reason.setText(state.canEdit() ? summary.reason() : "The facilitator has not selected a requirement.");
        } else {
            name.setText(state.isOutdated() ? "Not calculated yet" : "No recommendation");
            reason.setText(
                    state.isOutdated() ? "" : state.designs().orElseThrow().problem());
        }
    }

    private Component render(DesignResult design) {
        UnorderedList requirements = Pieces.in(new UnorderedList(), "recommendation-results");
        Set<String> problems = new HashSet<>();
        var terms = new TermMarker();
        for (RequirementSummary result : design.byNeed()) {
            Div text = Pieces.div(
                    "flow-heading",
                    Pieces.span("subject", result.title()),
                    new Span(terms.markText(result.qualifiedFigure())));
            boolean explain = !result.problem().isEmpty() && problems.add(result.problem());
            requirements.add(new ListItem(StatusIcon.of(result.state())
                    .line(text, explain ? Controls.hint(problem(result)) : means(design, result))));
        }
        var content = new Div();
        WhyDialog.contradictions(state)
                .forEach(found -> content.add(StatusIcon.FAILED.line(
                        "Contradictory inputs: " + found.text() + " (" + String.join("; ", found.inputs()) + ")")));
        state.selection()
                .orElseThrow()
                .scenario()
                .warnings()
                .forEach(warning -> content.add(StatusIcon.CONDITION.line(warning)));
        content.add(requirements);
        content.add(CoverageNotes.lines(state, design, () -> 0));
        if (design.isBuilt()) {

            content.add(new ArchitectureDiagram(design), Pieces.span("subject", PurchaseSummary.labeled(design)));
        }
        if (!design.conditions().isEmpty()) {
            int more = design.conditions().size() - 1;
            content.add(StatusIcon.CONDITION.line(
                    new Span(design.conditions().getFirst().text() + " "),
                    Controls.link(
                            more == 0 ? "Details" : Plural.of(more, "more condition"),
                            () -> ConditionsDialog.open(state, 0))));
        }
        List<String> disabled = design.scenario().off();
        if (!disabled.isEmpty()) {
            content.add(StatusIcon.UNCHECKED.line(Plural.of(disabled.size(), "rule") + " disabled"));
        }
        return content;
    }

    /// A partial coverage stands out, because the icon beside it says Met.
    private static Paragraph means(DesignResult design, RequirementSummary result) {
        Paragraph line = Controls.hint(result.technology());
        if (!result.coverage().unprotected().isEmpty()) {
            line.add(Pieces.span("subject isolated", result.coverage().qualifier()));
        }
        List<String> purchases = design.additionalPurchases(result);
        if (!purchases.isEmpty()) {
            line.add("; needs " + (purchases.size() == 1 ? purchases.getFirst() : "purchases"));
        }
        return line;
    }

    private static String problem(RequirementSummary result) {
        return result.state() == VerdictState.UNKNOWN
                ? result.technology() + ". " + result.problem()
                : result.problem();
    }
}
