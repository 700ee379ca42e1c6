package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.ArchitectureChoice;
import io.faultline.planning.result.ComparedDesigns;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.VerdictConditions;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.diagram.FailureOutcome;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.price.TotalLabel;
import io.faultline.ui.workshop.summary.ConditionsDialog;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/// One design in the comparison. Its buttons outlive updates, so that they keep the focus.
final class OptionCard extends Article {

    private final FlowState state;
    private final int index;
    private final H2 name = new H2();
    private final Span badge = Pieces.span("flow-badge", "Recommended");
    private final Span technologies = Pieces.span("dim option-technologies", "");
    private final Div diagram = new Div();
    private final ImpactRow impact;
    private final List<ComparisonRow> rows;
    private final Span condition = new Span();
    private final Div conditionRow = row("Condition", condition);
    private final TotalLabel total = new TotalLabel();
    private final Div totalRow = row("Cost", total);
    private final Div verdict = Pieces.div("flow-slot");
    private final NativeButton conditions;
    private final NativeButton select;
    private final NativeButton remove;
    private final NativeButton tryIt;
    private Optional<DesignResult> shown = Optional.empty();

    /// Creates the card of the design at an index.
    ///
    /// @param removal removes a design that the user has added
    OptionCard(FlowState state, int index, IntConsumer removal) {
        this.state = state;
        this.index = index;
        remove = Controls.link("Remove", () -> removal.accept(index));
        select = Controls.button("Select", "small", () -> state.select(index));
        tryIt = Controls.link("Try it", () -> shown.ifPresent(design -> TryItDialog.open(state, design)));
        conditions = Controls.link("", () -> ConditionsDialog.open(state, index));
        impact = new ImpactRow(() -> state.openWhatIf(WhatIfTopic.RECOVERY, index));
        rows = Stream.of(ComparisonRow.Topic.values())
                .map(topic -> new ComparisonRow(state, topic, () -> index))
                .toList();
        addClassName("option-card");
        add(Pieces.div("option-name", name, badge, remove, tryIt), technologies, diagram, impact);
        add(Pieces.div("option-result", Pieces.div("option-verdict", verdict, conditions), select));
        add(rows.getFirst(), totalRow);
        rows.stream().skip(1).forEach(this::add);
        add(conditionRow);
    }

    /// Shows everything that does not depend on the selected failure.
    ///
    /// @param priced whether any design has a price
    /// @param compared the designs of all cards
    void show(DesignResult design, boolean recommended, boolean priced, List<DesignResult> compared) {
        name.setText(design.name());
        getElement().setAttribute("aria-label", design.name());
        shown = Optional.of(design);
        tryIt.setVisible(TryItDialog.isOffered(state, design));
        tryIt.setAriaLabel("Try it: " + design.name());
        badge.setVisible(recommended);
        remove.setVisible(state.canEdit() && ArchitectureChoice.Role.ADDED.isOf(design));
        remove.setAriaLabel("Remove: " + design.name());
        technologies.setText(design.technologyNames());
        rows.forEach(row -> row.show(design, compared, true));
        condition.setText(
                ComparedDesigns.distinguishingCondition(design, compared).orElse("No further one"));
        conditionRow.setVisible(compared.stream()
                .anyMatch(other ->
                        ComparedDesigns.distinguishingCondition(other, compared).isPresent()));
        totalRow.setVisible(priced);
        total.show(design, state.inputs().given().prices());
        showVerdict(design);
        boolean selected = state.selectedIndex() == index;
        setClassName("selected", selected);
        select.setText(selected ? "Selected" : "Select");
        select.setAriaLabel(select.getText() + ": " + design.name());
        select.getElement().setAttribute("aria-pressed", String.valueOf(selected));
    }

    private void showVerdict(DesignResult design) {
        VerdictState worst = design.finalState();
        List<String> failed =
                design.failed().stream().map(RequirementSummary::title).toList();
        verdict.removeAll();
        verdict.add(StatusIcon.of(worst)
                .line(design.coverage().describe(worst) + (failed.isEmpty() ? "" : ": " + String.join("; ", failed))));
        VerdictConditions all = VerdictConditions.of(design);
        conditions.setText((all.items().isEmpty() ? "with " : "")
                + all.count().orElse("")
                + (worst != VerdictState.MET_IF ? "" : all.items().size() == 1 ? " holds" : " hold"));
        conditions.setAriaLabel(conditions.getText() + ": " + design.name());
        conditions.setVisible(all.count().isPresent());
    }

    /// Selects the design from its line, which disappears together with the focus.
    void selectAndFocus() {
        state.select(index);
        focus();
    }

    void focus() {
        select.focus();
    }

    void showFailure(DesignResult design, FailedPart part) {
        diagram.removeAll();
        diagram.add(new ArchitectureDiagram(design, part));
        impact.show(design.name(), FailureOutcome.of(design, part), state.isSimulationStopped());
    }

    private static Div row(String label, Component content) {
        return Pieces.div("comparison-row", Pieces.span("comparison-label", label), content);
    }
}
