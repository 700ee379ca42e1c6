package io.faultline.console;

import io.faultline.console.cmdlet.Clusters;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;

/// Formats commands as the canonical PowerShell text that the journal stores.
final class CommandFormatter {
    private CommandFormatter() {}

    /// Returns the canonical text of a command, omitting the name of the first cluster.
    static String format(Command command) {
        return Unsaid.leave(Canonical.line(command));
    }

    /// Returns the canonical text with the cluster, host and pool parameters that make it unambiguous in this state.
    static String format(FabricState state, SimTime now, Command command) {
        boolean first = Clusters.near(state)
                .filter(cluster -> cluster.id().index() != 0)
                .isEmpty();
        return format(state, now, command, !first);
    }

    static String format(FabricState state, SimTime now, Command command, boolean namesFirstCluster) {
        String line = namesFirstCluster ? Unsaid.say(Canonical.line(command)) : format(command);
        String exact = line + PoolLines.more(state, command);
        return state.replicas().all().isEmpty() ? exact : new Namesakes(state, now).line(command, exact);
    }
}
