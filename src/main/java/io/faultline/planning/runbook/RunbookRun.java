package io.faultline.planning.runbook;

import io.faultline.advisor.Demand;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Times;
import io.faultline.blueprint.Blueprint;
import io.faultline.console.Variables;
import io.faultline.kernel.SimTime;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.SimulatedResult;
import io.faultline.planning.runbook.RunbookProcedure.MeasuredTarget;
import io.faultline.planning.runbook.RunbookStep.Status;
import io.faultline.planning.runbook.rehearse.ProcedureRecorder;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.ScriptId;
import io.faultline.planning.runbook.rehearse.RecoveryTarget;
import io.faultline.planning.simulation.RequirementMonitor;
import io.faultline.rehearsal.Stage;
import io.faultline.simulation.FabricSimulation;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Generates the runbook of a design and runs its text in one simulation, each procedure in a new console.
/// After a failed step, no other step runs. Call [#step()] until it returns false, and close the run to cancel it.
/// Not thread-safe.
public final class RunbookRun implements AutoCloseable {

    private static final Set<ProcedurePlan.Kind> ENDS_IN_SERVICE =
            Set.of(ProcedurePlan.Kind.PLANNED, ProcedurePlan.Kind.TEST, ProcedurePlan.Kind.FAILBACK);

    private final DesignResult design;
    private final ProductLimits limits;
    private final RunbookPlan plan;
    private final Stage stage;
    private final ProcedureRecorder recorder;
    private final List<RunbookProcedure> procedures = new ArrayList<>();
    private final List<RunbookStep> steps = new ArrayList<>();
    private final Deque<String> scripts = new ArrayDeque<>();
    private @Nullable RequirementMonitor monitor;
    private @Nullable ScriptExecution execution;
    private SimTime started = SimTime.ZERO;
    private Variables console = ScriptExecution.newConsole();
    private @Nullable ProcedureCleanup cleanup;
    private @Nullable ScriptExecution cleanupScript;
    private boolean failed;
    private int done;

    /// Generates the steps without running any.
    ///
    /// @param given the scenario that was assessed, without the required changes
    /// @throws io.faultline.source.ProblemException if the design cannot be simulated
    public RunbookRun(Scenario given, DesignResult design, ProductLimits limits) {
        this.design = design;
        this.limits = limits;
        plan = RunbookPlan.of(given, design);
        Blueprint blueprint = Blueprint.read("runbook.yaml", plan.blueprint());
        stage = new Stage(
                FabricSimulation.start(blueprint.state(), blueprint.seed()), Optional.empty(), (event, state) -> {
                    if (monitor != null) {
                        monitor.saw(event, state);
                    }
                });
        recorder = new ProcedureRecorder(stage);
    }

    /// Generates a runbook and runs all of it.
    public static Runbook complete(Scenario given, DesignResult design, ProductLimits limits) {
        try (RunbookRun run = new RunbookRun(given, design, limits)) {
            boolean more = true;
            while (more) {
                more = run.step();
            }
            return run.result();
        }
    }

    /// Returns the number of steps in the runbook.
    public int size() {
        return plan.procedures().stream()
                .mapToInt(procedure -> procedure.steps().size())
                .sum();
    }

    /// Returns the number of steps that have a result.
    public int done() {
        return done;
    }

    /// Simulates one instant or runs one command, and returns whether there is more to do.
    public boolean step() {
        if (procedures.size() == plan.procedures().size()) {
            return false;
        }
        if (cleanup != null) {
            cleanUp(cleanup);
            return true;
        }
        ProcedurePlan procedure = plan.procedures().get(procedures.size());
        ScriptExecution running = execution;
        if (steps.size() == procedure.steps().size()) {
            procedures.add(new RunbookProcedure(
                    procedure.title(),
                    procedure.purpose(),
                    List.copyOf(steps),
                    targets(procedure),
                    procedure.preconditions(),
                    procedures.size(),
                    recorder.finish(recoveryTargets(procedure)),
                    Optional.of(procedure.kind()),
                    procedure.parameter()));
            console = ScriptExecution.newConsole();
            steps.clear();
            monitor = null;
            boolean inService = ENDS_IN_SERVICE.contains(procedure.kind());
            cleanup = !failed && (inService || procedure.kind() == ProcedurePlan.Kind.SETUP)
                    ? new ProcedureCleanup(plan.moves().filter(_ -> inService))
                    : null;
        } else if (running == null) {
            begin(procedure, procedure.steps().get(steps.size()));
        } else if (!running.step()) {
            running.close();
            recorder.add(new ScriptId(steps.size(), !scripts.isEmpty()), running.commands());
            execution = null;
            proceed(procedure.steps().get(steps.size()), running.problem());
        }
        return true;
    }

