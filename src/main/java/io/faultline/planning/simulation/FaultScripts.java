package io.faultline.planning.simulation;

import io.faultline.console.ScriptArguments;
import io.faultline.console.Shell;
import io.faultline.fabric.command.Incident;
import java.util.List;
import java.util.stream.Collectors;

/// Writes the console scripts with which a [FailureRunner] injects faults.
public final class FaultScripts {

    private FaultScripts() {}

    /// Returns the script that injects one fault.
    public static String of(Incident incident) {
        return Shell.print(incident);
    }

    /// Returns the script that fails a site.
    public static String site(String name) {
        return "Invoke-Fault -Site " + ScriptArguments.quote(name);
    }

    /// Returns the script that fails the volumes at the same time.
    public static String volumes(List<String> names) {
        return "Invoke-Fault -Volume "
                + names.stream().map(ScriptArguments::quote).collect(Collectors.joining(","));
    }
}
