package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Aside;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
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
import io.faultline.planning.result.VerdictConditions;
import io.faultline.planning.result.answer.ScenarioAnswer;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.glossary.TermMarker;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.FlowStep;
import io.faultline.units.Plural;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The second answer on the Requirements step: whether the user's hardware suffices. It follows every change, and
/// offers the check until something about the hardware is entered.
@StyleSheet("flow-summary.css")
public final class RecommendationPanel extends Aside {

    private final FlowState state;
    private final Div offer;
    private final Span outdated = Pieces.span("subject isolated", "Outdated");
    private final Span label = Pieces.span("dim", "");
    private final H3 name = new H3();
    private final Paragraph reason = new Paragraph();
    private final Paragraph selected = Controls.hint("");
    private final DesignContent results;
    private final NativeButton warnings;
    private final Div check;
    private final Paragraph noRequirements = Controls.hint("Select a requirement to check your hardware against it.");

    /// Creates the panel of the Requirements step.
    ///
    /// @param describe opens the form for the hosts and the VMs
    public RecommendationPanel(FlowState state, Runnable describe) {
        this(state, Pieces.div("hardware-offer", Controls.hint("Get your RPO and RTO, and what to buy.")));
        if (state.canEdit()) {
            offer.add(Pieces.div(
                    "flow-row",
                    Controls.button("Import an inventory", "", () -> state.goTo(FlowStep.TODAY)),
                    Controls.button("Describe environment", "primary", describe)));
        }
    }

    /// Returns the panel that stands beside that form.
    public static RecommendationPanel besideForm(FlowState state) {
        return new RecommendationPanel(
                state,
                Pieces.div(
                        "hardware-offer",
                        Controls.hint("Enter your hosts and VMs to get your RPO and RTO, and what to buy.")));
    }

    private RecommendationPanel(FlowState state, Div offer) {
        this.state = state;
        this.offer = offer;
        addClassNames("flow-card", "recommendation");
        getElement().setAttribute("aria-label", "Hardware check");
        Div answer = Pieces.div("flow-result", Pieces.div("flow-heading", name, label), reason);
        answer.getElement().setAttribute("role", "status");
        results = new DesignContent(state, () -> 0, this::render);
        results.addClassName("flow-result");
        warnings = Controls.link("", () -> new WhyDialog(state, () -> 0).openAtWarnings());
        check = Pieces.div(
                "hardware-check",
                answer,
                results,
                selected,
                Pieces.div("flow-row", new UncheckedButton(state, () -> 0), warnings));
        add(
                Pieces.div("flow-heading", new H2("Will it work with your hardware?"), outdated),
                offer,
                noRequirements,
                check);
        state.observe(this, this::refresh);
    }

    private void refresh() {
        AssessmentSummary summary = state.summary();
        boolean entered = ScenarioAnswer.describesHardware(state.inputs().scenario());
        // The designs lag behind an edit, and those for no hardware have only assumed hosts.
        boolean checked = summary.hasRequirements()
                && entered
                && ScenarioAnswer.describesHardware(state.selection()
                        .orElseThrow()
                        .analysis()
                        .assessment()
                        .screening()
                        .scenario());
        offer.setVisible(!entered);
        check.setVisible(checked);
        noRequirements.setVisible(entered && !summary.hasRequirements() && !state.isOutdated());
        outdated.setVisible(checked && state.isOutdated());
        if (!checked) {
            return;
        }
        DesignResult design = summary.designs().getFirst();
        label.setText(
                summary.isArchitectureNamed()
                        ? "Chosen architecture"
                        : summary.hasRecommendation() ? "Recommended" : "");
        name.setText(design.name());
        reason.setText(ConfirmedAlternative.of(summary.designs())
                .map(ConfirmedAlternative::text)
                .orElse(""));
        int warningCount = design.checks(CheckOutcome.WARNING).size();
        warnings.setText(Plural.of(warningCount, "warning"));
        warnings.setVisible(warningCount > 0);
        selected.setVisible(state.selectedIndex() > 0);
        selected.setText("Selected instead: "
                + summary.designs().get(state.selectedIndex()).name());
    }

    private Component render(DesignResult design) {
        UnorderedList requirements = Pieces.in(new UnorderedList(), "recommendation-results");
        Set<String> questions = new HashSet<>();
        var terms = new TermMarker();
        for (RequirementSummary result : design.byNeed()) {
            Div text = Pieces.div(
                    "flow-heading",
                    new Span(Pieces.span("verdict-word", result.verdict()), new Span(" " + result.title())),
                    new Span(terms.markText(result.outcome().orElse(""))));
            boolean asks = result.state() == VerdictState.UNKNOWN && questions.add(result.problem());
            requirements.add(new ListItem(
                    StatusIcon.of(result.state()).line(text, Controls.hint(asks ? result.problem() : ""))));
        }
        var content = new Div();
        WhyDialog.contradictions(state)
                .forEach(found -> content.add(StatusIcon.FAILED.line(
                        "Contradictory inputs: " + found.text() + " (" + String.join("; ", found.inputs()) + ")")));
        state.selection()
                .orElseThrow()
                .scenario()
                .warnings()
                .forEach(warning -> content.add(Pieces.span("isolated", warning)));
        content.add(requirements);
        content.add(CoverageNotes.lines(state, design, () -> 0));
        if (design.isBuilt()) {

            content.add(Pieces.span("subject", PurchaseSummary.labeled(design)));
        }
        VerdictConditions.of(design)
                .count()
                .ifPresent(count -> content.add(
                        Pieces.div("flow-row", Controls.link(count, () -> ConditionsDialog.open(state, 0)))));
        List<String> disabled = design.scenario().off();
        if (!disabled.isEmpty()) {
            content.add(StatusIcon.UNCHECKED.line(Plural.of(disabled.size(), "rule") + " disabled"));
        }
        return content;
    }
}
