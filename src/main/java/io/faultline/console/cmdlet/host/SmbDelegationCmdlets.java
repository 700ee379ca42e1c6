package io.faultline.console.cmdlet.host;

import io.faultline.connectivity.Computer;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.fabric.HostId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.DirectoryCommand;
import io.faultline.fabric.host.ComputerAccount;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Resource-based constrained delegation from hosts to file servers (ledger `migration.kerberos`).
@NullMarked
public final class SmbDelegationCmdlets {
    static final String PRINCIPALS = "PrincipalsAllowedToDelegateToAccount";
    private static final Parameter CLIENT =
            Parameter.of("SmbClient", Names.HOST, "Specifies the host.").at(0);
    private static final Parameter SERVER = Parameter.of("SmbServer", Names.COMPUTER, "Specifies the file server.")
            .required();

    private SmbDelegationCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Get-SmbDelegation",
                        Module.SMB_SHARE,
                        "Gets the hosts that have resource-based delegation to a file server. It does not show msDS-AllowedToDelegateTo.",
                        "Get-SmbDelegation -SmbServer FS1",
                        (Body.Query) call -> Listing.of(clients(call, server(call)).stream()
                                .map(host -> Objects.row(host.name()))
                                .toList()),
                        SERVER.at(0)),
                Cmdlet.of(
                        "Enable-SmbDelegation",
                        Module.SMB_SHARE,
                        "Allows resource-based delegation from a host to a file server. It takes effect when the host has new Kerberos tickets.",
                        "Enable-SmbDelegation -SmbClient HV01 -SmbServer FS1",
                        (Body.Action) call -> change(call, true),
                        CLIENT.required(),
                        SERVER.at(1)),
                Cmdlet.of(
                        "Disable-SmbDelegation",
                        Module.SMB_SHARE,
                        "Removes resource-based delegation to a file server, from one host or from all.",
                        "Disable-SmbDelegation -SmbClient HV01 -SmbServer FS1",
                        (Body.Action) call -> change(call, false),
                        CLIENT,
                        SERVER.at(1),
                        Parameter.flag("Force", "Runs the command without asking for confirmation.")));
    }

    static Parameter principalsParameter() {
        return Parameter.expression(
                PRINCIPALS, "Specifies all hosts that can delegate to a file server, or $null for none.");
    }

    /// Returns the commands for that parameter of `Set-ADComputer`, which replaces the list.
    static List<Command> replacePrincipals(Call call) {
        List<HostId> wanted = Objects.list(call.value(PRINCIPALS)).stream()
                .map(account -> DirectoryCmdlets.host(call, Cells.text(account)))
                .toList();
        return call.texts("Identity").stream()
                .map(identity -> server(call, identity))
                .flatMap(server -> Stream.concat(clients(call, server).stream(), wanted.stream())
                        .distinct()
                        .<Command>map(
                                host -> new DirectoryCommand.SetSmbDelegation(host, server, wanted.contains(host))))
                .toList();
    }

    static List<String> principals(Call call, String server) {
        return clients(call, server).stream()
                .map(host -> ComputerObject.require(call, host.name()).distinguishedName())
                .toList();
    }

    private static List<Command> change(Call call, boolean allowed) {
        String server = server(call);
        List<HostId> hosts = call.text(CLIENT.name())
                .map(name -> List.of(DirectoryCmdlets.host(call, name)))
                .orElseGet(() -> clients(call, server));
        return hosts.stream()
                .<Command>map(host -> new DirectoryCommand.SetSmbDelegation(host, server, allowed))
                .toList();
    }

    private static List<HostId> clients(Call call, String server) {
        return call.state().directory().accounts().stream()
                .filter(account -> account.set().isAllowedBy(server))
                .map(ComputerAccount::host)
                .toList();
    }

    private static String server(Call call) {
        return server(call, call.text(SERVER.name()).orElseThrow());
    }

    private static String server(Call call, String identity) {
        if (call.variables().options().verbatim()) {
            return identity;
        }
        ComputerObject object = ComputerObject.require(call, identity);
        if (!(object.computer() instanceof Computer.FileServer)) {
            throw call.notSupported(
                    "Resource-based delegation to a computer other than a file server",
                    "For live migration, use msDS-AllowedToDelegateTo on the account of the source host.");
        }
        return object.name();
    }
}
