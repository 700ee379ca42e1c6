package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.FieldType;
import io.faultline.advisor.Need;
import io.faultline.advisor.Told;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.workshop.edit.DemandProperties;
import io.faultline.planning.workshop.edit.ScenarioProperty;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.units.Plural;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// One requirement with its RPO and RTO.
final class RequirementRow extends SettingRow {

    private static final List<String> TIMES =
            List.of("0 s", "30 s", "1 min", "5 min", "15 min", "1 h", "2 h", "4 h", "24 h");

    /// Creates the row.
    ///
    /// @param forGroup false for the step's rows, which hide the rarely used maintenance RTO until it has a value
    RequirementRow(FlowState state, DemandProperties demand, boolean forGroup) {
        var binder = new ScenarioBinder(state);
        Need need = demand.need();
        String title = ScenarioTerms.title(need);
        Span description = Pieces.span("dim", description(need));
        Span groups = Pieces.span("dim", "");
        add(Pieces.div("requirement-name", binder.checkbox(title, demand.selected()), description, groups));
        if (!forGroup) {
            state.observe(this, () -> {
                long count = state.inputs().given().workloads().stream()
                        .map(group -> group.demands().get(need))
                        .filter(own -> own != null && own.wanted() == Told.YES)
                        .count();
                groups.setText("Only for " + Plural.of(count, "group"));
                groups.setVisible(count > 0 && !binder.read(demand.selected()));
                description.setVisible(!groups.isVisible());
            });
        }
        if (ScenarioTerms.hasTargets(need)) {
            addField(forGroup ? "RPO" : "Data loss (RPO)", duration(binder, title + " RPO", demand.rpo()))
                    .setTitle("Acceptable data loss");
            addField(forGroup ? "RTO" : "Downtime (RTO)", duration(binder, title + " RTO", demand.rto()))
                    .setTitle("Acceptable downtime");
        } else if (need == Need.PLANNED_HOST_MAINTENANCE) {
            Div rto = addField("RTO", duration(binder, title + " RTO", demand.rto()));
            rto.setVisible(forGroup);
            state.observe(this, () -> binder.read(demand.rto()).ifPresent(_ -> rto.setVisible(true)));
        }
    }

    static TextField duration(ScenarioBinder binder, String label, ScenarioProperty<Optional<Duration>> property) {
        return binder.quantity(label, property, () -> FieldType.DURATION, TIMES);
    }

    private static String description(Need need) {
        return switch (need) {
            case PLANNED_HOST_MAINTENANCE -> "Patch a host while its VMs run";
            case UNPLANNED_HOST_FAILURE -> "A host crashes or loses power";
            case SITE_DISASTER -> "The whole site is lost";
            case NO_EXTERNAL_SAN -> "Use drives inside the hosts";
            case STORAGE_MOVE_WITHOUT_DOWNTIME -> "Move disks while VMs run";
            case PLANNED_SITE_MOVE -> "Switch sites, losing no data";
        };
    }
}
