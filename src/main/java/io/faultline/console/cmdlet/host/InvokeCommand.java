package io.faultline.console.cmdlet.host;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.CimSession;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Reachability;
import io.faultline.console.cmdlet.Remoting;
import io.faultline.console.cmdlet.ScriptBlock;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.fabric.HostId;
import java.util.ArrayList;
import java.util.List;

/// `Invoke-Command -ComputerName HV01 { Get-VM }`: as if one went there, did it, and came back.
public final class InvokeCommand {
    private InvokeCommand() {}

    public static List<Cmdlet> all() {
        return List.of(Cmdlet.of(
                "Invoke-Command",
                Module.CORE,
                "Runs a script block on remote hosts. Your credentials are not delegated from there to another host (the second hop).",
                "Invoke-Command -ComputerName HV01, HV02 -ScriptBlock { Get-VMHost }",
                (Body.Query) InvokeCommand::run,
                Parameter.expression("ScriptBlock", "Specifies the commands to run, enclosed in braces.")
                        .called("Command")
                        .at(1)
                        .required(),
                Parameter.of("ComputerName", Names.HOST, "Specifies the hosts. The default is the current host.")
                        .called("Cn")
                        .at(0)
                        .list(),
                Parameter.expression("ArgumentList", "Specifies the arguments to pass to the script block.")
                        .called("Args")));
    }

    private static Listing run(Call call) {
        if (!(call.value("ScriptBlock") instanceof ScriptBlock block)) {
            throw call.oneSet();
        }
        List<Row> rows = new ArrayList<>();
        List<String> names = call.texts("ComputerName");
        List<ShellError> errors = new ArrayList<>();
        for (String name : names.isEmpty() ? List.of(Lookup.here(call)) : names) {
            HostId host = CimSession.host(call, name);
            if (!Reachability.reaches(call.state(), host)) {
                errors.add(Remoting.unreached(call, host));
                continue;
            }
            for (Object value : block.on(host, Objects.list(call.value("ArgumentList")))) {
                Row row = Objects.row(value);
                rows.add(row.kind().columns().isEmpty() ? row : row.with("PSComputerName", name));
            }
        }
        return Listing.of(rows, errors);
    }
}
