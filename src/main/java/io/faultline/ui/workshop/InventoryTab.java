package io.faultline.ui.workshop;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.environment.InventoryClusters;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.inventory.InventoryUploadPane;
import io.faultline.units.Plural;
import io.faultline.workshop.Workshop;
import io.faultline.workshop.WorkshopInputs;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Imports an inventory, previews it, and asks for what it lacks.
final class InventoryTab extends Div implements LivePart {

    private final WorkshopContext context;
    private final ClusterSelection selection;
    private final Div preview = new Div();
    private final MissingValuesForm missing;
    private final Div upload = new Div();
    private final ReplacementPane replacement;
    private @Nullable List<InventoryClusters.Summary> clusters;
    private int records;

    InventoryTab(WorkshopContext context) {
        this.context = context;
        missing = new MissingValuesForm(context);
        selection = new ClusterSelection(context);
        replacement = new ReplacementPane(context);
        add(selection, preview, missing, upload, replacement);
    }

    @Override
    public void show(Workshop workshop) {
        records = workshop.decisions().size();
    }

    @Override
    public void show(WorkshopInputs now) {
        selection.show(now);
        replacement.show(now);
        preview.removeAll();
        if (!now.problem().isEmpty()) {
            preview.add(Pieces.div("told error", new Paragraph(now.problem())));
        }
        now.environment()
                .ifPresent(environment ->
                        preview.add(new InventoryPreview(now.inventory().orElseThrow(), environment)));
        missing.setVisible(context.facilitating() && now.inventory().isPresent());
        if (!context.facilitating()) {
            if (now.inventory().isEmpty()) {
                preview.add(Pieces.div("nothing", new Span("The facilitator has not imported an inventory.")));
            }
            return;
        }
        missing.show(now);
        if (!now.clusters().equals(clusters)) {
            clusters = now.clusters();
            showUpload(now.inventory().isPresent());
        }
    }

    private void showUpload(boolean imported) {
        upload.removeAll();
        var pane = new InventoryUploadPane(replacement::receive);
        Section section = Controls.section(
                imported ? "Replace or delete the inventory" : "Import an inventory",
                Controls.hint("Only you and the participants of this workshop can see it."
                        + (imported ? "" : " Without an inventory, describe the environment under Requirements.")),
                pane);
        if (imported) {
            section.add(Pieces.div(
                    "workshop-row",
                    Controls.confirming(
                            "Delete inventory", "Delete the inventory?", this::whatIsDeleted, this::delete)));
        }
        upload.add(section);
    }

    private String whatIsDeleted() {
        int sandboxes = context.facilitation().sandboxes(context.id()).size();
        return "This also deletes what contains its data: the VM assignments and rules of tiers, the scope, "
                + "the values of the clusters that are not selected, "
                + Plural.grouped(records, "decision record") + " and " + sandboxes
                + (sandboxes == 1 ? " sandbox" : " sandboxes") + ". It cannot be undone.";
    }

    private void delete() {
        context.forgetSimulations();
        context.facilitation().deleteInventory(context.id());
    }
}
