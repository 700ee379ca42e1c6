package io.faultline.workbench;

import io.faultline.blueprint.Blueprint;
import io.faultline.blueprint.ScriptFile.TimedCommand;
import io.faultline.blueprint.edit.EnvironmentDocument;
import io.faultline.console.Shell;
import io.faultline.console.ShellError;
import io.faultline.fabric.state.FabricState;
import io.faultline.stored.OldJournalLines;
import io.faultline.workbench.live.ScriptPlayback;
import io.faultline.workbench.model.Beginning;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.replay.Replay;
import io.faultline.workbench.replay.Tasks;
import io.faultline.workbench.sandbox.SandboxHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The commands of a sandbox after they have run on another environment. Nothing of it is stored yet.
public final class SandboxReplay {

    /// A command that no longer applies, with its error message.
    public record Failure(String command, String reason) {}

    /// Follows a replay on its thread. To cancel, throw an unchecked exception.
    @FunctionalInterface
    public interface Progress {
        void report(int done, int total);
    }

    private final EnvironmentDocument document;
    private final SandboxHistory history;
    private final List<TimedCommand> commands;
    private final Progress progress;
    private final ScriptPlayback edited;
    private final List<Failure> failures = new ArrayList<>();
    private int done;
    private int applied;

    SandboxReplay(Replay engine, EnvironmentDocument document, SandboxHistory history, Progress progress) {
        this.document = document;
        this.history = history;
        this.progress = progress;
        commands = history.commands(SandboxHistory.Position.START, history.end());
        edited = playback(engine, document.yaml());
        // The journal also has commands that were refused. Only running them on the original environment tells which.
        ScriptPlayback original = playback(engine, history.blueprint());
        for (TimedCommand command : commands) {
            original.advanceTo(command.at());
            TimedCommand explicit = withCluster(command, original.run().state());
            repeat(explicit, original.repeat(command));
            done++;
        }
        edited.advanceTo(history.end().time());
    }

    private ScriptPlayback playback(Replay engine, String blueprint) {
        return new ScriptPlayback(
                engine.fresh(beginning(document.name(), blueprint)), () -> progress.report(done, commands.size() + 1));
    }

    private Beginning beginning(String title, String blueprint) {
        return Tasks.own(title, blueprint, Blueprint.read("environment.yaml", blueprint), history.seed());
    }

    /// Names the command's cluster if the clusters differ, because the journal omits the name of the first one.
    private TimedCommand withCluster(TimedCommand command, FabricState original) {
        if (clusterNames(original).equals(clusterNames(edited.run().state()))) {
            return command;
        }
        return OldJournalLines.resolve(command.text(), original, command.at())
                .map(resolved ->
                        new TimedCommand(command.at(), Shell.printWithCluster(original, command.at(), resolved)))
                .orElse(command);
    }

    private static List<String> clusterNames(FabricState state) {
        return state.clusters().stream().map(cluster -> cluster.id().name()).toList();
    }

    private void repeat(TimedCommand command, Outcome originally) {
        // If it succeeded now, it could get in the way of the command that corrected it.
        if (originally.all().stream().anyMatch(SandboxReplay::isOnlyRefused)) {
            return;
        }
        List<String> errors = errors(edited.repeat(command)).distinct().toList();
        if (errors.isEmpty()) {
            applied++;
        } else {
            failures.add(new Failure(command.text(), String.join(" ", errors)));
        }
    }

    private static boolean isOnlyRefused(Outcome outcome) {
        return outcome instanceof Outcome.Accepted accepted
                && !accepted.refusals().isEmpty()
                && accepted.refusals().size() == accepted.events().size();
    }

    private static Stream<String> errors(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Accepted accepted ->
                accepted.refusals().stream()
                        .flatMap(refused -> refused.refusals().stream())
                        .map(refusal -> refusal.text());
            case Outcome.Failed(var error) -> Stream.of(error.text());
            case Outcome.Answered(var rows) -> rows.errors().stream().map(ShellError::text);
            case Outcome.Several(var parts) -> parts.stream().flatMap(SandboxReplay::errors);
            case Outcome.OurFault _ -> Stream.of("The command caused an internal simulator error.");
            case Outcome.Told _, Outcome.Saved _ -> Stream.empty();
        };
    }

    /// Returns the number of commands that ran without an error.
    public int applied() {
        return applied;
    }

    /// Returns the number of commands that were left out, because the original environment refused them.
    public int skipped() {
        return done - applied - failures.size();
    }

    public List<Failure> failures() {
        return List.copyOf(failures);
    }

    EnvironmentDocument document() {
        return document;
    }

    SeededAttempt toAttempt(String title) {
        return new SeededAttempt(
                beginning(title, document.yaml()), edited.run(), edited.lines(), List.of(), edited.console());
    }
}
