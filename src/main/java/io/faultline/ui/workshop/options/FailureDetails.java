package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeDetails;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.SimulatedResult;
import io.faultline.planning.simulation.Breaker;
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.workshop.analysis.WorkshopDesigns;
import io.faultline.planning.workshop.link.DesignSelection;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.simulation.Breaking;
import io.faultline.ui.advisor.simulation.RunsTable;
import io.faultline.ui.environment.FailureComparison;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.SandboxOpener;
import io.faultline.ui.workshop.WorkshopContext;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.SegmentedControl;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The evidence behind the cards: every single failure with its VMs, the simulated runs, and double failures.
final class FailureDetails extends Div {

    private enum View {
        SINGLE("Single failures"),
        RUNS("Simulated runs"),
        DOUBLE("Double failures"),
        VERDICTS("Requirements by design");

        private final String title;

        View(String title) {
            this.title = title;
        }
    }

    private final FlowState state;
    private final SegmentedControl<View> views = new SegmentedControl<>("View", one -> one.title, this::select);
    private final ActionStatus status = new ActionStatus();
    private final Div content = Pieces.div("failure-view flow-result");
    private View view = View.SINGLE;
    private List<?> shown = List.of();

    private FailureDetails(FlowState state) {
        this.state = state;
        addClassName("failure-view");
        add(Pieces.div("flow-row", views, status), content);
        state.observe(this, this::refresh);
    }

    static void open(FlowState state) {
        new FlowDialog("Failure details", new FailureDetails(state)).wide().open();
    }

    private void select(View selected) {
        view = selected;
        refresh();
    }

    /// Redraws only when the subject of the view has changed, so that a filter or a running search stays.
    private void refresh() {
        DesignSelection selection = state.selection().orElse(null);
        if (selection == null) {
            shown = List.of();
            content.setText("There is no design to simulate.");
            return;
        }
        WorkshopDesigns designs = state.designs().orElseThrow();
        List<View> offered = Stream.of(View.values())
                .filter(one -> one != View.SINGLE || !designs.subjects().isEmpty())
                .filter(one -> one != View.DOUBLE || selection.design().isBuilt())
                .toList();
        view = offered.contains(view) ? view : View.RUNS;
        views.setItems(offered);
        views.setValue(view);
        List<?> next = List.of(
                view,
                designs.inputs().revision(),
                switch (view) {
                    case SINGLE -> 0;
                    case RUNS -> List.of(selection.index(), selection.proof().isPresent());
                    case DOUBLE -> selection.index();
                    case VERDICTS -> state.resultVersion();
                });
        if (!next.equals(shown)) {
            shown = next;
            content.removeAll();
            if (view == View.DOUBLE) {
                content.add(
                        Controls.hint(
                                "The test limit is your host or site failure target, or else 5 min and 1 h. It also applies to failures without a requirement, and changes no result."));
            } else if (view == View.SINGLE) {
                content.add(Controls.hint("Each result is one simulated run. The cards show the worst case."));
            }
            content.add(
                    switch (view) {
                        case SINGLE -> singleFailures(designs);
                        case RUNS -> runs(selection);
                        case DOUBLE ->
                            new Breaking(
                                    selection.design().label() + ": single and double failures",
                                    () -> Breaker.of(selection.design().design()),
                                    state.services().player());
                        case VERDICTS -> new RequirementComparison(designs, state.summary());
                    });
        }
    }

    private Component singleFailures(WorkshopDesigns designs) {
        Optional<WorkshopContext> facilitator = state.context().filter(WorkshopContext::facilitating);
        return new FailureComparison(
                designs.subjects(),
                state.services().sweeps(),
                facilitator.map(_ -> (subject, failure) -> SandboxOpener.open(status, state, subject, failure)),
                facilitator.map(_ -> this::play));
    }

    private void play(SingleFailure failure) {
        state.change(context -> context.facilitation().inject(context.id(), Optional.of(failure)))
                .ifPresentOrElse(
                        status::fail, () -> findAncestor(FlowDialog.class).close());
    }

    private Component runs(DesignSelection selection) {
        Div runs = Pieces.div("failure-view", new H2(selection.design().label()));
        DesignProof proof = selection.proof().orElse(null);
        if (proof == null) {
            runs.add(Controls.hint("The simulation of this design has not finished."));
            return runs;
        }
        runs.add(Controls.hint("The cards show the worst of all runs and the calculation."));
        for (RequirementSummary result : state.selectedDesign().orElseThrow().byNeed()) {
            boolean simulated = result.verdicts().stream().anyMatch(RequirementVerdict::isSimulated);
            Div body = simulated
                    ? new RunsTable(result.need(), proof, state.services().player())
                    : new Div();
            result.verdicts().stream()
                    .flatMap(verdict -> verdict.simulated().stream())
                    .map(SimulatedResult::note)
                    .distinct()
                    .forEach(note -> body.add(Controls.hint(note)));
            var details =
                    new NativeDetails(ScenarioTerms.title(result.need()) + (simulated ? "" : ": not simulated"), body);
            details.setOpen(OptionsStep.selectedFailure(state).need().orElse(result.need()) == result.need());
            runs.add(details);
        }
        return runs;
    }
}
