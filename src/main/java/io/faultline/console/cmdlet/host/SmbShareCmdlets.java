package io.faultline.console.cmdlet.host;

import io.faultline.connectivity.FileShare;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.CimSession;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Computers;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.storage.FileServerSession;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Wildcard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The shares of file servers, and the permissions of computer accounts on them (ledger `storage.share-permission`).
public final class SmbShareCmdlets {

    private SmbShareCmdlets() {}

    public static List<Cmdlet> all() {
        Parameter name = Parameter.of("Name", Names.OTHER, "Specifies the shares. Wildcards are permitted.")
                .at(0)
                .list()
                .piped(Kind.FILE_SHARE);
        Parameter server = Parameter.of("CimSession", Names.COMPUTER, "Specifies the file servers.")
                .list();
        Parameter account = Parameter.of(
                        SharePermissions.ACCOUNT,
                        Names.OTHER,
                        "Specifies the accounts of hosts or clusters, such as CONTOSO\\HV01$.")
                .list()
                .required();
        Parameter force = Parameter.flag("Force", "Runs the command without asking for confirmation.");
        Body.Result permissions = (_, after, _) -> SharePermissions.permissions(after);
        return List.of(
                Cmdlet.of(
                        "Get-SmbShare",
                        Module.SMB_SHARE,
                        "Gets the shares of a file server, without the administrative shares.",
                        "Get-SmbShare -CimSession FS1",
                        (Body.Query) call -> Listing.of(shares(call).stream()
                                .map(share -> row(Kind.FILE_SHARE, share))
                                .toList()),
                        name,
                        server),
                Cmdlet.of(
                        "Get-SmbShareAccess",
                        Module.SMB_SHARE,
                        "Gets the permissions on a share.",
                        "Get-SmbShareAccess -Name Witness -CimSession FS1",
                        (Body.Query) SharePermissions::permissions,
                        name.required(),
                        server),
                Cmdlet.of(
                        "Grant-SmbShareAccess",
                        Module.SMB_SHARE,
                        "Gives a host or a cluster access to a share. In this simulator, the NTFS permissions follow those of the share.",
                        "Grant-SmbShareAccess -Name Witness -AccountName 'CONTOSO\\CL01$' -AccessRight Full -CimSession FS1 -Force",
                        Body.returning(call -> SharePermissions.change(call, true), permissions),
                        name.required(),
                        account,
                        Parameter.choice(
                                        SharePermissions.RIGHT,
                                        "Microsoft.PowerShell.Cmdletization.GeneratedTypes.SmbShare.ShareAccessRight",
                                        new String[] {"Full", "Change", "Read"},
                                        "Specifies the permission: Full, or Change for a witness.")
                                .required(),
                        server,
                        force),
                Cmdlet.of(
                        "Revoke-SmbShareAccess",
                        Module.SMB_SHARE,
                        "Removes the permission of a host or a cluster on a share.",
                        "Revoke-SmbShareAccess -Name Witness -AccountName 'CONTOSO\\CL01$' -CimSession FS1 -Force",
                        Body.returning(call -> SharePermissions.change(call, false), permissions),
                        name.required(),
                        account,
                        server,
                        force));
    }

    static List<FileShare> shares(Call call) {
        List<FileShare> found = new ArrayList<>();
        for (String name : call.has("Name") ? call.texts("Name") : List.of("*")) {
            // A piped share is identified by its path.
            Optional<FileShare> piped = FileShare.find(call.state(), name);
            List<FileShare> candidates = onServers(
                    call, piped.map(share -> List.of(share.server())).orElseGet(() -> call.texts("CimSession")));
            List<FileShare> matching = candidates.stream()
                    .filter(share -> share.contains(name) || Clusters.matches(name, share.name()))
                    .toList();
            if (matching.isEmpty() && !Wildcard.isPattern(name)) {
                throw Lookup.unknown(
                        call,
                        "CmdletizationQuery_NotFound_Name",
                        "ObjectNotFound",
                        "No MSFT_SMBShare objects found with property 'Name' equal to '" + name + "'.",
                        name,
                        candidates.stream().map(FileShare::name).toList());
            }
            found.addAll(matching);
        }
        return found;
    }

    private static List<FileShare> onServers(Call call, List<String> sessions) {
        List<String> servers = FileShare.all(call.state()).stream()
                .map(FileShare::server)
                .distinct()
                .toList();
        List<FileShare> found = new ArrayList<>();
        for (String session :
                sessions.isEmpty() ? List.of(call.state().directory().session().computer()) : sessions) {
            String server = CimSession.computerName(call, session);
            FileServerSession.requireReachable(call, server);
            List<FileShare> shares = FileShare.onServer(call.state(), server);
            if (shares.isEmpty()) {
                throw Computers.find(call.state(), server).isPresent()
                        ? call.notSupported(
                                "Managing shares on " + server,
                                servers.isEmpty()
                                        ? "This environment has no file server."
                                        : "Use -CimSession " + servers.getFirst() + ".")
                        : Lookup.unknown(
                                call,
                                "0x80070035",
                                "ComputerNotFound",
                                "The network path was not found: '" + server + "'.",
                                server,
                                servers);
            }
            found.addAll(shares);
        }
        return found;
    }

    static Row row(Kind kind, FileShare share) {
        return Row.of(kind)
                .with("Name", share.name())
                .with("ScopeName", "*")
                .with("PSComputerName", share.server())
                .known(share.path());
    }
}
