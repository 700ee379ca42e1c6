package io.faultline.console;

import io.faultline.console.syntax.Block;
import io.faultline.console.syntax.Syntax;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import java.util.List;
import java.util.Optional;

/// A parsed line of a journal. It is immutable, so that replays can share it; its names are resolved in each of them.
public final class JournalCommand {
    private final String line;
    private final Optional<Block> syntax;

    private JournalCommand(String line, Optional<Block> syntax) {
        this.line = line;
        this.syntax = syntax;
    }

    public static JournalCommand parse(String line) {
        try {
            return new JournalCommand(line, Optional.of(Syntax.read(line)));
        } catch (ShellFailure invalid) {
            return new JournalCommand(line, Optional.empty());
        }
    }

    /// Returns the one command that the line stands for. If it is empty, [Shell#interpret] gives the reason.
    public Optional<Command> resolve(FabricState state, SimTime now) {
        var variables = new Variables(ScriptHost.STANDALONE, ScriptLimits.STANDARD, ConsoleOptions.JOURNAL);
        var run = new ScriptRun(variables, line, syntax);
        try {
            List<Command> commands = run.next(new Moment(state, now, List.of())).commands();
            return commands.size() == 1 ? Optional.of(commands.getFirst()) : Optional.empty();
        } finally {
            run.end();
        }
    }
}
