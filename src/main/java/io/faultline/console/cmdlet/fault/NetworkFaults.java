package io.faultline.console.cmdlet.fault;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.SwitchCommand;
import io.faultline.fabric.network.Line;
import io.faultline.fabric.network.Network;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Faults of switches, ports, lines and whole sites, as parameters of Invoke-Fault and Repair-Fault.
final class NetworkFaults {
    private NetworkFaults() {}

    static List<Parameter> toBreak() {
        return List.of(
                Parameter.of(
                                "Network",
                                Names.NETWORK,
                                "Specifies the networks whose switch fails. With -NetworkPort, specifies the networks on which the ports fail.")
                        .list(),
                Parameter.of(
                                "NetworkPort",
                                Names.HOST,
                                "Specifies the hosts whose network ports fail. All networks are affected unless you specify -Network.")
                        .list(),
                adapter(),
                Parameter.of(
                        "Direction",
                        Names.OTHER,
                        "Specifies the direction of traffic that fails on the port: In, Out or Both. The default is Both."),
                Parameter.amount(
                        "PacketLoss", "Specifies the packet loss as a percentage, from 0 to " + Line.MOST_LOSS + "."),
                Parameter.amount(
                        "Latency",
                        "Specifies the round-trip latency in milliseconds, from 0 to " + Line.MOST_LATENCY + "."),
                Parameter.of(
                                "SiteLine",
                                Names.SITE,
                                "Specifies the sites whose WAN link fails. With -PacketLoss, -Latency or -Speed, the link is degraded instead.")
                        .list(),
                Parameter.of(
                        "Speed", Names.OTHER, "Specifies the remaining bandwidth of the WAN link, such as 10Mbit/s."),
                Parameter.of(
                                "SiteLink",
                                Names.SITE,
                                "Specifies the sites that are disconnected from all other sites, including each other.")
                        .list(),
                Parameter.of(
                                "Site",
                                Names.SITE,
                                "Specifies the sites that lose power. This affects all hosts in the site, and the witness if it is located there.")
                        .list(),
                Parameter.of(
                                "WitnessPath",
                                Names.NODE,
                                "Specifies the nodes that lose their connection to the witness.")
                        .list());
    }

    static List<Parameter> toMend() {
        return List.of(
                Parameter.of(
                                "Network",
                                Names.NETWORK,
                                "Specifies the networks to restore to normal operation. With -NetworkPort, specifies the networks on which the ports are restored.")
                        .list(),
                adapter(),
                Parameter.of("SiteLine", Names.SITE, "Specifies the sites whose WAN link is restored.")
                        .list(),
                Parameter.of("Site", Names.SITE, "Specifies the sites whose power, witness and WAN links are restored.")
                        .list(),
                Parameter.of("NetworkPort", Names.HOST, "Specifies the hosts whose network ports are restored.")
                        .list(),
                Parameter.of(
                                "WitnessPath",
                                Names.CLUSTER,
                                "Specifies the clusters in which the connection to the witness is restored for all nodes.")
                        .list());
    }

    static List<Command> broken(Call call) {
        List<Command> commands = new ArrayList<>();
        if (call.has("Adapter")) {
            commands.addAll(adapterFaults(call, true));
        } else if (call.has("NetworkPort")) {
            ports(
                    call,
                    (host, network) -> commands.add(new Incident.FailPort(
                            host,
                            network,
                            direction(call).equals("In"),
                            direction(call).equals("Out"))));
        } else if (SiteLineFaults.isWorse(call) && (call.has("Network") || !call.has("SiteLine"))) {
            int loss = whole(call, "PacketLoss");
            int latency = whole(call, "Latency");
            networks(call).forEach(n -> commands.add(new Incident.ChangeLine(n, loss, latency)));
        } else {
            networks(call, call.texts("Network")).forEach(n -> commands.add(new Incident.FailNetwork(n)));
        }
        commands.addAll(SiteLineFaults.broken(call));
        call.texts("Site").forEach(name -> commands.addAll(site(call, name)));
        if (call.has("WitnessPath")) {
            List<HostId> nodes = call.texts("WitnessPath").stream()
                    .map(name -> Lookup.node(call, name))
                    .toList();
            commands.add(new Incident.CutWitness(Clusters.cluster(call).id(), nodes));
        }
        return commands;
    }

