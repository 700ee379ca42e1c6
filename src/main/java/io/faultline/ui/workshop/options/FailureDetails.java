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
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.workshop.analysis.WorkshopDesigns;
import io.faultline.planning.workshop.link.DesignSelection;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.simulation.RunsTable;
import io.faultline.ui.environment.FailureComparison;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.SandboxOpener;
import io.faultline.ui.workshop.WorkshopContext;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.Optional;

/// What the table leaves out: each single failure with its VMs and the runs that can be replayed.
final class FailureDetails extends Div {

    private final FlowState state;
    private final ActionStatus status = new ActionStatus();
    private final Div content = Pieces.div("failure-view flow-result");
    private final Div runs = Pieces.div("failure-view flow-result");
    private List<?> shown = List.of();
    private List<?> shownRuns = List.of();

    private FailureDetails(FlowState state) {
        this.state = state;
        addClassName("failure-view");
        add(status, content, runs);
        state.observe(this, this::refresh);
    }

    static void open(FlowState state) {
        new FlowDialog("Failure details", new FailureDetails(state)).wide().open();
    }

    /// Redraws only when the subject of the view has changed, so that a filter stays.
    private void refresh() {
        DesignSelection selection = state.selection().orElse(null);
        if (selection == null) {
            shown = List.of();
            content.setText("There is no design to simulate.");
            content.setVisible(true);
            runs.setVisible(false);
            return;
        }
        WorkshopDesigns designs = state.designs().orElseThrow();
        boolean withVms = !designs.subjects().isEmpty();
        List<?> next = List.of(designs.inputs().version());
        if (!next.equals(shown)) {
            shown = next;
            content.removeAll();
            if (withVms) {
                content.add(singleFailures(designs));
            }
            content.setVisible(content.getComponentCount() > 0);
        }
        List<?> nextRuns = List.of(
                designs.inputs().revision(),
                selection.index(),
                selection.proof().isPresent());
        if (!nextRuns.equals(shownRuns)) {
            shownRuns = nextRuns;
            showRuns(selection, !withVms);
        }
        runs.setVisible(true);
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

    /// Lists the runs of each requirement.
    ///
    /// @param open whether to expand those of the selected failure
    private void showRuns(DesignSelection selection, boolean open) {
        runs.removeAll();
        runs.add(new H2("Simulated runs: " + selection.design().label()));
        DesignProof proof = selection.proof().orElse(null);
        if (proof == null) {
            runs.add(Controls.hint("The simulation of this design has not finished."));
            return;
        }
        runs.add(Controls.hint("The worst case in the table is the worst of these runs and the calculation."));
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
            details.setOpen(open && OptionsStep.selectedFailure(state).need().orElse(result.need()) == result.need());
            runs.add(details);
        }
    }
}
