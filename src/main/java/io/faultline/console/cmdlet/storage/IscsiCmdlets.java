package io.faultline.console.cmdlet.storage;

import io.faultline.connectivity.StorageAccess;
import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.CimSession;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Mistakes;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Truth;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.fabric.HostId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.StorageCommand;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import java.util.ArrayList;
import java.util.List;

/// How a host signs in to shared storage: every SAN answers as one iSCSI target (ledger `storage.iscsi`).
public final class IscsiCmdlets {
    private static final String AUTHORITY = "iqn.2012-09.com.contoso:";

    private IscsiCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Get-IscsiTarget",
                        Module.ISCSI,
                        "Gets the iSCSI targets that a host has discovered, and their connection status.",
                        "Get-IscsiTarget -CimSession HV01",
                        (Body.Query) IscsiCmdlets::targets,
                        target("Specifies the targets to get. By default, all are returned."),
                        CimSession.parameter()),
                Cmdlet.of(
                        "Get-IscsiSession",
                        Module.ISCSI,
                        "Gets the iSCSI sessions of a host. A session whose path has failed is listed, but is not connected.",
                        "Get-IscsiSession -CimSession HV01",
                        (Body.Query) IscsiCmdlets::sessions,
                        CimSession.parameter()),
                Cmdlet.of(
                        "Connect-IscsiTarget",
                        Module.ISCSI,
                        "Connects a host to an iSCSI target, which makes the disks of the target visible to the host.",
                        "Get-IscsiTarget -CimSession HV01 | Connect-IscsiTarget",
                        (Body.Action) IscsiCmdlets::connect,
                        target("Specifies the iSCSI target.").required().piped(Kind.ISCSI_TARGET),
                        Truth.parameter(
                                "IsPersistent",
                                "Specifies whether the connection is restored after a restart. Connections are always persistent. This parameter has no effect in this simulator."),
                        Truth.parameter(
                                "IsMultipathEnabled",
                                "Specifies whether Multipath I/O (MPIO) is used. This parameter has no effect in this simulator."),
                        CimSession.parameter()));
    }

    private static Parameter target(String note) {
        return Parameter.of("NodeAddress", Names.OTHER, note).at(0).list();
    }

    /// The name of a SAN on the wire.
    public static String address(String storage) {
        return AUTHORITY + storage;
    }

    /// Returns the names of the SANs.
    public static List<String> storages(FabricState state) {
        return state.volumes().stream()
                .filter(volume -> volume.isOnSharedStorage() && !volume.share())
                .map(Volume::storage)
                .distinct()
                .toList();
    }

    private static Listing targets(Call call) {
        List<String> wanted = call.texts("NodeAddress").isEmpty()
                ? storages(call.state())
                : call.texts("NodeAddress").stream()
                        .map(name -> storage(call, name))
                        .toList();
        List<Row> rows = new ArrayList<>();
        for (HostId host : CimSession.hosts(call)) {
            for (String storage : wanted) {

                rows.add(Row.of(Kind.ISCSI_TARGET)
                        .with(
                                "IsConnected",
                                hasSession(call.state(), host, storage)
                                        && StorageAccess.reachesTarget(call.state(), host, storage))
                        .with("NodeAddress", address(storage))
                        .with("PSComputerName", host.name()));
            }
        }
        return Listing.of(rows);
    }

    private static boolean hasSession(FabricState state, HostId host, String storage) {
        return state.volumes().stream()
                .filter(volume -> volume.storage().equals(storage))
                .noneMatch(volume -> volume.trouble().signedOff().contains(host));
    }

    private static Listing sessions(Call call) {
        List<Row> rows = new ArrayList<>();
        for (HostId host : CimSession.hosts(call)) {
            for (String storage : storages(call.state())) {
                if (hasSession(call.state(), host, storage)) {
                    rows.add(Row.of(Kind.ISCSI_SESSION)
                            .with("TargetNodeAddress", address(storage))
                            .with("IsConnected", StorageAccess.reachesTarget(call.state(), host, storage))
                            .with("IsPersistent", true)
                            .with("PSComputerName", host.name()));
                }
            }
        }
        return Listing.of(rows);
    }

    private static List<Command> connect(Call call) {
        List<Command> commands = new ArrayList<>();
        for (HostId host : CimSession.hosts(call)) {
            call.texts("NodeAddress")
                    .forEach(name -> commands.add(new StorageCommand.ConnectTarget(host, storage(call, name))));
        }
        return commands;
    }

    private static String storage(Call call, String name) {
        List<String> all = storages(call.state());
        return all.stream()
                .filter(storage -> address(storage).equals(name))
                .findFirst()
                .or(() -> all.stream()
                        .filter(storage -> address(storage).equalsIgnoreCase(name))
                        .findFirst())
                .orElseThrow(() -> call.fails(
                        ShellError.Kind.CLUSTER,
                        "0xEFFF0009",
                        "TargetNotFound",
                        "The target name is not found or is marked as hidden from login: '" + name + "'.",
                        Mistakes.any(
                                name, all.stream().map(IscsiCmdlets::address).toList())));
    }
}
