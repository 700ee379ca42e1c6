package io.faultline.console.cmdlet.host;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Mistakes;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Reachability;
import io.faultline.console.cmdlet.Truth;
import io.faultline.console.cmdlet.file.FolderPaths;
import io.faultline.console.cmdlet.file.PathAccess;
import io.faultline.console.cmdlet.file.TextFiles;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Wildcard;
import io.faultline.fabric.HostId;
import io.faultline.fabric.MigrationAuthentication;
import io.faultline.fabric.MigrationPerformance;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.VolumeFolder;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.host.VmHostOptions;
import io.faultline.fabric.migration.HostMigration;
import io.faultline.fabric.migration.MigrationNetworkChange;
import io.faultline.fabric.network.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What hosts are told about migrations.
public final class VmHostCmdlets {
    private static final String AUTHENTICATION = "VirtualMachineMigrationAuthenticationType";
    private static final String PERFORMANCE = "VirtualMachineMigrationPerformanceOption";
    private static final String LIVE = "MaximumVirtualMachineMigrations";
    private static final String STORAGE = "MaximumStorageMigrations";
    private static final String ANY = "UseAnyNetworkForMigration";
    private static final int MOST = 1_000;

    private VmHostCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Set-VMHost",
                        Module.HYPER_V,
                        "Configures the default paths and migration settings of Hyper-V hosts.",
                        "Set-VMHost -ComputerName HV01 -VirtualMachineMigrationPerformanceOption SMB",
                        Body.returning(VmHostCmdlets::set, (_, after, commands) -> createFolders(after, commands)),
                        computer().at(0).piped(Kind.VM_HOST),
                        Parameter.of(
                                "VirtualMachinePath",
                                Names.VOLUME,
                                "Specifies the default folder for virtual machines."),
                        Parameter.of(
                                "VirtualHardDiskPath",
                                Names.VOLUME,
                                "Specifies the default folder for virtual hard disks."),
                        Truth.parameter(
                                "EnableEnhancedSessionMode",
                                "Specifies whether enhanced session mode is allowed. The setting is only stored."),
                        Truth.parameter(
                                "NumaSpanningEnabled",
                                "Specifies whether virtual machines can span NUMA nodes. The setting is only stored."),
                        Parameter.choice(
                                AUTHENTICATION,
                                "Microsoft.HyperV.PowerShell.MigrationAuthenticationType",
                                MigrationAuthentication.values(),
                                "Specifies the authentication protocol for live migrations outside a cluster."),
                        Parameter.choice(
                                PERFORMANCE,
                                "Microsoft.HyperV.PowerShell.VMMigrationPerformance",
                                MigrationPerformance.values(),
                                "Specifies the performance option that is used to transfer memory during live migration."),
                        Parameter.whole(LIVE, 1, MOST, "Specifies the maximum number of simultaneous live migrations."),
                        Parameter.whole(
                                STORAGE, 1, MOST, "Specifies the maximum number of simultaneous storage migrations."),
                        Truth.parameter(
                                ANY,
                                "Specifies whether live migration can use any available network or only the configured migration networks.")),
                Cmdlet.of(
                        "Enable-VMMigration",
                        Module.HYPER_V,
                        "Enables live migration on Hyper-V hosts.",
                        "Enable-VMMigration -ComputerName HV01",
                        (Body.Action) call -> each(call, host -> new HardwareCommand.EnableMigration(host, true)),
                        computer().at(0)),
                Cmdlet.of(
                        "Disable-VMMigration",
                        Module.HYPER_V,
                        "Disables live migration on Hyper-V hosts.",
                        "Disable-VMMigration -ComputerName HV01",
                        (Body.Action) call -> each(call, host -> new HardwareCommand.EnableMigration(host, false)),
                        computer().at(0)),
                network(MigrationNetworkChange.ADD, "Adds a network to the live migration networks of a host."),
                network(MigrationNetworkChange.REMOVE, "Removes a network from the live migration networks of a host."),
                network(
                        MigrationNetworkChange.ONLY,
                        "Changes the priority of a live migration network, or without -NewPriority makes it the only one."),
                Cmdlet.of(
                        "Get-VMMigrationNetwork",
                        Module.HYPER_V,
                        "Gets the live migration networks of hosts.",
                        "Get-VMMigrationNetwork -ComputerName HV01",
                        (Body.Query) VmHostCmdlets::networks,
                        computer()));
    }

    private static Cmdlet network(MigrationNetworkChange change, String synopsis) {
        String name = change + "-VMMigrationNetwork";
        String priority = change == MigrationNetworkChange.ADD ? "Priority" : "NewPriority";
        List<Parameter> parameters = new ArrayList<>(List.of(
                Parameter.of("Subnet", Names.SUBNET, "Specifies the subnet of the network, or an IP address in it.")
                        .at(0)
                        .required(),
                computer()));
        if (change != MigrationNetworkChange.REMOVE) {
            parameters.add(Parameter.whole(
                            priority, 0, Integer.MAX_VALUE, "Specifies the priority. Lower values are preferred.")
                    .at(change == MigrationNetworkChange.ADD ? 1 : -1));
        }
        Body.Action action = call -> changeNetworks(call, change, call.number(priority));
        return new Cmdlet(name, Module.HYPER_V, synopsis, name + " 10.0.1.0/24 -ComputerName HV01", parameters, action);
    }

    private static List<Command> changeNetworks(Call call, MigrationNetworkChange change, Optional<Number> priority) {
        List<Command> commands = new ArrayList<>();
        for (NetworkId network : subnets(call, call.text("Subnet").orElseThrow())) {
            if (change != MigrationNetworkChange.ONLY || priority.isEmpty()) {
                commands.addAll(each(call, host -> new HardwareCommand.ChangeMigrationNetwork(host, change, network)));
            }
            priority.ifPresent(value -> commands.addAll(
                    each(call, host -> new HardwareCommand.SetMigrationPriority(host, network, value.intValue()))));
        }
        return commands;
    }

    private static Parameter computer() {
        return Parameter.of(
                        "ComputerName",
                        Names.HOST,
                        "Specifies the hosts on which to run the cmdlet. The default is the current host.")
                .list();
    }

    private static List<Command> set(Call call) {
        boolean authenticates = call.has(AUTHENTICATION);
        boolean performs = call.has(PERFORMANCE);
        MigrationAuthentication how =
                authenticates ? call.choice(AUTHENTICATION, MigrationAuthentication.CREDSSP) : null;
        MigrationPerformance option = performs ? call.choice(PERFORMANCE, MigrationPerformance.COMPRESSION) : null;
        Integer live = call.number(LIVE).map(Number::intValue).orElse(null);
        Integer storage = call.number(STORAGE).map(Number::intValue).orElse(null);
        Boolean any = Truth.of(call, ANY);
        List<Command> commands = new ArrayList<>();
        if (how != null || option != null || live != null || storage != null || any != null) {
            commands.addAll(each(call, host -> new HardwareCommand.SetVmHost(host, how, option, live, storage, any)));
        }
        Boolean enhanced = Truth.of(call, "EnableEnhancedSessionMode");
        Boolean spanning = Truth.of(call, "NumaSpanningEnabled");
        if (call.has("VirtualMachinePath") || call.has("VirtualHardDiskPath") || enhanced != null || spanning != null) {
            commands.addAll(each(
                    call,
                    host -> new HardwareCommand.SetVmHostOptions(
                            host,
                            folder(call, "VirtualMachinePath", host),
                            folder(call, "VirtualHardDiskPath", host),
                            enhanced,
                            spanning)));
        }
        if (commands.isEmpty()) {
            throw call.oneSet();
        }
        return commands;
    }

    /// Returns a path as it was typed, after checking that it is on a volume.
    private static @Nullable String folder(Call call, String parameter, HostId host) {
        call.text(parameter).ifPresent(path -> {
            VolumeFolder folder = FolderPaths.parse(call, path, host);
            PathAccess.requireAccess(call, host, folder.volume());
        });
        return call.text(parameter).orElse(null);
    }

    /// Creates the default folders of the hosts that have accepted them.
    private static Listing createFolders(Call after, List<Command> commands) {
        for (Command command : commands) {
            if (command instanceof HardwareCommand.SetVmHostOptions set) {
                VmHostOptions options =
                        after.state().host(set.host()).software().options();
                List<String> accepted = List.of(options.virtualMachinePath(), options.virtualHardDiskPath());
                Stream.concat(Stream.ofNullable(set.virtualMachinePath()), Stream.ofNullable(set.virtualHardDiskPath()))
                        .filter(accepted::contains)
                        .map(path -> FolderPaths.format(after.state(), FolderPaths.parse(after, path, set.host())))
                        .forEach(path -> TextFiles.of(after).keepFolder(after, set.host(), path));
            }
        }
        return Listing.of(List.of());
    }

    private static List<HostId> hosts(Call call) {
        List<String> names = call.texts("ComputerName");
        return (names.isEmpty() ? List.of(Reachability.defaultHost(call)) : names)
                .stream().map(name -> Lookup.host(call, name)).toList();
    }

    private static List<Command> each(Call call, Function<HostId, Command> command) {
        return hosts(call).stream().map(command).toList();
    }

    private static Listing networks(Call call) {
        List<Row> rows = new ArrayList<>();
        for (HostId host : hosts(call)) {
            HostMigration migration =
                    call.state().host(host).software().hyperV().migration();
            for (NetworkId network : migration.networks()) {
                rows.add(Row.of(Kind.MIGRATION_NETWORK)
                        .with("Subnet", call.state().network(network).subnet())
                        .with(
                                "Priority",
                                call.state().host(host).software().options().priority(network, migration.networks()))
                        .with("Name", network.name())
                        .with("ComputerName", host.name()));
            }
        }
        return Listing.of(rows);
    }

    /// Names of networks are taken as well, and wildcards.
    private static List<NetworkId> subnets(Call call, String text) {
        boolean many = Wildcard.isPattern(text);
        List<NetworkId> found = call.state().networks().stream()
                .filter(n -> many
                        ? Wildcard.matches(text, n.subnet())
                        : n.holds(text) || n.id().name().equalsIgnoreCase(text))
                .limit(many ? Long.MAX_VALUE : 1)
                .map(Network::id)
                .toList();
        if (found.isEmpty()) {
            throw call.fails(
                    ShellError.Kind.CLUSTER,
                    "InvalidParameter",
                    "InvalidParameter",
                    "Hyper-V was unable to find a network with the subnet '" + text + "'.",
                    Mistakes.any(text, Names.SUBNET.in(call.state())));
        }
        return found;
    }
}
