package io.faultline.report;

import io.faultline.advisor.Need;
import io.faultline.report.ReportBlock.TableRow;
import io.faultline.report.summary.WorstCaseResult;
import io.faultline.report.text.ScenarioTerms;
import io.faultline.report.text.VerdictText;
import io.faultline.result.DesignResult;
import io.faultline.result.failure.FailureResult;
import io.faultline.result.verdict.RequirementVerdict;
import io.faultline.result.verdict.SimulatedResult;
import io.faultline.result.verdict.VerdictState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the table of requirements against results. Workloads whose rows would read the same share one.
final class RequirementRows {

    static final String MISSED_IN_SWEEP =
            "Some VMs missed this target in a simulated failure; see Failure results in the appendix.";

    /// A longer note is not repeated in the next row.
    private static final int SHORT_NOTE = 100;

    private record Outcome(Need need, String technology, TableRow results) {}

    private RequirementRows() {}

    /// @param simulated whether the table has a column for the simulated results
    /// @param details the sentences below the row of a verdict
    static void write(
            DesignResult design,
            List<FailureResult> sweep,
            boolean simulated,
            Function<RequirementVerdict, List<String>> details,
            SectionWriter out) {
        Map<Outcome, List<String>> workloads = new LinkedHashMap<>();
        for (RequirementVerdict verdict : design.requirements()) {
            workloads
                    .computeIfAbsent(
                            new Outcome(
                                    verdict.need(),
                                    VerdictText.technology(verdict),
                                    results(
                                            design,
                                            WorstCaseResult.of(verdict, sweep),
                                            simulated,
                                            details.apply(verdict))),
                            _ -> new ArrayList<>())
                    .add(verdict.workload());
        }
        List<TableRow> rows = new ArrayList<>();
        String previousNote = "";
        for (Map.Entry<Outcome, List<String>> entry : workloads.entrySet()) {
            TableRow results = entry.getKey().results();
            String title = title(
                    entry.getKey(), entry.getValue(), design.design().groups().size());
            boolean repeated =
                    results.note().length() > SHORT_NOTE && results.note().equals(previousNote);
            rows.add(new TableRow(
                    Stream.concat(Stream.of(title), results.cells().stream()).toList(),
                    results.verdict(),
                    repeated ? "For the same reasons as above." : results.note()));
            previousNote = results.note();
        }
        out.table(
                simulated
                        ? List.of("Requirement", "Target", "Expected", "Simulated", "Verdict")
                        : List.of("Requirement", "Target", "Expected", "Verdict"),
                rows);
    }

    private static String title(Outcome outcome, List<String> workloads, int all) {
        String names = all > 2 && workloads.size() == all ? "all " + all + " workloads" : String.join(", ", workloads);
        return ScenarioTerms.title(outcome.need()) + (names.isEmpty() ? "" : ": " + names) + " (" + outcome.technology()
                + ")";
    }

    private static TableRow results(
            DesignResult design, WorstCaseResult worst, boolean simulated, List<String> details) {
        RequirementVerdict verdict = worst.verdict();
        VerdictState state = worst.stateIn(design);
        List<String> cells = new ArrayList<>(List.of(VerdictText.target(verdict), VerdictText.expected(verdict)));
        if (simulated) {
            String runs = VerdictText.runs(verdict);
            cells.add(VerdictText.simulated(verdict) + (runs.isEmpty() ? "" : ". " + runs));
        }
        cells.add(state.title() + (verdict.isSimulated() || worst.isMissedInSweep() ? "" : " (calculated)"));
        String note = Stream.concat(details.stream(), verdict.simulated().map(SimulatedResult::note).stream())
                .collect(Collectors.joining(" "));
        return new TableRow(
                cells,
                Optional.of(state),
                (note.strip() + (worst.isMissedInSweep() ? " " + MISSED_IN_SWEEP : "")).strip());
    }
}
