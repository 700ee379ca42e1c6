package io.faultline.console.cmdlet.cluster;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Reference;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Wildcard;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.command.RoleCommand;
import io.faultline.fabric.migration.ClusterMigration;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.vm.RoleProperty;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Private properties of resources and of their types.
public final class ClusterParameters {
    private static final String TYPE = "Virtual Machine";

    private ClusterParameters() {}

    public static List<Cmdlet> all() {
        return List.of(
                ClusterQueries.query(
                        "Get-ClusterResourceType",
                        "Gets the resource types of a failover cluster.",
                        "Get-ClusterResourceType 'Virtual Machine'",
                        Names.OTHER,
                        (call, cluster) -> ResourceTypes.of(cluster.version()).stream()
                                .map(type -> Row.of(Kind.RESOURCE_TYPE)
                                        .with("Name", type)
                                        .with("DisplayName", type)
                                        .with("Cluster", cluster.id().name()))
                                .toList(),
                        "0x800713D6",
                        "The specified resource type was not found."),
                Cmdlet.of(
                        "Get-ClusterParameter",
                        Module.FAILOVER_CLUSTERS,
                        "Gets the private properties of a cluster resource or resource type, such as the networks used for live migration.",
                        "Get-ClusterResource 'Cluster Name' | Get-ClusterParameter",
                        (Body.Query) ClusterParameters::get,
                        Parameter.of(
                                        "Name",
                                        Names.OTHER,
                                        "Specifies the properties to get. By default, all are returned.")
                                .at(0)
                                .list(),
                        input(),
                        Parameter.of(
                                        "Resource",
                                        Names.OTHER,
                                        "Specifies the cluster resource. Pipe it from Get-ClusterResource.")
                                .piped(Kind.RESOURCE, Kind.VOLUME),
                        Clusters.parameter()),
                Cmdlet.of(
                        "Set-ClusterParameter",
                        Module.FAILOVER_CLUSTERS,
                        "Sets the offline action of a virtual machine, or the networks that live migration uses and their order.",
                        "Get-ClusterResourceType 'Virtual Machine' | Set-ClusterParameter -Name MigrationExcludeNetworks -Value Management",
                        (Body.Action) ClusterParameters::set,
                        name().at(0),
                        Parameter.of(
                                        "Value",
                                        Names.NETWORK,
                                        "Specifies the value. Give networks by name or ID, separated by semicolons. Use '' or $null for none.")
                                .at(1)
                                .list(),
                        Parameter.table(
                                "Multiple", "Specifies several private properties of a resource and their values."),
                        Parameter.flag("Create", "Creates the private properties if they do not exist."),
                        Parameter.flag("Delete", "Clears MigrationExcludeNetworks or MigrationNetworkOrder."),
                        input(),
                        Parameter.of(
                                        "Resource",
                                        Names.OTHER,
                                        "Specifies a cluster resource. Only virtual machines and the resources of the Hyper-V Replica Broker are supported in this simulator.")
                                .piped(Kind.RESOURCE, Kind.VOLUME),
                        Clusters.parameter()));
    }

    private static Parameter name() {
        return Parameter.of(
                "Name",
                Names.OTHER,
                "Specifies the private property to set: OfflineAction, MigrationExcludeNetworks or MigrationNetworkOrder.");
    }

    private static Parameter input() {
        return Parameter.of("InputObject", Names.OTHER, "Specifies the resource or resource type.")
                .piped(Kind.RESOURCE_TYPE);
    }

    /// Real ones are random; these count.
    static String id(NetworkId network) {
        return String.format(Locale.ROOT, "%08x-0000-4000-8000-000000000000", network.index() + 1);
    }

    private static ClusterMigration.Which property(Call call) {
        String name = call.text("Name").orElseThrow();
        Optional<String> resource = call.text("Resource");
        if (resource.isPresent()) {
            throw ClusterObjects.notSupported(
                    call, "Setting the private property '" + name + "' of the resource '" + resource.get() + "'");
        }
        String type = call.text("InputObject").orElseThrow(call::oneSet);
        return Arrays.stream(ClusterMigration.Which.values())
                .filter(which -> type.equalsIgnoreCase(TYPE) && which.toString().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> ClusterObjects.notSupported(
                        call, "Setting the private property '" + name + "' of the resource type '" + type + "'"));
    }

    private static List<Command> set(Call call) {
        if (call.has("Delete") && call.has("Name") && !call.has("Value") && !call.has("Multiple")) {
            return List.of(new HardwareCommand.SetClusterMigration(
                    Clusters.cluster(call).id(), property(call), List.of()));
        }
        if (call.has("Delete") || call.has("Multiple") == call.has("Name") || call.has("Name") != call.has("Value")) {
            throw call.oneSet();
        }
        Optional<Command> offlineAction = offlineAction(call);
        if (offlineAction.isPresent()) {
            return List.of(offlineAction.get());
        }
        Optional<ClusterResource> ofBroker = call.text("Resource")
                .flatMap(name -> ClusterResource.find(call.state(), Clusters.cluster(call), name))
                .filter(resource -> BrokerCmdlets.named(call, resource.group()).isPresent());
        if (ofBroker.isPresent()) {
            checkBrokerSettings(call, ofBroker.get());
            return List.of();
        }
        if (call.has("Multiple")) {
            throw ClusterObjects.notSupported(call, "The parameter -Multiple outside the Hyper-V Replica Broker role");
        }
        ClusterMigration.Which property = property(call);
        List<NetworkId> networks = call.texts("Value").stream()
                .flatMap(text -> List.of(text.split(";")).stream())
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .map(text -> network(call, text))
                .distinct()
                .toList();
        return List.of(
                new HardwareCommand.SetClusterMigration(Clusters.cluster(call).id(), property, networks));
    }

