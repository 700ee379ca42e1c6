package io.faultline.console;

import io.faultline.fabric.command.Command;
import java.time.Duration;
import java.util.List;

/// What a line means: commands to be submitted by whoever asked, rows or a text to be shown, or an error.
public sealed interface Reply permits Reply.Commands, Rows, Reply.Text, Reply.Saved, Reply.Failed {

    /// A warning about the simulation, which does not mean that the command had a problem.
    String RETRY_STATE_WARNING =
            "While a failed replication cycle is retried, this simulator shows the state Replicating. Windows can show Error, so check the health.";

    /// The end of a warning about the simulation, which follows the name of a network.
    String MIGRATION_ROLE_WARNING = "carries live migrations with Role None. Windows requires Role Cluster or"
            + " ClusterAndClient, which also sends heartbeats over the network.";

    /// A runbook forces quorum only where no configuration has changed.
    String FORCED_QUORUM_WARNING =
            "On Windows, the cluster takes the configuration of the forced node, and loses any change that this node missed. This simulator keeps all changes.";

    /// The rehearsal of a runbook expects it, because its VMs wait on the disks of the future cluster.
    String NEW_CSV_WARNING =
            "This simulator changes the paths of the virtual machines on the disk to C:\\ClusterStorage. On Windows, they would lose their files: add an empty disk, and then run Move-VMStorage.";

    /// The warning of the cmdlets that export and import an initial copy, which a runbook expects.
    String MEDIA_WARNING =
            "The files of an initial copy are not simulated: the export writes none, and the import accepts any folder.";

    /// @param canonical the line of each command, as the journal keeps it
    /// @param patience  how long the line waits at most until all of them are done; zero when it does not
    record Commands(List<Command> commands, List<String> canonical, Duration patience) implements Reply {
        public Commands {
            commands = List.copyOf(commands);
            canonical = List.copyOf(canonical);
        }

        public static Commands of(List<? extends Command> commands) {
            return of(commands, Duration.ZERO);
        }

        public static Commands of(List<? extends Command> commands, Duration patience) {
            return new Commands(
                    List.copyOf(commands),
                    commands.stream().map(CommandFormatter::format).toList(),
                    patience);
        }
    }

    /// Help, a single value, or a message of the warning stream.
    record Text(String message, boolean warning) implements Reply {
        public Text(String message) {
            this(message, false);
        }

        /// Returns the message as the console shows it.
        public String text() {
            return warning ? "WARNING: " + message : message;
        }

        @Override
        public String toString() {
            return text();
        }
    }

    /// A file for whoever typed the line. There are none in the fabric.
    record Saved(String name, String text) implements Reply {}

    record Failed(ShellError error) implements Reply {}
}
