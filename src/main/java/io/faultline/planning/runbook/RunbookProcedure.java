package io.faultline.planning.runbook;

import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.runbook.rehearse.ProcedureRecording;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.ScriptId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// One simulated run of a task, such as the failover from one host. [PrintedProcedure] joins the runs of a task.
///
/// @param targets the requirements that it exercises, with what was measured
/// @param preconditions what must be true before the first step
/// @param sequence its position in the simulation, from 0
/// @param recording what the automated run did; empty if no script ran
/// @param kind empty in a runbook that an earlier release stored
/// @param parameter the host or site of this run, if the document asks for one
public record RunbookProcedure(
        String title,
        String purpose,
        List<RunbookStep> steps,
        List<MeasuredTarget> targets,
        List<String> preconditions,
        Integer sequence,
        Optional<ProcedureRecording> recording,
        Optional<ProcedurePlan.Kind> kind,
        Optional<ProcedureParameter> parameter) {

    /// Supplies defaults for the components that the runbooks stored by earlier releases lack.
    public RunbookProcedure {
        preconditions = Objects.requireNonNullElse(preconditions, List.of());
        sequence = Objects.requireNonNullElse(sequence, 0);
        kind = Objects.requireNonNullElse(kind, Optional.empty());
        parameter = Objects.requireNonNullElse(parameter, Optional.empty());
    }

    public RunbookProcedure(String title, String purpose, List<RunbookStep> steps, List<MeasuredTarget> targets) {
        this(title, purpose, steps, targets, List.of(), 0, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /// Returns the worst result of its scripts in the automated run, or `MANUAL` if it has none.
    public RunbookStep.Status status() {
        return Stream.of(RunbookStep.Status.FAILED, RunbookStep.Status.NOT_RUN, RunbookStep.Status.PASSED)
                .filter(status -> steps.stream().anyMatch(step -> step.status() == status))
                .findFirst()
                .orElse(RunbookStep.Status.MANUAL);
    }

    /// Returns whether a step failed or a target was missed in the automated run.
    public boolean hasProblem() {
        return status() == RunbookStep.Status.FAILED || targets.stream().anyMatch(target -> !target.met());
    }

    /// Returns the console text of a step or of its event; empty if there is none.
    public String script(ScriptId id) {
        RunbookStep step = steps.get(id.step());
        return id.event() ? step.event().map(RunbookStep.SimulatorEvent::script).orElse("") : step.script();
    }

    /// Returns a name with which a sentence can start, such as `Step 2.3 (Drain HV01)`.
    public String describe(ScriptId id) {
        RunbookStep step = steps.get(id.step());
        return id.event()
                ? "The event before step " + step.number()
                : "Step " + step.number() + " (" + step.title() + ")";
    }

    /// A requirement and its result in this procedure.
    ///
    /// @param verdict what the assessment says about the requirement
    /// @param text    the workload, its targets, the measured values and whether it is met, as sentences
    public record MeasuredTarget(VerdictState verdict, boolean met, String text) {}
}
