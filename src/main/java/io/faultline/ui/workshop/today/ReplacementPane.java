package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.workshop.InventoryDifferences;
import io.faultline.planning.workshop.InventoryReplacement;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.planning.workshop.analysis.DesignCalculator;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.simulation.CalculationStatus;
import io.faultline.ui.environment.Tables;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.units.Units;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Shows what an uploaded inventory would change, and stores it only after confirmation.
final class ReplacementPane extends Div {

    private static final int OPEN_UP_TO = 10;

    private final FlowState state;
    private final Runnable stored;
    private final CalculationStatus calculation = new CalculationStatus("comparison");
    private final ActionStatus status = new ActionStatus();
    private final Div review = new Div();
    private int comparedRevision;
    private @Nullable Inventory uploaded;

    ReplacementPane(FlowState state, Runnable stored) {
        this.state = state;
        this.stored = stored;
        state.observe(this, () -> show(state.inputs()));
        addClassName("today-details");
        review.getElement().setAttribute("tabindex", "-1");
        add(review, status);
        addDetachListener(_ -> close());
    }

    /// Compares an unconfirmed upload again when the workshop changes.
    private void show(WorkshopInputs inputs) {
        if (inputs.inventory().isEmpty()) {
            close();
        } else if (uploaded != null && inputs.revision() != comparedRevision) {
            compare(inputs, uploaded);
        }
    }

    /// Stores a first inventory at once.
    void receive(Inventory inventory) {
        WorkshopInputs inputs = state.inputs();
        close();
        if (inputs.inventory().isEmpty()) {
            state.change(context -> context.facilitation().importInventory(context.id(), inventory))
                    .ifPresentOrElse(status::fail, stored);
        } else if (status.attempt("", () -> compare(inputs, inventory))) {
            review.getElement().executeJs("this.focus(); this.scrollIntoView({block: 'start'})");
        }
    }

    private void compare(WorkshopInputs inputs, Inventory inventory) {
        var replacement = new InventoryReplacement(inputs, inventory);
        InventoryDifferences differences = InventoryDifferences.of(replacement);
        uploaded = inventory;
        comparedRevision = inputs.revision();
        Section section = Controls.section(
                "Changes in the new inventory",
                Controls.hint("Nothing has been replaced yet. Recorded decisions do not change."));
        section.add(
                list("Added VMs", differences.added()),
                list("Removed VMs", differences.removed()),
                list("Renamed VMs", differences.renamed()),
                list("Changed VMs", differences.changed()),
                list("Changed clusters and hosts", differences.infrastructure()),
                list("Notes on the new files", inventory.notes()));
        NativeButton confirm = Controls.button("Replace without comparing verdicts", "", () -> {
            close();
            state.change(context -> context.facilitation().importInventory(context.id(), inventory, inputs.revision()))
                    .ifPresentOrElse(
                            reason -> {
                                receive(inventory);
                                status.fail(reason);
                            },
                            stored);
        });
        NativeButton cancel = Controls.button("Cancel import", "", () -> {
            close();
            status.show("The inventory was not replaced.");
        });
        Div verdicts = new Div();
        section.add(
                new H3("Changed verdicts (calculated)"),
                calculation,
                verdicts,
                Pieces.div("flow-row today-confirm", confirm, cancel));
        review.removeAll();
        review.add(section);
        DesignCalculator calculator = state.services().calculator();
        calculation.start(progress -> calculator.compare(replacement, progress), changes -> {
            verdicts.add(
                    changes.isEmpty()
                            ? new Paragraph("None in the clusters that both inventories have.")
                            : table(changes));
            confirm.setText("Replace inventory");
            confirm.addClassName("primary");
        });
    }

    private static Component list(String title, List<String> lines) {
        if (lines.isEmpty()) {
            return Controls.hint(title + ": none");
        }
        var details = new NativeDetails(
                title + ": " + Units.count(lines.size()), Controls.list(InventoryPreview.shorten(lines)));
        details.setOpen(lines.size() <= OPEN_UP_TO);
        return details;
    }

    private static Div table(List<DesignCalculator.VerdictChange> changes) {
        NativeTable table = Controls.table("Result", "Before", "After");
        changes.forEach(change ->
                Controls.addRow(table, change.cluster() + " · " + change.subject(), change.before(), change.after()));
        return Tables.scrolling("Changed verdicts", table);
    }

    private void close() {
        uploaded = null;
        calculation.stop();
        review.removeAll();
    }
}
