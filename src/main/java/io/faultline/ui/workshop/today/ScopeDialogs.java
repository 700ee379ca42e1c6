package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.environment.migration.MigrationPlan;
import io.faultline.environment.migration.MigrationTask;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.units.Plural;

/// Shows the work that the VMs in scope need in addition to any design.
public final class ScopeDialogs {

    private ScopeDialogs() {}

    /// Opens the tasks of moving from VMware to Hyper-V.
    public static void openConversion(MigrationPlan plan) {
        var dialog = new FlowDialog("Conversion work", new Paragraph(plan.summary()));
        for (MigrationTask task : plan.work()) {
            Div item = Pieces.div("workshop-block", new H3(task.title()), Controls.hint(task.detail()));
            if (!task.vms().isEmpty()) {
                item.add(new NativeDetails(
                        Plural.grouped(task.vms().size(), "VM"), new Paragraph(String.join(", ", task.vms()))));
            }
            dialog.add(item);
        }
        dialog.add(Controls.hint(MigrationPlan.NOTICE));
        dialog.open();
    }
}
