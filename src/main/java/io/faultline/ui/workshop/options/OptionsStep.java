package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.select.Select;
import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.price.PriceList;
import io.faultline.planning.report.summary.PriceTotal;
import io.faultline.planning.report.summary.PurchaseSummary;
import io.faultline.planning.report.text.Rejection;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.ComparedDesigns;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.comparison.ComparisonRow;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.status.TodayColumn;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.planning.workshop.analysis.CardFocus;
import io.faultline.planning.workshop.analysis.TodayAssessment;
import io.faultline.planning.workshop.analysis.WorkshopDesigns;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.FlowStep;
import io.faultline.ui.workshop.flow.StepPane;
import io.faultline.ui.workshop.summary.CoverageNotes;
import io.faultline.ui.workshop.summary.UncheckedButton;
import io.faultline.ui.workshop.summary.WhyButton;
import io.faultline.ui.workshop.today.CurrentFailures;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Compares today with up to three designs in one table.
@StyleSheet("flow-options.css")
public final class OptionsStep extends StepPane {
    /// The characters that fit on one line at the full font size.
    private static final int HEADLINE_LENGTH = 82;

    private final H1 headline = new H1();
    private final Div reasons = Pieces.div("options-reasons flow-result");
    private final Div remarks = Pieces.div("options-remarks flow-result");
    private final OptionsTable table;
    private final Select<FailedPart> addFailure = new Select<>();
    private final Div otherLines = Pieces.div("other-option-lines");
    private final NativeButton sizes = Controls.button("", "small", this::toggleSizes);
    private final FlowDialog otherDialog = new FlowDialog("Other options", otherLines, sizes);
    private final NativeButton others = Controls.button("", "", otherDialog::open);
    private final NativeButton requirements;
    private final CurrentFailures todayFailures = new CurrentFailures(state, this::refresh);
    private final AddedOptions added = new AddedOptions(state);

    /// The failures without a requirement that have a row. One that a presenter selects is added for the audience.
    private final Set<FailedPart> failures = EnumSet.noneOf(FailedPart.class);

    private Optional<TodayAssessment> current = Optional.empty();
    private Optional<TodayColumn> today = Optional.empty();
    private boolean withSizes;

    public OptionsStep(FlowState state) {
        super(state);
        addClassName("options-step");
        table = new OptionsTable(state, added, this::removeFailure);
        addFailure.setPlaceholder("Add a failure");

        addFailure.setItemLabelGenerator(part -> new ComparisonRow.Failure(part).title());
        addFailure.addValueChangeListener(chosen -> {
            if (chosen.getValue() != null) {
                state.selectFailure(chosen.getValue().name());
            }
        });
        requirements = Controls.link("Go to Requirements", () -> state.goTo(FlowStep.REQUIREMENTS));
        headline.addClassName("flow-result");
        // Today's column shows its text.
        todayFailures.setVisible(false);
        add(
                Pieces.div("flow-heading", headline, new WhyButton(state)),
                requirements,
                reasons,
                table,
                remarks,
                todayFailures);
        footerStart().add(addFailure, others, new UncheckedButton(state));
        nextButton().setText("Review decision");
    }

    /// Returns the chosen failure if a design has that part, and otherwise the most severe one that is required.
    static FailedPart selectedFailure(FlowState state) {
        return new CardFocus(state.selectedIndex(), state.failure())
                .shownFailure(state.summary().designs());
    }

