package io.faultline.ui.workshop.decision;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import io.faultline.coordination.gate.BudgetExceededException;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.planning.report.EnvironmentFindings;
import io.faultline.planning.workshop.analysis.CardFocus;
import io.faultline.planning.workshop.analysis.RecordDraft;
import io.faultline.ui.advisor.simulation.ProgressIndicator;
import io.faultline.ui.advisor.simulation.SimulationStatus;
import io.faultline.ui.shell.Later;
import io.faultline.ui.work.BusyRetry;
import io.faultline.ui.work.PageWork;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;

/// Waits for the simulations that a record needs. It gives up when the inputs or the selected design change.
final class EvidenceProgress extends Div {

    private final FlowState state;
    private final ActionStatus status = new ActionStatus();
    private final Div progress = new Div();
    private CompletableFuture<?> running = CompletableFuture.allOf();
    private int generation;
    private final BusyRetry retry = new BusyRetry();
    private List<?> subject = List.of();

    EvidenceProgress(FlowState state) {
        this.state = state;
        add(status, progress);
        addDetachListener(_ -> stop());
        state.observe(this, () -> {
            if (!subject.isEmpty() && !subject.equals(List.of(state.inputs().version(), state.selectedIndex()))) {
                fail("The inputs or the selected design have changed. Check the design, and try again.");
            }
        });
    }

    void gather(BiConsumer<RecordDraft, Optional<EnvironmentFindings>> use) {
        stop();
        if (state.isOutdated() || state.selection().isEmpty()) {
            fail("The changed inputs have no design yet. Check the design, and try again.");
            return;
        }
        subject = List.of(state.inputs().version(), state.selectedIndex());
        var draft = new RecordDraft(state.services().sweeps(), state.designs().orElseThrow(), state.selectedIndex());
        var simulated = new CompletableFuture<Boolean>();
        var bar = new ProgressIndicator("Progress of the failure results");
        status.show("Waiting for the simulations. Close cancels.");
        var focus = new CardFocus(state.selectedIndex(), state.failure());
        progress.add(bar, new SimulationStatus(draft.designs().job().orElseThrow(), focus, () -> {
            if (draft.isSimulated()) {
                simulated.complete(true);
            }
        }));
        List<String> problems = new CopyOnWriteArrayList<>();
        var findings = draft.findings(PageWork.owner(), state.services().calculator(), problems::add, bar.restart());
        running = findings;
        int started = generation;
        Later.show(UI.getCurrent(), findings.thenCompose(_ -> simulated).handle((_, _) -> true), _ -> {
            if (generation != started) {
                return;
            }
            progress.removeAll();
            status.show("");
            Optional<String> exceeded = BudgetExceededException.messageOf(findings);
            if (ServerBusyException.ended(findings)) {
                status.show(ServerBusyException.MESSAGE);
                retry.schedule(() -> gather(use));
            } else if (exceeded.isPresent()) {
                fail(exceeded.get());
            } else if (problems.isEmpty()) {
                use.accept(draft, findings.join());
            } else {
                status.fail("Some failures were not simulated. " + problems.getFirst());
                progress.add(Controls.button("Continue without them", "", () -> use.accept(draft, findings.join())));
            }
        });
    }

    void fail(String reason) {
        stop();
        status.fail(reason);
    }

    void stop() {
        running.cancel(false);
        generation++;
        retry.cancel();
        subject = List.of();
        progress.removeAll();
    }
}
