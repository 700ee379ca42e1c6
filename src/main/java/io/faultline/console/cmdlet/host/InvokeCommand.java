package io.faultline.console.cmdlet.host;

import io.faultline.connectivity.Computer;
import io.faultline.connectivity.Echo;
import io.faultline.console.Rows;
import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.CimSession;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.PowerShellSessions;
import io.faultline.console.cmdlet.Reachability;
import io.faultline.console.cmdlet.Remoting;
import io.faultline.console.cmdlet.ScriptBlock;
import io.faultline.console.cmdlet.storage.FileServerSession;
import io.faultline.console.rows.Column;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.fabric.HostId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `Invoke-Command -ComputerName HV01 { Get-VM }`: as if one went there, did it, and came back.
public final class InvokeCommand {
    private InvokeCommand() {}

    public static List<Cmdlet> all() {
        return List.of(Cmdlet.of(
                "Invoke-Command",
                Module.CORE,
                "Runs a script block on remote hosts. Your credentials are not delegated from there to another host (the second hop) unless you use CredSSP.",
                "Invoke-Command -ComputerName HV01, HV02 -ScriptBlock { Get-VMHost }",
                (Body.Query) InvokeCommand::run,
                Parameter.expression("ScriptBlock", "Specifies the commands to run, enclosed in braces.")
                        .called("Command")
                        .at(1)
                        .required(),
                Parameter.of(
                                "ComputerName",
                                Names.HOST,
                                "Specifies the hosts. By default, the commands run in this console.")
                        .called("Cn")
                        .at(0)
                        .list(),
                Parameter.of("Session", Names.OTHER, "Specifies sessions from New-PSSession.")
                        .list(),
                Parameter.choice(
                        "Authentication",
                        "System.Management.Automation.Runspaces.AuthenticationMechanism",
                        SessionCmdlets.Authentication.values(),
                        "Specifies the authentication mechanism. CredSSP delegates your credentials to the hosts."),
                Parameter.expression("ArgumentList", "Specifies the arguments to pass to the script block.")
                        .called("Args")));
    }

    private static Listing run(Call call) {
        if (!(call.value("ScriptBlock") instanceof ScriptBlock block)
                || (call.has("Session") && call.has("ComputerName"))) {
            throw call.oneSet();
        }
        List<@Nullable Object> arguments = Objects.list(call.value("ArgumentList"));
        List<String> targets = call.texts(call.has("Session") ? "Session" : "ComputerName");
        if (targets.isEmpty()) {
            return Listing.of(block.call(arguments).stream().map(Objects::row).toList());
        }
        List<Listing> results = new ArrayList<>();
        List<ShellError> errors = new ArrayList<>();
        for (String target : targets) {
            PowerShellSessions.Entry session = call.has("Session") || target.startsWith("[PSSession]")
                    ? call.variables().environment().sessions().find(call, target)
                    : null;
            Optional<String> fileServer = session == null ? FileServerSession.find(call, target) : Optional.empty();
            if (fileServer.isPresent()) {
                if (Echo.of(
                                call.state(),
                                call.state().directory().session().here(),
                                new Computer.FileServer(fileServer.get()))
                        .answers()) {
                    results.addAll(received(block.onFileServer(fileServer.get(), arguments), target));
                } else {
                    errors.add(Remoting.unreached(call, fileServer.get()));
                }
                continue;
            }
            HostId host = session == null ? CimSession.host(call, target) : session.host();
            if (session == null ? !Reachability.reaches(call.state(), host) : !session.isOpen(call.state())) {
                errors.add(Remoting.unreached(call, host));
                continue;
            }
            String name = session == null ? target : session.computerName();
            results.addAll(received(
                    session == null
                            ? block.on(host, call.text("Authentication").equals(Optional.of("CredSSP")), arguments)
                            : block.in(session, arguments),
                    name));
        }
        return combine(results, errors);
    }

    private static List<Listing> received(List<Listing> remote, String computer) {
        return remote.stream()
                .filter(result -> !result.rows().isEmpty())
                .map(result -> result.with(result.rows().stream()
                        .map(row -> received(row, computer))
                        .toList()))
                .toList();
    }

    private static Row received(Row remote, String computer) {
        Row row = Objects.row(Objects.value(remote));
        return row.kind().columns().isEmpty() && row.kind() != Kind.SELECTED
                ? row
                : row.with("PSComputerName", computer);
    }

    /// Keeps the effect of `Format-List` and `Format-Table`. A listing has one format, so different ones become text.
    private static Listing combine(List<Listing> results, List<ShellError> errors) {
        Listing first = results.isEmpty() ? Listing.of(List.of()) : results.getFirst();
        boolean oneFormat = first.format() != Rows.Format.AUTO
                && results.stream()
                        .allMatch(result -> result.format() == first.format()
                                && shownColumns(result).equals(shownColumns(first)));
        List<Row> rows = new ArrayList<>();
        for (Listing result : results) {
            rows.addAll(
                    oneFormat || result.format() == Rows.Format.AUTO
                            ? result.rows()
                            : List.of(Objects.row(result.opened().show().text() + "\n")));
        }
        return oneFormat ? new Listing(rows, first.columns(), first.format(), errors) : Listing.of(rows, errors);
    }

    private static List<Column> shownColumns(Listing result) {
        return result.columns().isEmpty() ? Listing.columnsOf(result.rows().getFirst()) : result.columns();
    }
}
