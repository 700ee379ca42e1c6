package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.report.price.PriceList;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.ComparedDesigns;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.workshop.analysis.CardFocus;
import io.faultline.planning.workshop.analysis.WorkshopDesigns;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.FlowStep;
import io.faultline.ui.workshop.flow.SegmentedControl;
import io.faultline.ui.workshop.flow.StepPane;
import io.faultline.ui.workshop.policy.ViolationLine;
import io.faultline.ui.workshop.price.PriceListDialog;
import io.faultline.ui.workshop.summary.CoverageNotes;
import io.faultline.ui.workshop.summary.UncheckedButton;
import io.faultline.ui.workshop.summary.WhyButton;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Compares up to three designs under one selected failure.
@StyleSheet("flow-options.css")
public final class OptionsStep extends StepPane {

    /// The characters that fit on one line at the full font size.
    private static final int HEADLINE_LENGTH = 82;

    private final H1 headline = new H1();
    private final SegmentedControl<FailedPart> selector;

    private final Div toolbar;
    private final Div problem = Pieces.div("options-problem flow-result");
    private final Div grid = Pieces.div("option-cards flow-result");
    private final Div otherLines = Pieces.div("other-option-lines");
    private final FlowDialog otherDialog = new FlowDialog("Other options", otherLines);
    private final NativeButton others = Controls.link("", otherDialog::open);
    private final Span sharedLabel = Pieces.span("subject", "");
    private final Div shared = Pieces.div("options-shared flow-result", sharedLabel);
    private final List<ComparisonRow> sharedRows;
    private final List<OptionCard> cards = new ArrayList<>();
    private final NativeButton sizes = Controls.link("", this::toggleSizes);
    private final NativeButton reset;
    private final NativeButton requirements;
    private final AddedOptions added;
    private boolean withSizes;

    public OptionsStep(FlowState state) {
        super(state);
        addClassName("options-step");
        added = new AddedOptions(state);
        selector = new SegmentedControl<>("Failure", FailedPart::title, part -> state.selectFailure(part.name()));
        toolbar = Pieces.div(
                "options-toolbar",
                Pieces.span("dim", "What if this fails?"),
                selector,
                Controls.link("Failure details", () -> FailureDetails.open(state)),
                others);
        reset = Controls.link("Return to the recommendation", this::returnToRecommendation);
        requirements = Controls.link("Go to Requirements", () -> state.goTo(FlowStep.REQUIREMENTS));
        headline.addClassName("flow-result");
        sharedRows = Stream.of(ComparisonRow.Topic.values())
                .map(topic -> new ComparisonRow(state, topic, state::selectedIndex))
                .toList();
        sharedRows.forEach(shared::add);
        add(Pieces.div("flow-heading", headline, new WhyButton(state)), problem, requirements, toolbar, grid, shared);
        footerStart().add(new UncheckedButton(state), PriceListDialog.link(state));
        footerEnd().add(reset, sizes);
        nextButton().setText("Review decision");
    }

    /// Returns the chosen failure if a design has that part, and otherwise the most severe one that is required.
    static FailedPart selectedFailure(FlowState state) {
        return new CardFocus(state.selectedIndex(), state.failure())
                .shownFailure(state.summary().designs());
    }

    private static List<FailedPart> parts(FlowState state) {
        return Stream.of(FailedPart.values())
                .filter(part -> state.summary().designs().stream().anyMatch(design -> part.existsIn(design)))
                .toList();
    }