    static List<Command> mended(Call call) {
        List<Command> commands = new ArrayList<>();
        if (call.has("Adapter")) {
            commands.addAll(adapterFaults(call, false));
        } else if (call.has("NetworkPort")) {
            ports(call, (host, network) -> commands.add(new Incident.RestorePort(host, network)));
        } else {
            networks(call, call.texts("Network")).forEach(n -> commands.add(new Incident.RestoreNetwork(n)));
        }
        commands.addAll(SiteLineFaults.mended(call));
        commands.addAll(SiteRepairs.commands(call));
        call.texts("WitnessPath")
                .forEach(name -> commands.add(new Incident.CutWitness(Lookup.cluster(call, name), List.of())));
        return commands;
    }

    /// What is done with one port; without a network with all of the host.
    @FunctionalInterface
    private interface Port {
        void of(HostId host, @Nullable NetworkId network);
    }

    private static void ports(Call call, Port what) {
        List<NetworkId> networks = networks(call, call.texts("Network"));
        for (String name : call.texts("NetworkPort")) {
            HostId host = Lookup.host(call, name);
            networks.forEach(network -> what.of(host, network));
            if (networks.isEmpty()) {
                what.of(host, null);
            }
        }
    }

    private static String direction(Call call) {
        String said = call.text("Direction").orElse("Both");
        return List.of("In", "Out", "Both").stream()
                .filter(said::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> call.fails(
                        ShellError.Kind.PARAMETER,
                        "ParameterArgumentValidationError",
                        "ParameterArgumentValidationError",
                        "Cannot validate argument on parameter 'Direction': '" + said + "' is not In, Out or Both.",
                        "Use a value such as -Direction Out."));
    }

    /// Those that are named, else all.
    private static List<NetworkId> networks(Call call) {
        List<String> named = call.texts("Network");
        return named.isEmpty()
                ? call.state().networks().stream().map(Network::id).toList()
                : networks(call, named);
    }

    private static List<NetworkId> networks(Call call, List<String> names) {
        return names.stream().map(name -> Lookup.network(call, name)).toList();
    }

    static int whole(Call call, String parameter) {
        return call.number(parameter).map(Number::intValue).orElse(0);
    }

    private static List<Command> site(Call call, String name) {
        var site = Lookup.site(call, name);
        List<Command> commands = new ArrayList<>();
        call.state().hosts().stream()
                .filter(host -> host.site().equals(site))
                .forEach(host -> commands.add(new Incident.FailHost(host.id())));
        call.state().clusters().stream()
                .filter(cluster -> cluster.quorum().hasWitness()
                        && cluster.quorum().witness() instanceof io.faultline.fabric.Witness w
                        && site.equals(w.site()))
                .forEach(cluster -> commands.add(new Incident.FailWitness(cluster.id())));
        return commands;
    }

    private static Parameter adapter() {
        return Parameter.of("Adapter", Names.NETWORK, "Limits -NetworkPort to these physical adapters.")
                .list();
    }

    private static List<Command> adapterFaults(Call call, boolean failed) {
        if (!call.has("NetworkPort") || call.has("Network") || call.has("Direction")) {
            throw call.fails(
                    ShellError.Kind.PARAMETER,
                    "AmbiguousParameterSet",
                    "AmbiguousParameterSet",
                    "-Adapter requires -NetworkPort, and cannot be combined with -Network or -Direction.",
                    "Use a command such as: " + call.cmdlet().name() + " -NetworkPort HV01 -Adapter NIC1.");
        }
        return call.texts("NetworkPort").stream()
                .map(name -> Lookup.host(call, name))
                .flatMap(host -> call.texts("Adapter").stream()
                        .<Command>map(adapter -> new SwitchCommand.SetAdapterFault(host, adapter, failed)))
                .toList();
    }
}
