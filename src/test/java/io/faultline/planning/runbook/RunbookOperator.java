package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.blueprint.Blueprint;
import io.faultline.console.Variables;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.runbook.ProcedurePlan.Kind;
import io.faultline.rehearsal.Stage;
import io.faultline.simulation.FabricSimulation;
import io.faultline.testing.SharedAssessments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Runs the steps of a runbook as an operator would, in a simulation that can be forked.
@NullMarked
final class RunbookOperator {

    private final Stage stage;
    private Variables console = ScriptExecution.newConsole();
    private UnaryOperator<String> edit = UnaryOperator.identity();
    private long mostDown;

    RunbookOperator(RunbookPlan plan) {
        Blueprint blueprint = Blueprint.read("start.yaml", plan.blueprint());
        stage = new Stage(FabricSimulation.start(blueprint.state(), blueprint.seed()), Optional.empty(), (_, _) -> {});
    }

    private RunbookOperator(Stage original) {
        stage = new Stage(original.fork(original.snapshot()), Optional.empty(), (_, _) -> {});
    }

    static RunbookPlan plan(Scenario scenario) {
        return RunbookPlan.of(scenario, SharedAssessments.of(scenario).recommended());
    }

    RunbookOperator fork() {
        return new RunbookOperator(stage);
    }

    void submit(Command command) {
        stage.submit(command);
        stage.tell();
    }

    FabricState state() {
        return stage.state();
    }

    /// Replaces text in every script from now on, such as a prompt with its answer.
    RunbookOperator editing(UnaryOperator<String> replacement) {
        edit = replacement;
        return this;
    }

    /// Makes a command fail for one VM. The simulator has no guest that responds but refuses to shut down.
    RunbookOperator refusing(String command, String vm) {
        String refusal = "if ($name -ceq " + PowerShellText.literal(vm) + ") { throw 'Refused.' }; ";
        return editing(script -> script.replaceAll(
                Pattern.quote(command) + "(?! -TurnOff)", Matcher.quoteReplacement(refusal + command)));
    }

    /// Runs all procedures before the one whose title starts with a text, and returns that one.
    ProcedurePlan advanceTo(RunbookPlan plan, String title) {
        for (ProcedurePlan procedure : plan.procedures()) {
            if (procedure.title().startsWith(title)) {
                return procedure;
            }
            assertThat(follow(procedure)).isEmpty();
        }
        throw new AssertionError("No procedure " + title);
    }

    /// Runs a procedure in a new session, and returns the failures.
    List<String> follow(ProcedurePlan procedure) {
        return follow(procedure, true, 1);
    }

    /// Runs each step several times. Only planned work stops at a failure.
    ///
    /// @param withEvents whether the failures, repairs and manual steps happen too
    List<String> follow(ProcedurePlan procedure, boolean withEvents, int times) {
        console = ScriptExecution.newConsole();
        mostDown = 0;
        List<String> failures = new ArrayList<>();
        for (StepPlan step : procedure.steps()) {
            step.event()
                    .filter(event -> withEvents || event.description().startsWith("The console"))
                    .flatMap(event -> run(event.script()))
                    .ifPresent(failures::add);
            for (int count = 0; count < times && !step.script().isEmpty(); count++) {
                run(edit.apply(step.script()))
                        .or(() -> Optional.of(step.observe(state()))
                                .filter(seen -> !seen.asExpected())
                                .map(StepPlan.Observation::text))
                        .ifPresent(problem ->
                                failures.add(step.toStep("", RunbookStep.Status.FAILED, "", Optional.empty())
                                                .title() + ": " + problem));
            }
            if (!failures.isEmpty()
                    && (procedure.kind() == Kind.PLANNED
                            || procedure.kind() == Kind.SETUP
                            || procedure.title().startsWith("Failback"))) {
                break;
            }
        }
        return failures;
    }

    Optional<String> run(String script) {
        long responding = responding();
        try (var execution = new ScriptExecution(stage, console, script, RunbookStep.CONFIRMATION)) {
            while (execution.step()) {
                mostDown = Math.max(mostDown, responding - responding());
            }
            return execution.problem();
        }
    }

    /// Returns the most VMs that one step of the last procedure took down together.
    long mostDown() {
        return mostDown;
    }

    private long responding() {
        return production().filter(Vm::heartbeatOk).count();
    }

    /// Returns the name of each running VM, twice if it runs at both sites.
    List<String> running() {
        return production().filter(Vm::isRunning).map(vm -> vm.id().title()).toList();
    }

    private Stream<Vm> production() {
        return state().vms().stream().filter(vm -> !vm.id().title().endsWith(" - Test"));
    }
}
