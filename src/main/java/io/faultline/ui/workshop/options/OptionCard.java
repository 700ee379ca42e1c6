package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.report.summary.PurchaseSummary;
import io.faultline.planning.result.ArchitectureChoice;
import io.faultline.planning.result.ComparedDesigns;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.TopicSummary;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.diagram.FailureOutcome;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.workshop.WhatIfSelection;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.price.TotalLabel;
import io.faultline.ui.workshop.summary.ConditionsDialog;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import org.springframework.util.StringUtils;

/// One design in the comparison. Its buttons outlive updates, so that they keep the focus.
final class OptionCard extends Article {

    private final FlowState state;
    private final int index;
    private final H2 name = new H2();
    private final Span badge = Pieces.span("flow-badge", "Recommended");
    private final Div diagram = new Div();
    private final ImpactRow impact;
    private final NativeButton cpu;
    private final NativeButton quorum;
    private final Span noQuorum = new Span();
    private final Div purchases = new Div();
    private final Div drawback = new Div();
    private final Div notCovered = new Div();
    private final NativeButton conditions;
    private final Span noConditions = new Span("None");
    private final Div verdict = new Div();
    private final TotalLabel total = new TotalLabel();
    private final Div totalRow = row("Total", total);
    private final NativeButton select;
    private final NativeButton remove;

    /// Creates the card of the design at an index.
    ///
    /// @param removal removes a design that the user has added
    OptionCard(FlowState state, int index, IntConsumer removal) {
        this.state = state;
        this.index = index;
        remove = Controls.link("Remove", () -> removal.accept(index));
        select = Controls.button("Select", "small", () -> state.select(index));
        conditions = Controls.link("", () -> ConditionsDialog.open(state, index));
        cpu = whatIfLink("", WhatIfTopic.CPU);
        quorum = whatIfLink("", WhatIfTopic.QUORUM);
        impact = new ImpactRow(() -> state.openWhatIf(WhatIfTopic.RECOVERY, index));
        addClassName("option-card");
        add(
                Pieces.div("option-name", name, badge, remove),
                diagram,
                impact,
                row("CPU, quorum", Pieces.div("option-platform", cpu, quorum, noQuorum)),
                row("Purchases", purchases),
                row("Drawback", drawback),
                row("Not covered", notCovered),
                row("Conditions", new Div(conditions, noConditions)),
                totalRow,
                row("Result", Pieces.div("option-result", verdict, select)));
    }

    /// Shows everything that does not depend on the selected failure.
    ///
    /// @param priced whether any design has a price
    /// @param compared the designs of all cards
    void show(DesignResult design, boolean recommended, boolean priced, List<DesignResult> compared) {
        name.setText(design.name());
        getElement().setAttribute("aria-label", design.name());
        badge.setVisible(recommended);
        remove.setVisible(state.canEdit() && ArchitectureChoice.Role.ADDED.isOf(design));
        remove.setAriaLabel("Remove: " + design.name());
        verdict.removeAll();
        showTopic(cpu, design.cpuSummary());
        showTopic(quorum, design.quorumSummary());
        quorum.setVisible(WhatIfSelection.appliesTo(WhatIfTopic.QUORUM, design));
        noQuorum.setText(quorum.getText());
        noQuorum.setVisible(!quorum.isVisible());
        purchases.setText(PurchaseSummary.of(design, true));
        drawback.setText(design.isBuilt() ? design.drawback() : "No protection");
        String gaps = String.join(", ", design.notCovered());
        notCovered.setText(gaps.isEmpty() ? "Multiple failures at once" : StringUtils.capitalize(gaps));
        showConditions(design.conditions(), ComparedDesigns.leadingCondition(design, compared));
        if (design.failed().isEmpty()) {
            verdict.add(StatusIcon.of(design.finalState()).line(design.status()));
        }
        design.failed().forEach(failed -> verdict.add(StatusIcon.FAILED.line(failed.title() + " not met")));
        totalRow.setVisible(priced);
        total.show(design, state.inputs().given().prices());
        boolean selected = state.selectedIndex() == index;
        setClassName("selected", selected);
        select.setText(selected ? "Selected" : "Select");
        select.setAriaLabel(select.getText() + ": " + design.name());
        if (selected) {
            select.addComponentAsFirst(StatusIcon.MET.create());
        }
        select.getElement().setAttribute("aria-pressed", String.valueOf(selected));
    }

    /// Selects the design from its line, which disappears together with the focus.
    void selectAndFocus() {
        state.select(index);
        focus();
    }

    void focus() {
        select.focus();
    }

    private void showConditions(List<DesignCondition> all, Optional<DesignCondition> leading) {
        noConditions.setVisible(all.isEmpty());
        conditions.setVisible(!all.isEmpty());
        leading.ifPresent(first ->
                conditions.setText(first.text() + (all.size() > 1 ? " +" + (all.size() - 1) + "\u00a0more" : "")));
    }

    /// Shows the effect of a failure, and returns the kinds of bars that it needed.
    Set<RecoveryBars.Basis> showFailure(DesignResult design, FailedPart part) {
        diagram.removeAll();
        diagram.add(new ArchitectureDiagram(design, part));
        return impact.show(design.name(), FailureOutcome.of(design, part), state.isSimulationStopped());
    }

    private NativeButton whatIfLink(String text, WhatIfTopic topic) {
        NativeButton link = Controls.link(text, () -> state.openWhatIf(topic, index));
        link.setTitle("What if? Opens " + topic.title() + " with this design's values");
        return link;
    }

    private static void showTopic(NativeButton link, TopicSummary topic) {
        link.setText(topic.text());
        link.setClassName("down", topic.state() == VerdictState.NOT_MET);
    }

    private static Div row(String label, Component content) {
        return Pieces.div("comparison-row", Pieces.span("comparison-label", label), content);
    }
}
