package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.current.EnvironmentOverview;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.status.ResilienceStatus;
import io.faultline.planning.workshop.ScopedVm;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.planning.workshop.analysis.TodayAssessment;
import io.faultline.planning.workshop.analysis.WorkshopDesigns;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowCard;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.StepPane;
import io.faultline.ui.workshop.policy.ComplianceCard;
import io.faultline.ui.workshop.requirements.EnvironmentPanel;
import java.util.List;
import java.util.Optional;

/// The first step: what a host failure does to the environment as it is, and what else matters about it.
@StyleSheet("flow-today.css")
public final class TodayStep extends StepPane {

    private final H1 headline = new H1();
    private final Span description = Pieces.span("today-description", "");
    private final FindingsCard findings = new FindingsCard(state);
    private final CurrentFailures failures = new CurrentFailures(state, this::refresh);
    private final CapacityCard capacity = new CapacityCard(state, failures);
    private final ComplianceCard compliance = new ComplianceCard(state);
    private final Span scope = new Span();
    private final NativeButton scopeAction = Controls.button("", "", this::openScope);
    private final Div results = Pieces.div(
            "today-columns",
            Pieces.div("today-left", findings, Pieces.in(new FlowCard(scope, scopeAction), "flow-heading today-scope")),
            capacity);
    private final Div start = Pieces.div("today-columns today-start");
    private final InventoryActions inventory = new InventoryActions(state);
    private Optional<TodayAssessment> checked = Optional.empty();

    public TodayStep(FlowState state) {
        super(state);
        headline.getElement().setAttribute("tabindex", "-1");
        nextButton().setText(state.canEdit() ? "Set requirements" : "View requirements");
        footerStart().add(inventory);
        add(
                new Div(headline, Pieces.div("flow-heading today-subtitle", description, new ClusterChooser(state))),
                compliance,
                results,
                start);
    }

    @Override
    protected void refresh() {
        WorkshopInputs inputs = state.inputs();
        if (changed("inputs", inputs.revision())) {
            checked = TodayAssessment.of(inputs, state.services().calculator().advisor());
            showScope(inputs);
        }
        List<FailureResult> simulated = List.copyOf(failures.update());
        Optional<DesignResult> current =
                state.designs().filter(_ -> !state.isOutdated()).flatMap(WorkshopDesigns::current);
        if (!changed("overview", inputs.revision(), current.isPresent(), simulated.size(), state.section())) {
            return;
        }
        Optional<TodayAssessment.Result> result = checked.map(known -> known.with(current, simulated));
        Optional<EnvironmentOverview> overview = result.map(TodayAssessment.Result::overview)
                .filter(known ->
                        !known.description().isEmpty() || !known.findings().isEmpty());
        results.setVisible(overview.isPresent());
        compliance.show(overview.map(EnvironmentOverview::compliance).orElse(PolicyCompliance.NONE));
        start.setVisible(overview.isEmpty() && state.canEdit());
        overview.ifPresentOrElse(known -> show(known, result.orElseThrow().status()), () -> showStart(inputs));
        if (changed("section", state.section())) {
            boolean importing =
                    state.section().equals("import") && inputs.inventory().isEmpty() && state.canEdit();
            if ((importing && overview.isPresent())
                    || (state.section().equals("scope") && inputs.environment().isPresent())) {
                openScope();
            }
        }
    }

    private void show(EnvironmentOverview overview, ResilienceStatus status) {
        headline.setText(overview.headline());
        description.setText(overview.description());
        findings.show(overview, status);
        capacity.show(overview);
    }

    private void showStart(WorkshopInputs inputs) {
        boolean invalid = inputs.inventory().isPresent();
        headline.setText(invalid ? "The inventory cannot be assessed with these values." : "What do you run today?");
        description.setText(
                invalid
                        ? inputs.problem()
                        : state.canEdit()
                                ? "Import or describe your hosts and VMs to see what a host failure does."
                                : "The facilitator has not imported an inventory.");
        if (!state.canEdit() || !changed("start", invalid)) {
            return;
        }
        start.removeAll();
        FlowCard values = FlowCard.titled(invalid ? "Values and scope" : "Without a file");
        values.add(
                new Paragraph("Enter the figures that you know. The others stay unknown."),
                Controls.button("Describe environment", "", () -> EnvironmentPanel.open(state)));
        if (invalid) {
            values.add(Controls.button("Edit VMs and scope", "", this::openScope));
            start.add(values);
            return;
        }
        FlowCard upload = FlowCard.titled("From an inventory");
        if (state.context().isPresent()) {
            upload.add(inventory.createUpload(() -> headline.getElement().callJsFunction("focus")));
        } else {
            upload.add(
                    new Paragraph(
                            "Use RVTools, Live Optics, a Hyper-V export or any VM table. Your answers move to a workshop, which stores the inventory."),
                    Controls.button("Import inventory", "primary", inventory::openImport));
        }
        start.add(upload, values);
    }

    private void showScope(WorkshopInputs inputs) {
        boolean imported = inputs.inventory().isPresent();
        scopeAction.setVisible(imported || state.canEdit());
        scopeAction.setText(!imported ? "Import inventory" : state.canEdit() ? "Edit VMs and scope" : "Show VMs");
        scope.setText(inputs.environment().map(ScopedVm::summarize).orElse("No inventory"));
    }

    private void openScope() {
        if (state.inputs().inventory().isPresent()) {
            ScopeTable.open(state);
        } else {
            inventory.openImport();
        }
    }
}
