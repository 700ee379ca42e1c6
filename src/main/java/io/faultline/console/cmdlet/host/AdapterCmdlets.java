package io.faultline.console.cmdlet.host;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.CimSession;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Mistakes;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Truth;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Wildcard;
import io.faultline.fabric.HostId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.command.SwitchCommand;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.Uplinks;
import io.faultline.fabric.network.PhysicalAdapter;
import io.faultline.fabric.network.VirtualSwitch;
import io.faultline.fabric.state.FabricState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The network adapters of hosts. One with an IP address has the name of its network (ledger `network.adapter`).
public final class AdapterCmdlets {
    private static final String DESCRIPTION = "InterfaceDescription";

    private AdapterCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Get-NetAdapter",
                        Module.NET_ADAPTER,
                        "Gets the network adapters of hosts and their status.",
                        "Get-NetAdapter -CimSession HV01,HV02",
                        (Body.Query) AdapterCmdlets::adapters,
                        name(),
                        description(),
                        Parameter.flag("Physical", "Leaves out the virtual adapters of the host."),
                        CimSession.parameter()),
                change("Enable-NetAdapter", "Enables a network adapter.", true),
                change("Disable-NetAdapter", "Disables a network adapter.", false));
    }

    private static Cmdlet change(String name, String synopsis, boolean enabled) {
        return Cmdlet.of(
                name,
                Module.NET_ADAPTER,
                synopsis,
                name + " -Name Management -CimSession HV02",
                (Body.Action) call -> set(call, enabled),
                name().piped(Kind.NET_ADAPTER),
                description(),
                Truth.parameter("Confirm", "Prompts for confirmation before running the cmdlet."),
                CimSession.parameter());
    }

    private static Parameter name() {
        return Parameter.of(
                        "Name",
                        Names.NETWORK,
                        "Specifies the network adapters. An adapter with an IP address has the name of its network.")
                .at(0)
                .list();
    }

    private static Parameter description() {
        return Parameter.of(
                        DESCRIPTION,
                        Names.OTHER,
                        "Specifies the network adapters by their description. Wildcards are permitted.")
                .list();
    }

    private static boolean isDescribed(Call call, Row adapter) {
        return call.texts(DESCRIPTION).stream()
                .anyMatch(pattern -> Clusters.matches(pattern, String.valueOf(adapter.get(DESCRIPTION))));
    }

    private static List<Command> set(Call call, boolean enabled) {
        if (call.has(DESCRIPTION)) {
            return adapters(call).rows().stream()
                    .map(row -> command(
                            call,
                            call.state().host(CimSession.host(call, String.valueOf(row.get("SystemName")))),
                            row.name(),
                            enabled))
                    .toList();
        }
        if (!call.has("Name")) {
            throw call.oneSet();
        }
        List<Command> commands = new ArrayList<>();
        for (HostId host : CimSession.hosts(call)) {
            call.texts("Name")
                    .forEach(name -> commands.add(command(call, call.state().host(host), name, enabled)));
        }
        return commands;
    }

    private static Command command(Call call, Host host, String name, boolean enabled) {
        if (sharedSwitches(host).anyMatch(each -> virtualName(each).equalsIgnoreCase(name))) {
            throw call.notSupported("Changing a virtual adapter of the host", "Specify an uplink of the switch.");
        }
        List<String> all =
                Uplinks.adapters(host).stream().map(PhysicalAdapter::name).toList();
        String adapter = all.stream()
                .filter(name::equals)
                .findFirst()
                .or(() -> Uplinks.find(host, name).map(PhysicalAdapter::name))
                .orElseThrow(() -> call.fails(
                        ShellError.Kind.CLUSTER,
                        "CmdletizationQuery_NotFound_Name",
                        "ObjectNotFound",
                        "No MSFT_NetAdapter objects found with property 'Name' equal to '" + name + "' on " + host.id()
                                + ".",
                        Mistakes.any(name, all)));
        return Uplinks.findInterface(host, adapter)
                .<Command>map(nic -> new HardwareCommand.SetNetAdapter(host.id(), nic.network(), enabled))
                .orElseGet(() -> new SwitchCommand.EnableAdapter(host.id(), adapter, enabled));
    }

    private static Listing adapters(Call call) {
        List<Row> rows = new ArrayList<>();
        for (HostId id : CimSession.hosts(call)) {
            Host host = call.state().host(id);
            for (PhysicalAdapter adapter : Uplinks.adapters(host)) {
                String status = !adapter.enabled()
                        ? "Disabled"
                        : adapter.hasLink(call.state().networks()) ? "Up" : "Disconnected";
                rows.add(row(host, adapter.name(), status, adapter.bytesPerSecond())
                        .with("InterfaceDescription", Uplinks.description(host, adapter.name()))
                        .with(
                                "DriverDescription",
                                Uplinks.description(host, adapter.name()).replaceFirst(" #\\d+$", ""))
                        .with("HardwareInterface", true)
                        .with("ConnectorPresent", true)
                        .with("Virtual", false));
            }
            if (!call.has("Physical")) {
                sharedSwitches(host).forEach(each -> rows.add(virtualRow(call.state(), host, each)));
            }
        }
        if (call.has(DESCRIPTION) && call.has("Name")) {
            throw call.oneSet();
        }
        rows.removeIf(row -> call.has(DESCRIPTION) && !isDescribed(call, row));
        if (rows.isEmpty() && !call.texts(DESCRIPTION).stream().allMatch(Wildcard::isPattern)) {
            throw call.fails(
                    ShellError.Kind.CLUSTER,
                    "CmdletizationQuery_NotFound_InterfaceDescription",
                    "ObjectNotFound",
                    "No MSFT_NetAdapter objects found with property 'InterfaceDescription' equal to '"
                            + call.text(DESCRIPTION).orElseThrow() + "'.",
                    "");
        }
        return Clusters.named(call, rows, "CmdletizationQuery_NotFound_Name", "No MSFT_NetAdapter objects were found.");
    }

    private static Stream<VirtualSwitch> sharedSwitches(Host host) {
        return Uplinks.networking(host).switches().stream().filter(VirtualSwitch::managementOs);
    }

    private static String virtualName(VirtualSwitch shared) {
        return "vEthernet (" + shared.name() + ")";
    }

    /// Without uplinks, a virtual adapter reports 10 Gbps.
    private static Row virtualRow(FabricState state, Host host, VirtualSwitch shared) {
        double bytesPerSecond = shared.uplinks().isEmpty()
                ? 10e9 / 8
                : Uplinks.linked(host, shared, state.networks()).stream()
                        .mapToDouble(PhysicalAdapter::bytesPerSecond)
                        .max()
                        .orElse(0);
        return row(host, virtualName(shared), bytesPerSecond > 0 ? "Up" : "Disconnected", bytesPerSecond)
                .with("InterfaceDescription", "Hyper-V Virtual Ethernet Adapter")
                .with("DriverDescription", "Hyper-V Virtual Ethernet Adapter")
                .with("HardwareInterface", false)
                .with("ConnectorPresent", false)
                .with("Virtual", true);
    }

    private static Row row(Host host, String name, String status, double bytesPerSecond) {
        return Row.of(Kind.NET_ADAPTER)
                .with("Name", name)
                .with("Status", status)
                .with("LinkSpeed", status.equals("Up") ? speed(bytesPerSecond * 8) : "0 bps")
                .with("PSComputerName", host.id().name())
                .with("SystemName", host.id().name())
                .with(
                        "MacAddress",
                        "02-00-"
                                + HexFormat.ofDelimiter("-")
                                        .withUpperCase()
                                        .formatHex(ByteBuffer.allocate(4)
                                                .putInt(host.id().index() * 256 + index(host, name))
                                                .array()))
                .with("InterfaceIndex", index(host, name))
                .with("Speed", Math.round(bytesPerSecond * 8))
                .with("AdminStatus", status.equals("Disabled") ? "Down" : "Up")
                .with(
                        "MediaConnectionState",
                        status.equals("Up") ? "Connected" : status.equals("Disabled") ? "Unknown" : status);
    }

    /// Returns the adapter that has the host's address on a network: a virtual one if a switch shares the uplink.
    public static String interfaceAlias(Host host, String network) {
        return sharedSwitches(host)
                .filter(shared -> shared.uplinks().contains(network))
                .findFirst()
                .map(AdapterCmdlets::virtualName)
                .orElse(network);
    }

    /// Returns the interface index of an adapter. Index 1 belongs to the loopback interface.
    static int index(Host host, String name) {
        Stream<String> physical = Uplinks.adapters(host).stream().map(PhysicalAdapter::name);
        return 2
                + Stream.concat(physical, sharedSwitches(host).map(AdapterCmdlets::virtualName))
                        .toList()
                        .indexOf(name);
    }

    private static String speed(double bits) {
        boolean giga = bits >= 1e9;
        String number = String.format(Locale.ROOT, "%.1f", bits / (giga ? 1e9 : 1e6));
        return (number.endsWith(".0") ? number.substring(0, number.length() - 2) : number) + (giga ? " Gbps" : " Mbps");
    }
}
