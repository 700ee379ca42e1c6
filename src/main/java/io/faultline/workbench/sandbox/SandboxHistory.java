package io.faultline.workbench.sandbox;

import io.faultline.blueprint.ScriptFile;
import io.faultline.blueprint.ScriptFile.TimedCommand;
import io.faultline.kernel.SimTime;
import io.faultline.stored.OldJournalLines;
import io.faultline.workbench.model.CommandLine;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Written;
import java.util.List;

/// The stored history of a sandbox.
///
/// @param blueprint the text of its initial environment
public record SandboxHistory(String blueprint, long seed, Written journal) {

    /// A point in the history. The time alone is not enough, because commands also run while the clock is
    /// paused.
    ///
    /// @param line the number of journal lines before it
    public record Position(long line, SimTime time) {
        public static final Position START = new Position(0, SimTime.ZERO);
    }

    public Position end() {
        return new Position(journal.lines().size(), journal.end());
    }

    /// Returns the blueprint and its commands as a file for `simulate`.
    public String toScriptFile() {
        return ScriptFile.write(blueprint, seed, commands(Position.START, end()), journal.end());
    }

    /// Returns the commands between two positions, except those of scheduled tasks, which run again by
    /// themselves.
    public List<TimedCommand> commands(Position from, Position to) {
        return journal.lines().stream()
                .filter(line -> line.seq() > from.line() && line.seq() <= to.line())
                .filter(line -> line.kind() == JournalLine.Kind.COMMAND && !line.isSpoiled())
                .filter(line ->
                        new CommandLine(0, line.at(), line.text(), false).task().isEmpty())
                .map(line -> new TimedCommand(line.at(), OldJournalLines.toScriptText(line.text())))
                .toList();
    }
}