    private void cleanUp(ProcedureCleanup pending) {
        ScriptExecution running = cleanupScript;
        if (running == null) {
            cleanupScript = pending.nextScript(stage.state(), stage.now())
                    .map(text -> new ScriptExecution(stage, ScriptExecution.newConsole(), text, ""))
                    .orElse(null);
            cleanup = cleanupScript == null ? null : pending;
        } else if (!running.step()) {
            running.close();
            recorder.addBetween(running.commands());
            cleanupScript = null;
        }
    }

    private void begin(ProcedurePlan procedure, StepPlan step) {
        if (steps.isEmpty() && !procedure.watched().isEmpty()) {
            monitor = new RequirementMonitor(
                    design.design(),
                    limits,
                    stage.state(),
                    procedure.watched().stream()
                            .collect(Collectors.toMap(
                                    vm -> vm.id().title(),
                                    vm -> design.design()
                                            .vms()
                                            .get(vm.id().index())
                                            .group())));
        }
        if (step.script().isEmpty() || failed) {
            finish(step, step.script().isEmpty() ? Status.MANUAL : Status.NOT_RUN, "", Optional.empty());
        } else {
            step.event().ifPresent(event -> scripts.add(event.script()));
            scripts.add(step.script());
            proceed(step, Optional.empty());
        }
    }

    /// Starts the next script of a step, or records its result.
    private void proceed(StepPlan step, Optional<String> problem) {
        if (problem.isEmpty() && !scripts.isEmpty()) {
            started = stage.now();
            execution = new ScriptExecution(stage, console, scripts.removeFirst(), RunbookStep.CONFIRMATION);
            return;
        }
        StepPlan.Observation observation =
                problem.map(text -> new StepPlan.Observation(false, text)).orElseGet(() -> step.observe(stage.state()));
        failed = !observation.asExpected();
        finish(
                step,
                failed ? Status.FAILED : Status.PASSED,
                observation.text(),
                Optional.of(Duration.of(stage.now().microsSince(started), ChronoUnit.MICROS)));
    }

    private void finish(StepPlan step, Status status, String observed, Optional<Duration> time) {
        steps.add(step.toStep(plan.number(procedures.size()) + "." + (steps.size() + 1), status, observed, time));
        done++;
    }

    private List<RecoveryTarget> recoveryTargets(ProcedurePlan procedure) {
        return design.requirements().stream()
                .filter(procedure.exercises())
                .map(verdict -> new RecoveryTarget(
                        verdict.workload(),
                        procedure.watched().stream()
                                .filter(vm -> design.design()
                                                .vms()
                                                .get(vm.id().index())
                                                .group()
                                        == verdict.group())
                                .map(vm -> vm.id().title())
                                .toList(),
                        verdict.demand().rto().optional(),
                        verdict.demand().rpo().optional()))
                .toList();
    }

    private List<MeasuredTarget> targets(ProcedurePlan procedure) {
        RequirementMonitor measured = monitor;
        return measured == null || failed
                ? List.of()
                : design.requirements().stream()
                        .filter(procedure.exercises())
                        .flatMap(verdict ->
                                measured.result(verdict).map(result -> target(procedure, verdict, result)).stream())
                        .toList();
    }

    private static MeasuredTarget target(ProcedurePlan procedure, RequirementVerdict verdict, SimulatedResult result) {
        boolean met = result.missed() == 0;
        Demand demand = verdict.demand();
        String outage =
                result.worstRto().map(time -> "longest outage " + amount(time)).orElse("not all VMs recovered")
                        + demand.rto()
                                .optional()
                                .map(rto -> " (RTO " + Times.words(rto) + ")")
                                .orElse("");
        String loss =
                result.worstRpo().map(time -> ", data loss " + amount(time)).orElse(", data loss not simulated")
                        + demand.rpo()
                                .optional()
                                .map(rpo -> " (RPO " + Times.words(rpo) + ")")
                                .orElse("");
        return new MeasuredTarget(
                verdict.finalState(),
                met,
                (met ? "Met" : "Missed") + " in this run"
                        + procedure
                                .parameter()
                                .map(parameter -> " (" + parameter.selection() + ")")
                                .orElse("")
                        + (verdict.workload().isEmpty() ? "" : " for " + verdict.workload()) + ": " + outage + loss
                        + ".");
    }

    private static String amount(Duration time) {
        return time.isZero() ? "0 s" : RunbookStep.format(time);
    }

    /// Returns the runbook, once [#step()] has returned false.
    public Runbook result() {
        if (procedures.size() < plan.procedures().size()) {
            throw new IllegalStateException("The runbook has not finished running.");
        }
        return new Runbook(
                "Runbook: " + design.title(),
                plan.notes(),
                plan.blueprint(),
                procedures.stream()
                        .sorted(Comparator.comparingInt(procedure -> plan.number(procedure.sequence())))
                        .toList());
    }

    /// Releases the thread of a script that is waiting.
    @Override
    public void close() {
        if (execution != null) {
            execution.close();
        }
        if (cleanupScript != null) {
            cleanupScript.close();
        }
    }
}
