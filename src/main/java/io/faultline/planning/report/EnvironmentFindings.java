package io.faultline.planning.report;

import io.faultline.planning.environment.Environment;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.reader.RoutineNotes;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.current.SizingFigure;
import io.faultline.planning.result.failure.FailureResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What was calculated and simulated for an imported environment.
///
/// @param inventory       from which the environment was built
/// @param currentFailures of the environment as it is; empty if they were not simulated
/// @param designFailures  of the selected design; empty if they were not simulated
/// @param clusters        the overview of all clusters; without rows if there is only one
/// @param compliance      of the environment as it is
public record EnvironmentFindings(
        Environment environment,
        Optional<Inventory> inventory,
        List<SizingFigure> figures,

        List<FailureResult> currentFailures,
        List<FailureResult> designFailures,
        ReportBlock.Table clusters,
        PolicyCompliance compliance) {

    public static final ReportBlock.Table ONE_CLUSTER = new ReportBlock.Table(List.of(), List.of());

    /// Returns what the overview notes about clusters that were not checked together; may be empty.
    String clusterWarnings() {
        return clusters.rows().stream()
                .map(ReportBlock.TableRow::note)
                .filter(note -> !note.isEmpty())
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /// Returns the warnings from reading the files and from building the environment.
    List<String> importWarnings() {
        return inventory.map(read -> importWarnings(read, environment)).orElse(environment.warnings());
    }

    /// Returns the warnings that screens and records count. Routine notes on the files are not among them.
    public static List<String> importWarnings(Inventory inventory, Environment environment) {
        return Stream.concat(
                        environment.warnings().stream(),
                        inventory.notes().stream().filter(note -> !RoutineNotes.isRoutine(note)))
                .distinct()
                .toList();
    }

    @Override
    public String toString() {
        return "findings for an " + environment;
    }
}