    @Override
    protected void refresh() {
        AssessmentSummary summary = state.summary();
        boolean answered = summary.hasRequirements();
        Stream.of(reasons, table, remarks, footerStart()).forEach(part -> part.setVisible(answered));
        requirements.setVisible(!answered && !state.isOutdated());
        if (!answered) {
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
        assessToday();
        ComparedDesigns compared = ComparedDesigns.of(summary.designs(), state.selectedIndex(), withSizes);
        FailedPart part = selectedFailure(state);
        failures.add(part);
        UnitPrices prices = state.inputs().given().prices();
        if (changed(
                "table",
                state.resultVersion(),
                state.selectedIndex(),
                compared,
                prices,
                part,
                Set.copyOf(failures),
                today,
                todayFailures.getText())) {
            showTable(compared, part);
            showRemarks();
            showOtherOptions(compared);
        }
    }

    /// Today belongs to the same inputs as the designs beside it, also while those are outdated.
    private void assessToday() {
        WorkshopInputs inputs = state.designs().orElseThrow().inputs();
        if (changed("inputs", inputs.version())) {
            current = TodayAssessment.of(inputs, state.services().calculator().advisor());
        }
        List<FailureResult> simulated = List.copyOf(todayFailures.update());
        if (changed("today", inputs.version(), simulated.size())) {
            today = current.flatMap(known -> known.column(simulated));
        }
    }

    private void showTable(ComparedDesigns compared, FailedPart part) {
        List<DesignResult> shown =
                compared.columns().stream().map(state.summary().designs()::get).toList();
        table.arrange(ComparisonRow.of(shown, failures), today.isPresent(), compared.columns());
        table.markRows(part);
        showReasons(shown);
        today.ifPresent(column -> table.showToday(column, part, todayFailures.getText()));
        compared.columns().forEach(index -> table.showDesign(index, part));
        added.takeFocusTarget().ifPresent(table::focus);
        List<FailedPart> addable = ComparisonRow.addableFailures(shown).stream()
                .filter(other -> !failures.contains(other))
                .toList();
        if (changed("addable", addable)) {
            addFailure.setItems(addable);
            addFailure.setVisible(!addable.isEmpty());
        }
    }

    /// Says what the recommended design takes, which the last rows may not show without scrolling, and why the other
    /// columns lose against it.
    private void showReasons(List<DesignResult> shown) {
        reasons.removeAll();
        if (state.summary().isRecommended(0)) {
            DesignResult first = state.summary().designs().getFirst();
            UnitPrices prices = state.inputs().given().prices();
            String cost = BillOfMaterials.of(first, prices).hasPrices() ? " " + PriceTotal.describe(first, prices) : "";
            addReason("To buy:", PurchaseSummary.of(first, true) + "." + cost);
            Rejection.of(new DecisionReasons(state.summary(), 0), prices, shown)
                    .forEach(rejection -> addReason("Why not " + rejection.options() + "?", rejection.reason()));
        }
    }

    private void addReason(String lead, String text) {
        reasons.add(new Div(Pieces.span("other-option-name", lead), new Text(" " + text)));
    }

    private void showRemarks() {
        List<DesignResult> designs = state.summary().designs();
        Div lines = Pieces.div("flow-slot");
        lines.add(CoverageNotes.lines(state, designs.get(state.selectedIndex()), state::selectedIndex));
        new PriceList(designs, state.inputs().given().prices())
                .cheaperThan(designs.getFirst())
                .ifPresent(cheaper -> lines.add(new Div(cheaper.sentence())));
        if (changed("remarks", lines.getElement().getTextRecursively())) {
            remarks.removeAll();
            remarks.add(lines);
        }
    }

    private void showOtherOptions(ComparedDesigns compared) {
        sizes.setVisible(!compared.otherSizes().isEmpty());
        sizes.setText(withSizes ? "Hide other sizes" : "Show other sizes");
        var lines = new OtherOptionsList(state, compared, added, this::selectAndFocus, otherDialog::close);
        if (changed(
                "others", compared, state.selectedIndex(), lines.getElement().getTextRecursively())) {
            otherLines.removeAll();
            otherLines.add(lines);
            int count = lines.count() + (withSizes ? 0 : compared.otherSizes().size());
            others.setText("Other options (" + count + ")");
            others.setVisible(count > 0 || sizes.isVisible());
        }
    }

    /// Selects a design from its line, which disappears together with the focus.
    private void selectAndFocus(int index) {
        state.select(index);
        table.focus(index);
    }

    private void removeFailure(FailedPart part) {
        failures.remove(part);
        if (selectedFailure(state) == part) {
            state.selectFailure("");
        }
        refresh();
        addFailure.focus();
    }

    private void toggleSizes() {
        withSizes = !withSizes;
        refresh();
    }
}
