package io.faultline.ui.workshop;

import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.select.Select;
import io.faultline.environment.EnvironmentOptions;
import io.faultline.environment.InventoryClusters;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.units.Plural;
import io.faultline.workshop.WorkshopInputs;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects the cluster that the workshop shows, and the cluster that is its second site.
final class ClusterSelection extends Div {

    private final WorkshopContext context;
    private final Select<InventoryClusters.Summary> cluster = new Select<>();
    private final Select<String> secondSite = new Select<>();
    private final Checkbox poweredOff = new Checkbox("Include powered-off VMs");
    private final ActionStatus status = new ActionStatus();
    private final Paragraph hint = Controls.hint(
            "Each cluster has its own values, target and second site. Requirements and tiers are shared.");

    /// Null while the fields are being filled, which saves nothing.
    private @Nullable WorkshopInputs shown;

    ClusterSelection(WorkshopContext context) {
        this.context = context;
        cluster.setLabel("Cluster");
        cluster.addClassName("wide");
        cluster.setItemLabelGenerator(one ->
                one.name() + " (" + Plural.grouped(one.hosts(), "host") + ", " + Plural.grouped(one.vms(), "VM") + ")");
        secondSite.setLabel("Imported second site");
        secondSite.addClassName("wide");
        secondSite.setItemLabelGenerator(name -> name.isEmpty() ? "Where the replicas are, if any" : name);
        cluster.addValueChangeListener(
                _ -> save(inputs -> inputs.forCluster(cluster.getValue().name()).options()));
        secondSite.addValueChangeListener(_ -> save(this::options));
        poweredOff.addValueChangeListener(_ -> save(this::options));
        add(Pieces.div("workshop-row", cluster, secondSite, poweredOff, status), hint);
    }

    void show(WorkshopInputs inputs) {
        boolean sameChoices = shown != null
                && shown.clusters().equals(inputs.clusters())
                && shown.cluster().equals(inputs.cluster());
        shown = null;
        setVisible(context.facilitating() && !inputs.clusters().isEmpty());
        if (!sameChoices) {
            cluster.setItems(inputs.clusters());
            inputs.clusters().stream()
                    .filter(one -> one.name().equals(inputs.cluster()))
                    .forEach(cluster::setValue);
            secondSite.setItems(Stream.concat(
                            Stream.of(""),
                            inputs.clusterNames().stream().filter(name -> !name.equals(inputs.cluster())))
                    .toList());
        }
        secondSite.setValue(inputs.options().secondSite());
        secondSite.setVisible(inputs.clusters().size() > 1);
        hint.setVisible(secondSite.isVisible());
        poweredOff.setValue(inputs.options().includePoweredOff());
        shown = inputs;
    }

    private EnvironmentOptions options(WorkshopInputs inputs) {
        return new EnvironmentOptions(inputs.cluster(), poweredOff.getValue(), secondSite.getValue());
    }

    private void save(Function<WorkshopInputs, EnvironmentOptions> options) {
        WorkshopInputs inputs = shown;
        if (inputs != null) {
            status.attempt("", () -> context.facilitation().setOptions(context.id(), options.apply(inputs)));
        }
    }
}
