package io.faultline.planning.runbook;

import io.faultline.blueprint.Blueprint;
import io.faultline.console.JournalCommand;
import io.faultline.console.Shell;
import io.faultline.console.Variables;
import io.faultline.planning.runbook.rehearse.ProcedureRecording;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.RecordedCommand;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.RecordedScript;
import io.faultline.planning.runbook.rehearse.RehearsalCheck;
import io.faultline.planning.runbook.rehearse.RehearsalProgress;
import io.faultline.planning.runbook.rehearse.RehearsalVerdict;
import io.faultline.rehearsal.Stage;
import io.faultline.replica.ReplicationCheck;
import io.faultline.simulation.FabricSimulation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Rehearses a procedure as a person would, with pauses between the scripts.
@NullMarked
final class ScriptedRehearsal {

    private final RunbookProcedure procedure;
    private final Stage stage;
    private final RehearsalCheck check;
    private final List<RecordedCommand> journal;
    private final Set<String> succeeded = new HashSet<>();
    private final Variables console = ScriptExecution.newConsole();

    ScriptedRehearsal(Runbook runbook, RunbookProcedure procedure) {
        this.procedure = procedure;
        ProcedureRecording recording = procedure.recording().orElseThrow();
        Blueprint blueprint = Blueprint.read("test.yaml", runbook.blueprint());
        var simulation = FabricSimulation.start(blueprint.state(), blueprint.seed());
        for (RecordedCommand command : recording.before()) {
            simulation.advanceTo(command.at());
            simulation.submit(JournalCommand.parse(command.text())
                    .resolve(simulation.state(), simulation.now())
                    .orElseThrow(() -> new AssertionError(command.text() + ": "
                            + Shell.interpret(simulation.state(), simulation.now(), command.text()))));
        }
        simulation.advanceTo(recording.start());
        stage = new Stage(simulation, Optional.empty(), (_, _) -> {});
        journal = new ArrayList<>(recording.before());
        check = new RehearsalCheck(runbook.blueprint(), recording);
    }

    static ScriptedRehearsal of(ExampleRunbook example, String title) {
        return new ScriptedRehearsal(
                example.runbook(),
                example.runbook().procedures().stream()
                        .filter(procedure -> procedure.title().startsWith(title))
                        .findFirst()
                        .orElseThrow());
    }

    /// Returns the name of the host of each of the first VMs.
    List<String> owners(int vms) {
        return stage.state().vms().stream()
                .limit(vms)
                .map(vm -> vm.owner().name())
                .toList();
    }

    /// Returns why a replication that has not failed over is not Normal, as its primary server reports it.
    List<String> replicationWarnings() {
        return stage.state().replicas().current().stream()
                .filter(replication -> replication.failover() == null)
                .flatMap(replication ->
                        ReplicationCheck.of(replication, replication.primary(), stage.now()).reasons().stream())
                .toList();
    }

    /// Runs each line or script, whether or not it fails.
    ScriptedRehearsal type(String... scripts) {
        for (String script : scripts) {
            execute("Start-Sleep -Seconds 47");
            execute(script);
        }
        return this;
    }

    private void execute(String script) {
        try (var execution = new ScriptExecution(stage, console, script, RunbookStep.CONFIRMATION)) {
            boolean more = true;
            while (more) {
                more = execution.step();
            }
            journal.addAll(execution.commands());
            if (execution.problem().isEmpty()) {
                succeeded.add(script);
            }
        }
    }

    /// Runs the scripts and events whose text is selected.
    ScriptedRehearsal run(Predicate<String> selected) {
        return type(procedure.recording().orElseThrow().scripts().stream()
                .map(script -> procedure.script(script.id()))
                .filter(selected)
                .toArray(String[]::new));
    }

    /// Runs the steps that issued no command in the automated run.
    ScriptedRehearsal runChecks() {
        return type(procedure.recording().orElseThrow().scripts().stream()
                .filter(script -> !script.id().event() && script.commands().isEmpty())
                .map(script -> procedure.script(script.id()))
                .toArray(String[]::new));
    }

    RehearsalProgress progress() {
        check.load(journal, stage.now());
        boolean more = true;
        while (more) {
            more = check.advance();
        }
        return check.progress();
    }

    /// Returns the result with its figures and reasons, such as `Failed: …`.
    String verdict() {
        progress();
        RehearsalVerdict verdict = check.verdict(
                procedure::describe,
                procedure.recording().orElseThrow().scripts().stream()
                        .map(RecordedScript::id)
                        .filter(id -> succeeded.contains(procedure.script(id)))
                        .collect(Collectors.toSet()));
        return verdict.kind().title() + ": " + String.join(" ", verdict.figures()) + " "
                + String.join(" ", verdict.reasons());
    }
}
