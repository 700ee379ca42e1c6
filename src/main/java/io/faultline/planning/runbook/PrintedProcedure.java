package io.faultline.planning.runbook;

import io.faultline.planning.runbook.ProcedurePlan.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A procedure as the document has it: once, whatever the host or site.
///
/// @param runs one for each value of the parameter that was simulated; their steps differ only in that value
public record PrintedProcedure(int number, List<RunbookProcedure> runs) {
    static List<PrintedProcedure> of(List<RunbookProcedure> procedures) {
        Map<String, List<RunbookProcedure>> byTitle = procedures.stream()
                .collect(Collectors.groupingBy(PrintedProcedure::title, LinkedHashMap::new, Collectors.toList()));
        List<PrintedProcedure> printed = new ArrayList<>();
        byTitle.values().forEach(runs -> printed.add(new PrintedProcedure(printed.size() + 1, runs)));
        return printed;
    }

    private static String title(RunbookProcedure run) {
        return run.parameter().map(ProcedureParameter::procedure).orElse(run.title());
    }

    public String heading() {
        return number + ". " + title(first());
    }

    /// Returns a run, whose purpose and preconditions are those of all.
    public RunbookProcedure first() {
        return runs.getFirst();
    }

    /// Returns the steps, which ask for the parameter. Each has the worst result of the runs.
    public List<RunbookStep> steps() {
        return IntStream.range(0, first().steps().size()).mapToObj(this::step).toList();
    }

    private RunbookStep step(int index) {
        RunbookProcedure run = runWith(index, RunbookStep.Status.FAILED)
                .or(() -> runWith(index, RunbookStep.Status.NOT_RUN))
                .orElse(first());
        RunbookStep step = run.steps().get(index);
        return run.parameter()
                .filter(_ -> !step.isManual())
                .map(parameter -> step.withText(
                        parameter.asking(step.script()), (step.observed() + " " + parameter.selection() + ".").strip()))
                .orElse(step);
    }

    private Optional<RunbookProcedure> runWith(int index, RunbookStep.Status status) {
        return runs.stream()
                .filter(run -> run.steps().get(index).status() == status)
                .findFirst();
    }

    /// Returns the measured requirements of all runs.
    public List<RunbookProcedure.MeasuredTarget> targets() {
        return runs.stream().flatMap(run -> run.targets().stream()).toList();
    }

    /// Returns whether it is the first response to a failure, which must be usable without the rest of the document.
    boolean isEmergency() {
        return first().kind()
                        .filter(kind -> kind == Kind.SITE_FAILURE || kind == Kind.HOST_FAILURE)
                        .isPresent()
                && first().steps().stream().anyMatch(step -> step.event().isPresent());
    }
}
