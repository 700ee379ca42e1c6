package io.faultline.planning.report;

import io.faultline.advisor.Need;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.VerdictConditions;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.SimulatedResult;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.result.verdict.VerdictText;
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
            boolean simulated,
            VerdictConditions conditions,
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
                                            verdict,
                                            simulated,
                                            conditions.describe(verdict) + basis(verdict),
                                            details.apply(verdict))),
                            _ -> new ArrayList<>())
                    .add(verdict.workload());
        }
        List<TableRow> rows = new ArrayList<>();
        String previousNote = "";
        for (Map.Entry<Outcome, List<String>> entry : workloads.entrySet()) {
            TableRow results = entry.getKey().results();
            String title = title(entry.getKey(), entry.getValue(), design.groupCount());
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

    /// Returns what marks a verdict that no simulation has tested; empty for any other.
    private static String basis(RequirementVerdict verdict) {
        return verdict.isSimulated() || verdict.isMissedInSweep() ? "" : " (calculated)";
    }

    private static String title(Outcome outcome, List<String> workloads, int all) {
        String names = all > 2 && workloads.size() == all ? "all " + all + " workloads" : String.join(", ", workloads);
        return ScenarioTerms.title(outcome.need()) + (names.isEmpty() ? "" : ": " + names) + " (" + outcome.technology()
                + ")";
    }

    private static TableRow results(
            RequirementVerdict verdict, boolean simulated, String verdictText, List<String> details) {
        VerdictState state = verdict.finalState();
        // A recovery time would promise the return of VMs for which memory is lacking.
        boolean lacksMemory = verdict.reasons().stream().anyMatch(reason -> reason.topic() == DesignTopic.MEMORY);
        List<String> cells = new ArrayList<>(
                List.of(VerdictText.target(verdict), lacksMemory ? "–" : VerdictText.expected(verdict)));
        if (simulated) {
            String runs = VerdictText.runs(verdict);
            cells.add(VerdictText.simulated(verdict) + (runs.isEmpty() ? "" : ". " + runs));
        }
        cells.add(verdictText);
        String note = Stream.concat(details.stream(), verdict.simulated().map(SimulatedResult::note).stream())
                .collect(Collectors.joining(" "));
        return new TableRow(
                cells,
                Optional.of(state),
                (note.strip() + (verdict.isMissedInSweep() ? " " + MISSED_IN_SWEEP : "")).strip());
    }
}
