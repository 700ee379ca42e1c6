package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.result.current.SizingFigure;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.workshop.analysis.WorkshopDesigns;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.environment.Tables;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.SandboxOpener;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The sizing figures of the imported hosts, their live migration paths, and the way into a sandbox.
final class SizingDialog extends FlowDialog {

    private final FlowState state;
    private final Div content = Pieces.div("today-details");
    private final ActionStatus status = new ActionStatus();
    private final NativeButton sandbox;

    /// Creates the dialog.
    ///
    /// @param failure the one that a sandbox starts with
    SizingDialog(FlowState state, Supplier<Optional<FailureResult>> failure) {
        super("Sizing of the current hosts");
        this.state = state;
        sandbox = Controls.button("Open in sandbox", "", () -> {
            WorkshopDesigns designs = state.designs().orElseThrow();
            SandboxOpener.open(status, state, designs.subjects().getFirst(), failure.get());
        });
        add(content, Pieces.div("flow-row", sandbox, status));
        state.observe(this, () -> List.of(state.inputs().revision(), state.isOutdated()), _ -> refresh());
    }

    private void refresh() {

        content.removeAll();
        Optional<WorkshopDesigns> designs = state.designs().filter(_ -> !state.isOutdated());
        sandbox.setVisible(
                state.canEdit() && designs.flatMap(WorkshopDesigns::current).isPresent());
        content.add(new Paragraph(
                designs.map(WorkshopDesigns::problem).orElse("The figures appear when the assessment has finished.")));
        designs.ifPresent(known -> content.add(Pieces.div(
                "today-figures",
                known.relevantSizing().stream().map(SizingDialog::figure).toArray(Component[]::new))));
        state.inputs()
                .environment()
                .map(Environment::migrationMatrix)
                .filter(matrix -> matrix.groups().size() > 1)
                .ifPresent(matrix -> {
                    NativeTable table = Controls.table(matrix.columns().toArray(String[]::new));
                    matrix.rows().forEach(row -> Controls.addRow(table, row.toArray()));
                    content.add(
                            new H3("Live migration between hosts"),
                            Controls.hint(
                                    "For a VM that was started on the source. Turning on processor compatibility mode requires a shutdown of the VM."),
                            Tables.scrolling("Live migration by processor", table));
                });
    }

    private static Div figure(SizingFigure figure) {
        var title = new H3(figure.topic() + ": " + figure.value().orElse("Unknown"));
        return new Div(figure.weak() ? StatusIcon.FAILED.line(title) : title, Controls.hint(figure.detail()));
    }
}
