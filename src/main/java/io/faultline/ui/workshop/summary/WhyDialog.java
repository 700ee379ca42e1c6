package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Span;
import io.faultline.advisor.Finding;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.planning.report.text.AdviceText;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.workshop.WhatIfSelection;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.planning.workshop.link.DesignSelection;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.ui.advisor.AdvisorView;
import io.faultline.ui.advisor.answer.Explained;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.environment.Tables;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/// Explains one design on one page: the rules that decided, and then the parts of the full trace on request.
final class WhyDialog extends FlowDialog {

    private final FlowState state;
    private final IntSupplier index;
    private final Div page = Pieces.div("why-page");
    private final NativeDetails warnings;

    WhyDialog(FlowState state, IntSupplier index) {
        super("Why?");
        this.state = state;
        this.index = index;
        wide().addClassName("why-dialog");
        page.add(
                new DesignContent(state, index, design -> new DecidingRules(state, design, rules())),
                new H3("Full trace"));
        addPart("Results", design -> new RequirementResults(design, rules()));
        warnings = addPart("Warnings", design -> new DesignEvidence(design, rules()).risks(contradictions(state)));
        addPart("Sizing", design -> new DesignEvidence(design, rules()).sizing());
        addPart("Assumptions", design -> new DesignEvidence(design, rules()).assumptions());
        addPart("Limits", _ -> thresholds(state.selection().orElseThrow().select(index.getAsInt())));
        addPart("Technologies", design -> new TechnologyComparison(design.advice(), rules()));
        addPart("Rules", design -> new AppliedRuleList(state, design, rules()));
        add(page);
        state.observe(
                page,
                () -> setHeaderTitle(
                        DesignContent.find(state, index).map(DesignResult::name).orElse("No design")
                                + (state.isOutdated() ? " (outdated)" : "")));
    }

    void openAtWarnings() {
        warnings.setOpen(true);
        open();
    }

    private NativeDetails addPart(String title, Function<DesignResult, Component> render) {
        var part = new NativeDetails();
        part.setSummaryText(title);
        part.getElement().addPropertyChangeListener("open", _ -> {
            if (part.getContent() == null) {
                part.setContent(new DesignContent(state, index, render));
            }
        });
        page.add(part);
        return part;
    }

    private Explained rules() {
        Optional<Consumer<String>> disable =
                state.canEdit() ? Optional.of(rule -> new ExemptionDialog(state, rule).open()) : Optional.empty();
        return new Explained(state.designs().orElseThrow().library(), disable);
    }

    /// Returns the inputs that contradict each other, before any purchase hides that.
    static List<Finding> contradictions(FlowState state) {
        return state.selection()
                .map(selection -> selection
                        .analysis()
                        .assessment()
                        .withoutPurchases()
                        .advice()
                        .findings(Finding.About.CONTRADICTION))
                .orElse(List.of());
    }

    private Component thresholds(DesignSelection selection) {
        Optional<List<Threshold>> listed = selection
                .thresholds()
                .map(all -> all.stream()
                        .filter(threshold -> !hasWhatIfPage(threshold, selection.design()))
                        .toList());
        NativeTable table = Controls.table("Limit", "Needs a change beyond it");
        table.setVisible(!listed.orElse(List.of()).isEmpty());
        for (Threshold threshold : listed.orElse(List.of())) {
            Div item = Pieces.div(
                    "flow-heading",
                    new Span(Phrases.list(
                            threshold.lost().stream().map(ScenarioTerms::title).toList())));
            // The link must not keep the limits of the server's policy after that file has changed.
            Scenario given = state.inputs().given();
            Scenario beyond = threshold
                    .beyond()
                    .withPolicy(given.policy())
                    .withExemptions(given.exemptions())
                    .withAssessmentDate(given.assessmentDate());
            // A link holds no inventory, and it would take a workshop's answers outside its access rules.
            if (state.workshop().isEmpty() && ScenarioLink.sizeError(beyond).isEmpty()) {
                var link = new Anchor(
                        AdvisorView.ROUTE + "?s=" + ScenarioLink.of(beyond)
                                + Asking.labParameter(state.isStandardSuspended()),
                        "Show that case",
                        AnchorTarget.BLANK);
                link.setAriaLabel("Show that case in a new tab, beyond " + AdviceText.condition(threshold));
                item.add(link);
            }
            Controls.addRow(table, AdviceText.condition(threshold), item);
        }
        String status = listed.map(all -> all.isEmpty()
                        ? "No other value that you entered limits this design."
                        : "The limits of this design, changing one value at a time.")
                .orElse("The limits appear when the simulation reaches this design.");
        Div pages = Pieces.div("flow-row", new Span("Try other values for:"));
        for (WhatIfTopic topic : WhatIfTopic.values()) {
            if (WhatIfSelection.appliesTo(topic, selection.design())) {
                pages.add(Controls.link(topic.title(), () -> state.openWhatIf(topic, index.getAsInt())));
            }
        }
        return DesignContent.section(
                "What would change this result", pages, Controls.hint(status), Tables.scrolling("Limits", table));
    }

    /// A what-if page shows these cases as they are. A link to the Advisor would repair them.
    private static boolean hasWhatIfPage(Threshold threshold, DesignResult design) {
        Stream<ScenarioField<?>> replication = design.technologies().contains(Technology.HYPER_V_REPLICA)
                ? Stream.of(ScenarioField.WRITES, ScenarioField.PEAK_DURATION, ScenarioField.BETWEEN_SITES)
                : Stream.empty();
        return Stream.concat(Stream.of(ScenarioField.WITNESS, ScenarioField.COMPATIBILITY_MODE), replication)
                .anyMatch(field -> field.key().equals(threshold.key()));
    }
}
