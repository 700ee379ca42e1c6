package io.faultline.ui.workshop;

import com.vaadin.flow.component.UI;
import io.faultline.kernel.SimTime;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.ui.work.PageTask;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.sandbox.Prepared;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Takes the facilitator to a new sandbox, or says why it was not opened.
public final class SandboxOpener {

    private SandboxOpener() {}

    public static void open(ActionStatus status, Supplier<CompletableFuture<AttemptId>> sandbox) {
        open(status, sandbox, _ -> {});
    }

    /// Does the same, and passes the new sandbox to a listener before its page is entered.
    public static void open(
            ActionStatus status, Supplier<CompletableFuture<AttemptId>> sandbox, Consumer<AttemptId> beforeEntering) {
        UI ui = UI.getCurrent();

        status.getElement().executeJs("this.scrollIntoView({block: 'nearest'})");
        Supplier<CompletableFuture<AttemptId>> work = () -> {
            status.show("Opening the sandbox…");
            try {
                return sandbox.get();
            } catch (ProblemException refused) {
                return CompletableFuture.failedFuture(refused);
            }
        };
        new PageTask(status).start(work, status::show, opened -> {
            List<String> problems = PageTask.problemsOf(opened, Problem::message);
            if (problems.isEmpty()) {
                beforeEntering.accept(opened.join());
                ui.navigate("bench/" + opened.join());
            } else {
                status.fail("The sandbox was not opened. " + problems.getFirst());
            }
        });
    }

    /// Opens a subject of the calculated designs, at the start of a failure if there is one.
    public static void open(
            ActionStatus status, FlowState state, AnalysisSubject subject, Optional<FailureResult> failure) {
        List<Prepared.Line> fault = failure.stream()
                .flatMap(result -> result.commands().stream().limit(1))
                .map(command -> new Prepared.Line(command.at(), command.text()))
                .toList();
        SimTime start = fault.isEmpty() ? SimTime.ZERO : fault.getFirst().at();
        var prepared = new Prepared(subject.title(), subject.blueprint(), fault, start);
        WorkshopContext context = state.context().orElseThrow();
        int revision = state.designs().orElseThrow().inputs().revision();
        open(status, () -> context.facilitation().openSandbox(context.id(), revision, prepared));
    }
}
