package io.faultline.ui.workshop;

import com.vaadin.flow.component.UI;
import io.faultline.environment.analysis.AnalysisSubject;
import io.faultline.environment.analysis.FailureResult;
import io.faultline.kernel.SimTime;
import io.faultline.source.ProblemException;
import io.faultline.ui.shell.Later;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.workbench.Prepared;
import io.faultline.workbench.model.AttemptId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/// Takes the facilitator to a new sandbox, or says why it was not opened.
public final class SandboxOpener {

    private SandboxOpener() {}

    public static void open(ActionStatus status, Supplier<CompletableFuture<AttemptId>> sandbox) {
        UI ui = UI.getCurrent();
        status.show("Opening the sandbox…");
        status.getElement().executeJs("this.scrollIntoView({block: 'nearest'})");
        try {
            var opened = sandbox.get().<Runnable>handle((id, thrown) -> {
                if (thrown == null) {
                    return () -> ui.navigate("bench/" + id);
                }
                if (thrown.getCause() instanceof ProblemException refused) {
                    return () -> refuse(status, refused);
                }
                throw new CompletionException(thrown);
            });
            Later.show(ui, opened, Runnable::run);
        } catch (ProblemException refused) {
            refuse(status, refused);
        }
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

    private static void refuse(ActionStatus status, ProblemException refused) {
        status.fail(
                "The sandbox was not opened. " + refused.problems().getFirst().message());
    }
}
