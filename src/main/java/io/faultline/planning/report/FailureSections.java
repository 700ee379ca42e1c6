package io.faultline.planning.report;

import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.failure.FailureResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Writes what each simulated failure does to the current state and to the selected design.
final class FailureSections {

    private FailureSections() {}

    static void write(EnvironmentFindings findings, SectionWriter out) {
        out.section("Failure results");
        out.subsection("Failures in the current state");
        failures(findings.currentFailures(), out);
        out.subsection("Failures in the selected design");
        failures(findings.designFailures(), out);
    }

    /// Failures of one kind with the same result share a row. A note is not repeated in the next row.
    private static void failures(List<FailureResult> results, SectionWriter out) {
        List<TableRow> rows = new ArrayList<>();
        String previous = "";
        for (List<FailureResult> alike : results.stream()
                .collect(Collectors.groupingBy(
                        result -> List.of(result.failure().kind(), result.summary(), result.note()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()) {
            FailureResult first = alike.getFirst();
            String title = first.failure().title()
                    + alike.stream()
                            .skip(1)
                            .map(other -> " or " + other.failure().component())
                            .collect(Collectors.joining());
            rows.add(new TableRow(
                    List.of(title, first.summary()),
                    Optional.empty(),
                    !previous.isEmpty() && first.note().equals(previous) ? "See the note above." : first.note()));
            previous = first.note();
        }
        out.table(List.of("Failure", "Result"), rows);
    }
}
