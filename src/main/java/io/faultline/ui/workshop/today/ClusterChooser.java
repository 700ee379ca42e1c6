package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.select.Select;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.planning.workshop.analysis.ClusterOverview;
import io.faultline.planning.workshop.analysis.DesignCalculator;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.simulation.CalculationStatus;
import io.faultline.ui.environment.Tables;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.SegmentedControl;
import io.faultline.ui.workshop.policy.ComplianceGrid;
import io.faultline.ui.workshop.policy.LimitDialog;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/// Selects one of an inventory's clusters with one click. Their comparison and the second site open on request.
final class ClusterChooser extends Div {

    private static final int MOST_BUTTONS = 5;

    private final FlowState state;
    private final SegmentedControl<String> clusters = new SegmentedControl<>("Cluster", name -> name, this::select);
    private final NativeButton all = Controls.link("", this::openAll);
    private final ActionStatus status = new ActionStatus();

    ClusterChooser(FlowState state) {
        this.state = state;
        addClassName("flow-row");
        clusters.setVisible(state.canEdit());
        add(status, clusters, all);
        state.observe(this, this::refresh);
    }

    private void refresh() {
        WorkshopInputs inputs = state.inputs();
        setVisible(inputs.clusters().size() > 1);
        clusters.setItems(Stream.concat(inputs.clusterNames().stream().limit(MOST_BUTTONS), Stream.of(inputs.cluster()))
                .distinct()
                .toList());
        clusters.setValue(inputs.cluster());
        all.setText("All " + Plural.grouped(inputs.clusters().size(), "cluster"));
    }

    private void select(String name) {
        if (state.inputs().clusterNames().contains(name)) {
            save(state.inputs().forCluster(name).options());
        }
    }

    private void save(EnvironmentOptions options) {
        status.fail(state.change(context -> context.facilitation().setOptions(context.id(), options))
                .orElse(""));
    }

    private void openAll() {
        var calculation = new CalculationStatus("overview");
        var audit = new CalculationStatus("policy check");
        var headline = new H3();
        var compliance = new ComplianceGrid((cluster, row) -> LimitDialog.open(state, row, cluster.name()));
        Div policy = new Div(headline, compliance);
        policy.setVisible(false);
        Div secondSite = new Div();
        Div rows = Pieces.div("today-clusters");
        FlowDialog dialog = new FlowDialog(
                        "All clusters",
                        Pieces.div(
                                "today-details",
                                audit,
                                policy,
                                Controls.hint(
                                        "Each cluster is assessed separately, with its own values, hardware and second site. Requirements and groups are shared."),
                                secondSite,
                                calculation,
                                rows))
                .wide();
        var shown = new AtomicReference<Optional<WorkshopInputs>>(Optional.empty());
        state.observe(dialog, () -> {
            WorkshopInputs inputs = state.inputs();
            Optional<WorkshopInputs> before = shown.getAndSet(Optional.of(inputs));
            if (state.canEdit()
                    && before.filter(old -> old.cluster().equals(inputs.cluster())
                                    && old.clusters().equals(inputs.clusters()))
                            .isEmpty()) {
                secondSite.removeAll();
                secondSite.add(createSecondSite(inputs));
            }
            if (before.filter(old -> old.revision() == inputs.revision()).isEmpty()) {
                // A cluster can be selected before all are assessed.
                drawTable(
                        dialog,
                        rows,
                        List.of("Cluster", "Hosts", "Listed VMs"),
                        inputs.clusters().stream()
                                .map(cluster -> List.of(
                                        cluster.name(), Units.count(cluster.hosts()), Units.count(cluster.vms())))
                                .toList());
                DesignCalculator calculator = state.services().calculator();
                if (calculator.hasLimits(inputs)) {
                    audit.start(progress -> calculator.complianceOfAll(inputs, progress), table -> {
                        policy.setVisible(!table.columns().isEmpty());
                        headline.setText(table.headline());
                        compliance.show(table);
                    });
                } else {
                    audit.stop();
                    policy.setVisible(false);
                }
                calculation.start(progress -> calculator.overview(inputs, progress), overview -> {
                    drawTable(dialog, rows, ClusterOverview.COLUMNS, overview.rows());
                    overview.warnings().values().stream()
                            .distinct()
                            .forEach(warning -> rows.add(new Paragraph(warning)));
                });
            }
        });
        dialog.addDetachListener(_ -> {
            calculation.stop();
            audit.stop();
        });
        dialog.open();
    }

    private Select<String> createSecondSite(WorkshopInputs inputs) {
        var site = new Select<String>();
        site.setLabel("Second site of " + inputs.cluster());
        site.addClassName("today-wide");
        site.setItemLabelGenerator(name -> name.isEmpty() ? "Where the replicas are, if any" : name);
        site.setItems(Stream.concat(
                        Stream.of(""), inputs.clusterNames().stream().filter(name -> !name.equals(inputs.cluster())))
                .toList());
        site.setValue(inputs.options().secondSite());
        site.addValueChangeListener(_ -> save(new EnvironmentOptions(
                inputs.cluster(), state.inputs().options().includePoweredOff(), site.getValue())));
        return site;
    }

    private void drawTable(FlowDialog dialog, Div target, List<String> columns, List<List<String>> rows) {
        NativeTable table = Controls.table(columns.toArray(String[]::new));
        for (List<String> row : rows) {
            List<Object> cells = new ArrayList<>(row);
            String name = row.getFirst();
            if (name.equals(state.inputs().cluster())) {
                cells.set(0, name + " (selected)");
            } else if (state.canEdit()) {
                cells.set(0, Controls.link("Select " + name, () -> {
                    dialog.close();
                    select(name);
                }));
            }
            Controls.addRow(table, cells.toArray());
        }
        target.removeAll();
        target.add(Tables.scrolling("All clusters", table));
    }
}
