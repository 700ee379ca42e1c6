package io.faultline.ui.workshop.decision;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Focusable;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.advisor.Scenario;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.runbook.Runbook;
import io.faultline.planning.runbook.RunbookProcedure;
import io.faultline.planning.workshop.StoredRehearsal.Subject;
import io.faultline.planning.workshop.analysis.DesignRehearsal;
import io.faultline.planning.workshop.analysis.RunbookSimulations;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.runbook.ProcedureControls;
import io.faultline.ui.runbook.RunbookArticle;
import io.faultline.ui.work.BusyRetry;
import io.faultline.ui.work.PageWork;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.SandboxOpener;
import io.faultline.ui.workshop.flow.FlowCard;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Runs the runbook of the selected design in the simulator, and lists its main procedures.
final class RunbookCard extends Div {

    private final FlowState state;
    private final BiConsumer<Component, Focusable<?>> showDocument;
    private final Div links = Pieces.div("flow-row");
    private final Div rows = new Div();
    private final BusyRetry retry = new BusyRetry();
    private final ActionStatus status = new ActionStatus();
    private RunbookSimulations.@Nullable Subscription subscription;
    private List<Object> subject = List.of();
    private @Nullable List<DesignRehearsal> rehearsed;

    RunbookCard(FlowState state, BiConsumer<Component, Focusable<?>> showDocument) {
        this.state = state;
        this.showDocument = showDocument;
        FlowCard card = FlowCard.titled("Runbook", links);
        card.add(rows, status);
        add(card);
        addClassName("runbook-card");
        addDetachListener(_ -> clear());
        state.observe(this, () -> {
            List<Object> current = List.of(state.inputs().version(), state.isOutdated(), state.selectedIndex());
            if (!current.equals(subject)) {
                subject = current;
                simulate();
            }
            update();
        });
    }

    private void simulate() {
        clear();
        status.show("Waiting for the assessment…");
        state.selection().filter(_ -> !state.isOutdated()).ifPresent(selection -> {
            // Unlike the simulated designs, this instance is the same for all pages, so they share one run.
            var design = selection.analysis().assessment().allDesigns().get(selection.index());
            links.add(Controls.link("Cancel simulation", () -> stop("The simulation was canceled.")));
            subscribe(selection.scenario(), design);
        });
    }

    private void subscribe(Scenario scenario, DesignResult design) {
        try {
            subscription = state.services()
                    .runbooks()
                    .subscribe(
                            PageWork.request(WorkKind.RUNBOOK),
                            scenario,
                            design,
                            state.designs().orElseThrow().limits(),
                            UI.getCurrent().accessLater(this::update, () -> {}));
            update();
        } catch (ServerBusyException busy) {
            status.show(ServerBusyException.MESSAGE);
            retry.schedule(() -> subscribe(scenario, design));
        }
    }

    private void update() {
        if (subscription != null) {
            switch (subscription.state()) {
                case RunbookSimulations.Running(int done, int total) ->
                    status.show("Running it in the simulator"
                            + (total == 0 ? "…" : ": " + done + " of " + total + " steps."));
                case RunbookSimulations.Waiting() -> status.show("Waiting for other runbooks to finish…");
                case RunbookSimulations.Refused(String reason) -> stop("There is no runbook. " + reason);
                case RunbookSimulations.Finished(Runbook runbook) -> show(runbook);
            }
        }
    }

    private void show(Runbook runbook) {
        List<DesignRehearsal> results = rehearsals();
        if (results.equals(rehearsed)) {
            return;
        }
        rehearsed = results;
        Subject design = DesignRehearsal.subject(state.designs().orElseThrow(), state.selectedIndex());
        var controls = new ProcedureControls(
                results,
                state.canEdit() ? Optional.of(procedure -> rehearse(design, runbook, procedure)) : Optional.empty());
        var all = new NativeButton(
                Plural.of(runbook.printed().size(), "procedure"),
                click -> showDocument.accept(new RunbookArticle(runbook, controls), click.getSource()));
        all.addClassName("flow-link");
        links.removeAll();
        links.add(all, RunbookArticle.download(runbook, "Download"));
        status.show("");
        rows.removeAll();
        List<RunbookProcedure> main = runbook.mainProcedures(4);
        main.forEach(procedure -> addRow(procedure.title(), controls.of(procedure)));
        for (DesignRehearsal result : results) {
            Optional<RunbookProcedure> procedure = runbook.procedures().stream()
                    .filter(one -> one.title().equals(result.procedure()))
                    .findFirst();
            if (procedure.filter(main::contains).isEmpty()) {
                addRow(
                        result.procedure(),
                        procedure.map(controls::of).orElseGet(() -> ProcedureControls.resultOnly(result)));
            }
        }
    }

    /// Returns the finished rehearsals of the selected design; none in the Advisor.
    private List<DesignRehearsal> rehearsals() {
        return state.context()
                .flatMap(c -> state.designs()
                        .map(designs -> DesignRehearsal.select(
                                c.services().rehearsals().results(c.id(), c.browser()),
                                designs,
                                state.selectedIndex())))
                .orElse(List.of());
    }

    private void addRow(String title, Component... controls) {
        Div row = Pieces.div("decision-row", new Span(title));
        row.add(controls);
        rows.add(row);
    }

    private Component rehearse(Subject design, Runbook runbook, RunbookProcedure procedure) {
        var opening = new ActionStatus();
        state.context()
                .ifPresentOrElse(
                        c -> SandboxOpener.open(
                                opening, () -> c.services().rehearsals().open(c.id(), design, runbook, procedure)),
                        () -> state.convertToWorkshop("runbook"));
        return opening;
    }

    private void stop(String reason) {
        clear();
        status.show(reason);
        links.add(Controls.link("Simulate again", this::simulate));
    }

    private void clear() {
        retry.cancel();
        if (subscription != null) {
            subscription.cancel();
        }
        subscription = null;
        rehearsed = null;
        links.removeAll();
        rows.removeAll();
    }
}
