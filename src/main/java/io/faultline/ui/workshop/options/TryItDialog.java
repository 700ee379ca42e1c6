package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.html.Paragraph;
import io.faultline.kernel.SimTime;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.simulation.DesignBlueprint;
import io.faultline.planning.workshop.SandboxDesigns;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.SandboxOpener;
import io.faultline.ui.workshop.WorkshopContext;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.sandbox.Prepared;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Opens the sandbox of a design under its name, with its targets, its policy and the way back.
final class TryItDialog extends FlowDialog {
    private TryItDialog(DesignResult design) {
        super("Try " + design.name());
    }

    /// Returns whether the viewer may run a design. An inventory is only for the facilitator to take elsewhere.
    static boolean isOffered(FlowState state, DesignResult design) {
        return design.isBuilt()
                && (state.inputs().inventory().isEmpty()
                        || state.context().filter(WorkshopContext::facilitating).isPresent());
    }

    static void open(FlowState state, DesignResult design) {
        var dialog = new TryItDialog(design);
        var services = state.services();
        dialog.open();
        if (!services.visitor().isIn()) {
            dialog.add(
                    new Paragraph(
                            "A sandbox is stored on this server, so it needs an account. You then return to this page."),
                    services.guests().waysIn("/" + state.currentAddress()));
            return;
        }
        var status = new ActionStatus();
        dialog.add(status);
        var origin = SandboxDesigns.Origin.of(
                design.design(), state.inputs().given(), state.inputs().cluster(), state.currentAddress());
        SandboxOpener.open(status, () -> start(state, design), sandbox -> {
            services.designs().save(sandbox, origin);
            dialog.close();
        });
    }

    private static CompletableFuture<AttemptId> start(FlowState state, DesignResult design) {
        var prepared = new Prepared(
                design.name(),
                DesignBlueprint.fabricWithReserve(design.design()).text(),
                List.of(),
                SimTime.ZERO);
        return state.context()
                .filter(_ -> state.inputs().inventory().isPresent())
                .map(context -> context.facilitation()
                        .openSandbox(context.id(), state.inputs().revision(), prepared))
                .orElseGet(() -> state.services().workbench().open(prepared));
    }
}
