package io.faultline.ui.lab.wizards;

import io.faultline.fabric.HostId;
import io.faultline.fabric.command.SwitchCommand;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.Uplinks;
import io.faultline.fabric.network.PhysicalAdapter;
import io.faultline.fabric.network.SwitchType;
import io.faultline.fabric.network.Teaming;
import io.faultline.fabric.network.VirtualSwitch;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.form.FormValues;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// The form that creates a virtual switch on a host, or on all nodes of its cluster.
public final class NewSwitchWizard {
    private NewSwitchWizard() {}

    public static CommandWizard of(FabricState state, HostId id) {
        return of(state, id, "New Virtual Switch");
    }

    /// Returns the form with a proposed name.
    public static CommandWizard of(FabricState state, HostId id, String proposedName) {
        Host host = state.host(id);
        List<Host> nodes = host.node() == null
                ? List.of(host)
                : state.clusterOf(id).nodes().stream()
                        .filter(node -> NewVmWizard.obstacle(state, node).isEmpty())
                        .map(state::host)
                        .toList();
        List<String> unbound = Uplinks.adapters(host).stream()
                .map(PhysicalAdapter::name)
                .filter(adapter -> Uplinks.networking(host).boundTo(adapter).isEmpty())
                .toList();
        Predicate<String> taken = host.software().hyperV()::has;
        FieldSpec<String> name = FormFields.text("name", "Name")
                .withDefault(WizardChecks.defaultName(proposedName, taken))
                .validate(WizardChecks::name)
                .validate(taken.negate(), id + " has a virtual switch with this name. Enter another name.");
        FieldSpec<SwitchType> type = FormFields.choice(
                "type",
                "Connection type",
                List.of(
                        FieldOption.of(SwitchType.EXTERNAL, "External", "Connects VMs to a physical network.")
                                .disabledBecause(unbound.isEmpty() ? "Other switches use all network adapters." : ""),
                        FieldOption.of(SwitchType.INTERNAL, "Internal", "Connects the VMs of a host and the host."),
                        FieldOption.of(SwitchType.PRIVATE, "Private", "Connects only the VMs of a host.")));
        FieldSpec<List<String>> adapters = FormFields.multiChoice(
                        "adapters", "Network adapters", FieldOption.all(unbound, adapter -> adapter))
                .withDefault(unbound.stream().limit(1).toList())
                .visibleWhen(values -> values.get(type) == SwitchType.EXTERNAL)
                .help("The host keeps using them. Several adapters form a Switch Embedded Teaming (SET) team.");
        FieldSpec<Boolean> allNodes = FormFields.checkBox("allNodes", "Create it on every running node that lacks it")
                .visibleWhen(_ -> nodes.size() > 1);
        Function<FormValues, List<SwitchCommand.CreateSwitch>> commands = values -> nodes.stream()
                .filter(node -> node.id().equals(id) || values.get(allNodes))
                .filter(node -> !node.software().hyperV().has(values.get(name)))
                .map(node -> create(
                        node,
                        values.get(name),
                        values.get(type),
                        values.isVisible(adapters) ? values.get(adapters) : List.of()))
                .toList();
        return CommandWizard.of(
                        "New Virtual Switch on " + id,
                        "Create",
                        FormSpec.of(name, type, adapters, allNodes),
                        commands::apply)
                .withForecast(values -> WizardChecks.describe(commands.apply(values).stream()
                        .flatMap(command ->
                                Uplinks.validate(state.host(command.host()), command.configuration()).stream())
                        .toList()));
    }

    private static SwitchCommand.CreateSwitch create(Host host, String name, SwitchType type, List<String> uplinks) {
        Teaming teaming = uplinks.size() > 1 ? Teaming.defaultOn(host.windows()) : Teaming.NONE;
        return new SwitchCommand.CreateSwitch(
                host.id(),
                new VirtualSwitch(name, type, uplinks, teaming, true, VirtualSwitch.DEFAULT_BANDWIDTH_MODE, ""));
    }
}
