package io.faultline.planning.runbook;

import io.faultline.planning.runbook.ProcedurePlan.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The procedures for a design, with the results of running them one after the other in the simulator.
///
/// @param notes     what to know before using it, such as the names that are placeholders
/// @param blueprint the YAML text of the environment before the first step
public record Runbook(String title, List<String> notes, String blueprint, List<RunbookProcedure> procedures) {

    /// The warning that every presentation of a runbook shows first.
    public static final String NOTICE = "This runbook has run only in Faultline's simulator. It has not run on real "
            + "hosts. Review each step, try it outside production, and run one step at a time.";

    /// Returns the procedures as they were simulated, setup first. The document has the emergencies first.
    public List<RunbookProcedure> inSimulationOrder() {
        return procedures.stream()
                .sorted(Comparator.comparing(RunbookProcedure::sequence))
                .toList();
    }

    /// Returns the procedures of the document, in which the runs for different hosts or sites are one.
    public List<PrintedProcedure> printed() {
        return PrintedProcedure.of(procedures);
    }

    public List<RunbookStep> steps() {
        return procedures.stream()
                .flatMap(procedure -> procedure.steps().stream())
                .toList();
    }

    public long count(RunbookStep.Status status) {
        return printed().stream()
                .flatMap(procedure -> procedure.steps().stream())
                .filter(step -> step.status() == status)
                .count();
    }

    public long missedTargets() {
        return procedures.stream()
                .flatMap(procedure -> procedure.targets().stream())
                .filter(target -> !target.met())
                .count();
    }

    /// Returns the counts of the results, such as `Steps: 12 passed, 2 manual.`
    public String summary() {
        return Stream.of(RunbookStep.Status.values())
                        .filter(status -> count(status) > 0)
                        .map(status -> count(status) + " " + status.title().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(", ", "Steps: ", "."))
                + (missedTargets() == 0 ? "" : " Missed targets: " + missedTargets() + ".");
    }

    /// Returns the procedures for an overview: all with a problem, then the first of each main kind.
    public List<RunbookProcedure> mainProcedures(int wanted) {
        List<RunbookProcedure> failed =
                procedures.stream().filter(RunbookProcedure::hasProblem).toList();
        Stream<RunbookProcedure> byImportance = Stream.concat(
                Stream.of(Kind.SITE_FAILURE, Kind.HOST_FAILURE, Kind.PLANNED, Kind.MANUAL_RECOVERY, Kind.SETUP)
                        .flatMap(kind -> procedures.stream()
                                .filter(procedure -> procedure.kind().equals(Optional.of(kind)))
                                .limit(1)),
                procedures.stream());
        return Stream.concat(failed.stream(), byImportance)
                .distinct()
                .limit(Math.max(wanted, failed.size()))
                .toList();
    }
}
