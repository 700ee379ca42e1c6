package io.faultline.planning.runbook;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.result.verdict.RequirementVerdict;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A procedure before it has run.
///
/// @param exercises selects the requirements that are measured while it runs
/// @param watched   the VMs whose outage and data loss count
public record ProcedurePlan(
        Kind kind,
        String title,
        String purpose,
        List<String> preconditions,
        List<StepPlan> steps,
        Predicate<RequirementVerdict> exercises,
        List<Vm> watched,
        Optional<ProcedureParameter> parameter) {

    /// When a procedure is used, in the order of the document.
    public enum Kind {
        SITE_FAILURE,
        HOST_FAILURE,
        MANUAL_RECOVERY,
        FAILBACK,
        PLANNED,
        TEST,
        SETUP
    }

    public ProcedurePlan(Kind kind, String title, String purpose, List<StepPlan> steps) {
        this(kind, title, purpose, List.of(), steps, _ -> false, List.of(), Optional.empty());
    }

    /// Adds the preconditions that are not empty.
    public ProcedurePlan requiring(String... conditions) {
        List<String> all = Stream.concat(preconditions.stream(), Stream.of(conditions))
                .filter(text -> !text.isEmpty())
                .toList();
        return new ProcedurePlan(kind, title, purpose, all, steps, exercises, watched, parameter);
    }

    /// Makes this one of the runs that the document prints as one procedure.
    ProcedurePlan selecting(ProcedureParameter selected) {
        return new ProcedurePlan(kind, title, purpose, preconditions, steps, exercises, watched, Optional.of(selected));
    }

    String printedTitle() {
        return parameter.map(ProcedureParameter::procedure).orElse(title);
    }

    /// Puts the steps that prepare the session first.
    public ProcedurePlan withSession(RunbookContext context) {
        return new ProcedurePlan(
                kind,
                title,
                purpose,
                preconditions,
                new ProcedureSession(context, this).steps(),
                exercises,
                watched,
                parameter);
    }

    public ProcedurePlan measuring(List<Vm> vms, Need need, Technology... technologies) {
        return new ProcedurePlan(
                kind,
                title,
                purpose,
                preconditions,
                steps,
                verdict -> verdict.need() == need
                        && verdict.technology()
                                .filter(List.of(technologies)::contains)
                                .isPresent(),
                vms,
                parameter);
    }
}