    private static Optional<Command> offlineAction(Call call) {
        RoleProperty property = RoleProperty.OFFLINE_ACTION;
        Map<String, List<String>> wanted = wanted(call);
        Optional<String> resource =
                call.text("Resource").or(() -> call.text("InputObject").filter(name -> !name.equalsIgnoreCase(TYPE)));
        if (resource.isEmpty()
                || wanted.size() != 1
                || wanted.keySet().stream().noneMatch(property.toString()::equalsIgnoreCase)) {
            return Optional.empty();
        }
        String text = String.join(",", wanted.values().iterator().next());
        if (!text.matches("-?\\d{1,18}")) {
            throw call.fails(
                    ShellError.Kind.CLUSTER,
                    "0x80070057",
                    "OutOfRange",
                    "The parameter is incorrect: " + property + " cannot be '" + text + "'.",
                    "Use 0 (turn off), 1 (save), 2 (shut down) or 3 (forced shutdown).");
        }
        VmId vm = ClusterObjects.vmResource(call, resource.get(), "Setting " + property + " of");
        return Optional.of(new RoleCommand.SetRoleProperty(vm, property, Long.parseLong(text)));
    }

    private static Map<String, List<String>> wanted(Call call) {
        return call.has("Multiple")
                ? call.table("Multiple")
                : Map.of(call.text("Name").orElseThrow(), call.texts("Value"));
    }

    /// The broker is created with its settings. Repeating them changes nothing, and its address is not simulated.
    private static void checkBrokerSettings(Call call, ClusterResource resource) {
        Map<String, Object> current = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        current.putAll(ResourceParameters.of(call.state(), Clusters.cluster(call), resource));

        List<String> ignored = new ArrayList<>();
        wanted(call).forEach((name, values) -> {
            if (!String.join(",", values).equalsIgnoreCase(String.valueOf(current.get(name)))) {
                if (!resource.type().equals("IP Address")
                        || !name.matches("(?i)Address|SubnetMask|EnableDhcp|Network")) {
                    throw ClusterObjects.notSupported(
                            call, "Changing the private property '" + name + "' of '" + resource.name() + "'");
                }
                ignored.add(name);
            }
        });
        if (!ignored.isEmpty()) {
            call.warn("In this simulator, the broker always uses DHCP. These settings have no effect: "
                    + String.join(", ", ignored) + ".");
        }
    }

    private static NetworkId network(Call call, String text) {
        return call.state().networks().stream()
                .map(Network::id)
                .filter(id -> id(id).equalsIgnoreCase(text))
                .findFirst()
                .orElseGet(() -> Lookup.network(call, text));
    }

    private static Listing get(Call call) {
        Cluster cluster = Clusters.answering(call);
        Optional<String> resource = call.text("Resource");
        String object = resource.or(() -> call.text("InputObject")).orElse(TYPE);
        Map<String, Object> all = new LinkedHashMap<>();
        if (resource.isPresent()) {
            ClusterResource.find(call.state(), cluster, object)
                    .ifPresent(found -> all.putAll(ResourceParameters.of(call.state(), cluster, found)));
        } else if (call.text("InputObject")
                .filter(type -> !type.equalsIgnoreCase(TYPE))
                .isEmpty()) {
            for (ClusterMigration.Which which : ClusterMigration.Which.values()) {
                all.put(which.toString(), text(call, cluster.settings().migration(), which));
            }
        }
        List<String> names = call.texts("Name");
        for (String name : names) {
            if (!Wildcard.isPattern(name) && all.keySet().stream().noneMatch(name::equalsIgnoreCase)) {
                throw ClusterObjects.notSupported(call, "The private property '" + name + "' of '" + object + "'");
            }
        }
        if (resource.isEmpty() && !call.has("InputObject")) {
            call.warn("The private properties of a cluster are not simulated. These are those of the resource type '"
                    + TYPE + "'.");
        }
        Reference owner = new Reference(
                resource.isPresent() ? Kind.RESOURCE : Kind.RESOURCE_TYPE,
                object,
                cluster.id().name());
        return Listing.of(all.entrySet().stream()
                .filter(entry ->
                        names.isEmpty() || names.stream().anyMatch(name -> Clusters.matches(name, entry.getKey())))
                .map(entry -> Row.of(Kind.CLUSTER_PARAMETER)
                        .with("Object", owner)
                        .with("ClusterObject", owner)
                        .with("Name", entry.getKey())
                        .with("Value", entry.getValue())
                        .with("Type", entry.getValue() instanceof String ? "String" : "UInt32"))
                .toList());
    }

    private static String text(Call call, ClusterMigration told, ClusterMigration.Which which) {
        List<NetworkId> networks = which == ClusterMigration.Which.ORDER
                ? told.order()
                : call.state().networks().stream()
                        .filter(n -> !told.allows(n))
                        .map(Network::id)
                        .toList();
        return networks.stream().map(ClusterParameters::id).collect(Collectors.joining(";"));
    }
}
