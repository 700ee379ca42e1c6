package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.Optional;
import io.faultline.workshop.edit.ScenarioProperty;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.report.text.ScenarioTerms;
import io.faultline.advisor.Need;
import com.vaadin.flow.component.checkbox.Checkbox;
import io.faultline.workshop.edit.DemandProperties;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.time.Duration;
import io.faultline.advisor.FieldType;
/// One requirement with its RPO and RTO.
final class RequirementRow extends SettingRow {

private static final List<String> TIMES = List.of("0 s", "30 s", "1 min", "5 min", "15 min", "1 h", "2 h", "4 h", "24 h");

/// Creates the row.
///
/// @param allTargets whether to offer the rarely used RTO of host maintenance before it has a value
RequirementRow(FlowState state, DemandProperties demand, boolean allTargets) {
var binder = new ScenarioBinder(state);
Need need = demand.need();
String title = ScenarioTerms.title(need);
add(Pieces.div("requirement-name", binder.checkbox(title, demand.selected()), Pieces.span("dim", description(need))));
if (ScenarioTerms.hasTargets(need)) {
addField("RPO", duration(binder, title + " RPO", demand.rpo())).setTitle("Acceptable data loss");
addField("RTO", duration(binder, title + " RTO", demand.rto())).setTitle("Acceptable downtime");
} else if (need == Need.PLANNED_HOST_MAINTENANCE) {
Div rto = addField("RTO", duration(binder, title + " RTO", demand.rto()));
rto.setVisible(allTargets);
state.observe(this, () -> binder.read(demand.rto()).ifPresent(_ -> rto.setVisible(true)));
}
}

static TextField duration(ScenarioBinder binder, String label, ScenarioProperty<Optional<Duration>> property) {
return binder.quantity(label, property, () -> FieldType.DURATION, TIMES);
}

private static String description(Need need) {
return switch (need) {
case PLANNED_HOST_MAINTENANCE -> "Patch hosts while VMs run";
case UNPLANNED_HOST_FAILURE -> "Restart VMs on another host";
case SITE_DISASTER -> "Recover in another location";
case NO_EXTERNAL_SAN -> "Use drives inside the hosts";
case STORAGE_MOVE_WITHOUT_DOWNTIME -> "Move disks while VMs run";
case PLANNED_SITE_MOVE -> "Switch sites, losing no data";
};
}
}
