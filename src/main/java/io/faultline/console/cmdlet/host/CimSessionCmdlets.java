package io.faultline.console.cmdlet.host;

import io.faultline.connectivity.Computer;
import io.faultline.connectivity.NameDirectory;
import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.CimSession;
import io.faultline.console.cmdlet.CimSessions;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Reachability;
import io.faultline.console.cmdlet.Remoting;
import io.faultline.console.cmdlet.storage.FileServerSession;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Wildcard;
import io.faultline.fabric.HostId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Opens, lists and closes CIM sessions.
public final class CimSessionCmdlets {
    private static final String COMPUTER = "ComputerName";
    private static final String SESSION = "CimSession";

    private CimSessionCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "New-CimSession",
                        Module.CIM,
                        "Creates CIM sessions to hosts or clusters, for use with -CimSession.",
                        "New-CimSession -ComputerName HV01",
                        (Body.Query) CimSessionCmdlets::open,
                        computers().at(0).piped(Kind.NODE, Kind.VM_HOST, Kind.CLUSTER),
                        Parameter.of("Name", Names.OTHER, "Specifies a friendly name for the sessions.")),
                Cmdlet.of(
                        "Get-CimSession",
                        Module.CIM,
                        "Gets the CIM sessions of this console.",
                        "Get-CimSession",
                        (Body.Query) CimSessionCmdlets::list,
                        computers().at(0),
                        names(),
                        id()),
                Cmdlet.of(
                        "Remove-CimSession",
                        Module.CIM,
                        "Closes CIM sessions.",
                        "Get-CimSession | Remove-CimSession",
                        (Body.Query) CimSessionCmdlets::close,
                        Parameter.of(SESSION, Names.OTHER, "Specifies the session objects.")
                                .at(0)
                                .list()
                                .piped(Kind.CIM_SESSION),
                        computers(),
                        names(),
                        id()));
    }

    private static Parameter computers() {
        return Parameter.of(COMPUTER, Names.HOST, "Specifies the hosts or clusters.")
                .list()
                .called("CN", "ServerName");
    }

    private static Parameter names() {
        return Parameter.of("Name", Names.OTHER, "Specifies the names of the sessions. Wildcards are permitted.")
                .list();
    }

    private static Parameter id() {
        return Parameter.of("Id", Names.OTHER, "Specifies the IDs of the sessions.")
                .list();
    }

    private static Listing open(Call call) {
        List<Row> rows = new ArrayList<>();
        List<ShellError> errors = new ArrayList<>();
        for (String name : call.has(COMPUTER) ? call.texts(COMPUTER) : List.of(Lookup.here(call))) {
            if (NameDirectory.find(call.state(), name).orElse(null) instanceof Computer.FileServer) {
                FileServerSession.requireReachable(call, name);
                rows.add(row(sessions(call).open(call, call.text("Name").orElse(""), name)));
                continue;
            }
            HostId host = CimSession.host(call, name);
            if (Reachability.reaches(call.state(), host)) {
                String computer = CimSession.computerName(call, name);
                rows.add(row(sessions(call).open(call, call.text("Name").orElse(""), computer)));
            } else {
                errors.add(Remoting.silent(call, host));
            }
        }
        return Listing.of(rows, errors);
    }

    private static Listing list(Call call) {
        return Listing.of(selected(call).stream().map(CimSessionCmdlets::row).toList());
    }

    private static Listing close(Call call) {
        if (Stream.of(SESSION, COMPUTER, "Name", "Id").noneMatch(call::has)) {
            throw call.oneSet();
        }
        selected(call).forEach(sessions(call)::close);
        return Listing.of(List.of());
    }

    private static List<CimSessions.Entry> selected(Call call) {
        List<CimSessions.Entry> found = sessions(call).all().stream()
                .filter(session -> matches(call, COMPUTER, session.computerName())
                        && matches(call, "Name", session.name())
                        && matches(call, "Id", String.valueOf(session.id()))
                        && (!call.has(SESSION) || call.texts(SESSION).contains(session.handle())))
                .toList();
        boolean exact = Stream.of(COMPUTER, "Name", "Id")
                .flatMap(parameter -> call.texts(parameter).stream())
                .anyMatch(value -> !Wildcard.isPattern(value));
        if (found.isEmpty() && exact) {
            throw call.fails(
                    ShellError.Kind.STATE,
                    "ObjectNotFound",
                    "ObjectNotFound",
                    "Could not find a CimSession with the given properties.",
                    "Run Get-CimSession to list the open sessions.");
        }
        return found;
    }

    private static boolean matches(Call call, String parameter, String value) {
        return !call.has(parameter)
                || call.texts(parameter).stream().anyMatch(pattern -> Clusters.matches(pattern, value));
    }

    private static CimSessions sessions(Call call) {
        return call.variables().cimSessions();
    }

    private static Row row(CimSessions.Entry session) {
        return Row.of(Kind.CIM_SESSION)
                .with("Id", session.id())
                .with("Name", session.name())
                .with(COMPUTER, session.computerName())
                .with("Protocol", "WSMAN")
                .known(session.handle());
    }
}