    @Override
    protected void refresh() {
        AssessmentSummary summary = state.summary();
        boolean answered = summary.hasRequirements();
        toolbar.setVisible(answered);
        grid.setVisible(answered);
        problem.setVisible(answered);
        requirements.setVisible(!answered && !state.isOutdated());
        reset.setVisible(state.canEdit()
                && state.inputs().given().target().architecture().isPresent());
        if (!answered) {
            sizes.setVisible(false);
            shared.setVisible(false);
            headline.setText(
                    state.isOutdated()
                            ? "Calculating the options…"
                            : state.designs()
                                    .map(WorkshopDesigns::problem)
                                    .filter(problem -> !problem.isEmpty())
                                    .orElse(summary.headline()));
            return;
        }
        headline.setText(summary.headline());
        headline.setClassName("is-long", summary.headline().length() > HEADLINE_LENGTH);
        ComparedDesigns compared = ComparedDesigns.of(summary.designs(), state.selectedIndex(), withSizes);
        sizes.setVisible(!compared.otherSizes().isEmpty());
        sizes.setText(withSizes ? "Hide other sizes" : "Show other sizes");
        if (changed(
                "cards",
                state.resultVersion(),
                state.selectedIndex(),
                compared,
                state.inputs().given().prices())) {
            showCards(summary, compared);
        }
        if (changed("failure", state.resultVersion(), compared, state.failure())) {
            showFailure(summary, compared);
        }
    }

    private void showCards(AssessmentSummary summary, ComparedDesigns compared) {
        List<DesignResult> designs = summary.designs();
        DesignResult selected = designs.get(state.selectedIndex());
        problem.removeAll();
        selected.byNeed().stream()
                .filter(result -> !result.problem().isEmpty())
                .max(Comparator.comparing(RequirementSummary::state))
                .ifPresent(worst -> problem.add(ProblemLine.of(state, selected, worst)));
        ViolationLine.of(state, selected).ifPresent(problem::add);
        problem.add(CoverageNotes.lines(state, selected, state::selectedIndex));
        new PriceList(designs, state.inputs().given().prices())
                .cheaperThan(designs.getFirst())
                .ifPresent(cheaper -> problem.add(ProblemLine.of(cheaper)));
        for (int index = cards.size(); index < designs.size(); index++) {
            cards.add(new OptionCard(state, index, added::remove));
            grid.addComponentAtIndex(index, cards.getLast());
        }
        for (int index = 0; index < cards.size(); index++) {
            cards.get(index).setVisible(compared.cards().contains(index));
        }
        boolean priced = new PriceList(designs, state.inputs().given().prices()).hasPrices();
        List<DesignResult> shown = compared.cards().stream().map(designs::get).toList();
        compared.cards()
                .forEach(index ->
                        cards.get(index).show(designs.get(index), summary.isRecommended(index), priced, shown));
        sharedRows.forEach(row -> row.show(selected, shown, false));
        sharedLabel.setText(shown.size() == 2 ? "Both" : "All three");
        shared.setVisible(sharedRows.stream().anyMatch(ComparisonRow::isVisible));
        grid.getElement()
                .setAttribute("data-cards", String.valueOf(compared.cards().size()));
        added.takeFocusTarget()
                .filter(compared.cards()::contains)
                .ifPresent(index -> cards.get(index).focus());
        var lines = new OtherOptionsList(
                state, compared, added, index -> cards.get(index).selectAndFocus(), otherDialog::close);
        if (changed(
                "others", compared, state.selectedIndex(), lines.getElement().getTextRecursively())) {
            otherLines.removeAll();
            otherLines.add(lines);
            others.setText(Plural.of(lines.count(), "other option"));
            others.setVisible(lines.count() > 0);
        }
    }

    private void showFailure(AssessmentSummary summary, ComparedDesigns compared) {
        FailedPart part = selectedFailure(state);
        selector.setItems(parts(state));
        selector.setValue(part);
        selector.setClassName("hot", part != FailedPart.NONE);
        compared.cards()
                .forEach(index -> cards.get(index).showFailure(summary.designs().get(index), part));
    }

    private void returnToRecommendation() {
        state.select(0);
        added.editTarget(target -> target.withArchitecture(Optional.empty()));
    }

    private void toggleSizes() {
        withSizes = !withSizes;
        refresh();
    }
}
