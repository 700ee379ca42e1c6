package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.report.EnvironmentFindings;
import io.faultline.planning.workshop.Workshop;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.inventory.InventoryUploadPane;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.units.Plural;

/// Names the source of the inventory, and opens its details, another import and its deletion.
final class InventoryActions extends Div {

    private final FlowState state;
    private final Span source = Pieces.span("dim", "");
    private final NativeButton details = Controls.link("", this::openDetails);

    InventoryActions(FlowState state) {
        this.state = state;
        addClassName("flow-row");
        add(source, details);
        if (state.canEdit()) {
            add(Controls.link("Import again", this::openImport));
        }
        state.observe(this, this::refresh);
    }

    private void refresh() {
        WorkshopInputs inputs = state.inputs();
        setVisible(inputs.inventory().isPresent());
        inputs.inventory().ifPresent(inventory -> {
            source.setText("Source: " + inventory.source().title()
                    + (inventory.collected() == null ? "" : ", " + inventory.collected()));
            int warnings = inputs.environment()
                    .map(environment -> EnvironmentFindings.importWarnings(inventory, environment)
                            .size())
                    .orElse(0);
            details.setText(warnings == 0 ? "Import details" : Plural.grouped(warnings, "import warning"));
            details.setClassName("isolated", warnings > 0);
        });
    }

    void openImport() {
        if (state.context().isEmpty()) {
            state.convertToWorkshop("import");
            return;
        }
        FlowDialog dialog = new FlowDialog("Import an inventory").wide();
        dialog.setCloseOnOutsideClick(false);
        dialog.add(createUpload(dialog::close));
        dialog.open();
    }

    Div createUpload(Runnable stored) {
        var replacement = new ReplacementPane(state, stored);
        return Pieces.div(
                "today-details",
                Controls.hint("Only you and the participants of this workshop can see it."),
                new InventoryUploadPane(replacement::receive),
                replacement);
    }

    private void openDetails() {
        WorkshopInputs inputs = state.inputs();
        FlowDialog dialog = new FlowDialog("Import details").wide();
        var status = new ActionStatus();
        dialog.add(Pieces.div(
                "today-details",
                status,
                inputs.environment()
                        .<Component>map(environment ->
                                new InventoryPreview(inputs.inventory().orElseThrow(), environment))
                        .orElseGet(() -> new Paragraph(inputs.problem()))));
        if (state.canEdit()) {
            dialog.getFooter()
                    .addComponentAsFirst(Controls.confirming(
                            "Delete inventory",
                            "Delete the inventory?",
                            this::describeDeletion,
                            () -> state.change(context -> {
                                        context.forgetSimulations();
                                        context.facilitation().deleteInventory(context.id());
                                    })
                                    .ifPresentOrElse(status::fail, dialog::close)));
        }
        dialog.open();
    }

    private String describeDeletion() {
        Workshop workshop = state.workshop().orElseThrow();
        return "This also deletes what contains its data: the VM assignments and rules of groups, the scope, the values of the clusters that are not selected, "
                + Plural.grouped(workshop.decisions().size(), "decision record") + " and "
                + Plural.of(
                        state.services().facilitation().sandboxes(workshop.id()).size(), "sandbox", "sandboxes")
                + ". It cannot be undone.";
    }
}
