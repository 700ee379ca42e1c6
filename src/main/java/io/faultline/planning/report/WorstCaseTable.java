package io.faultline.planning.report;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.VerdictConditions;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictText;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the signed table of requirements, each with the worst of its calculated and simulated results.
record WorstCaseTable(DesignResult design, VerdictConditions conditions, SectionWriter out) {

    private record Outcome(Need need, TableRow results) {}

    /// Workloads whose rows would read the same share one.
    void write() {
        Map<Outcome, List<RequirementVerdict>> alike = design.requirements().stream()
                .sorted(Comparator.comparing(RequirementVerdict::need))
                .collect(Collectors.groupingBy(
                        verdict -> new Outcome(verdict.need(), results(verdict)),
                        LinkedHashMap::new,
                        Collectors.toList()));
        out.table(
                List.of("Requirement", "Technology", "Target", "Worst case", "Verdict"),
                alike.entrySet().stream()
                        .map(entry -> row(entry.getValue(), entry.getKey().results()))
                        .toList());
        boolean timed =
                design.requirements().stream().anyMatch(verdict -> verdict.rto().isPresent());
        out.prose(((timed ? VerdictText.RTO_SCOPE + " " : "") + origin()).strip());
    }

    private String origin() {
        List<RequirementVerdict> estimated = design.requirements().stream()
                .filter(verdict -> verdict.expected().isPresent())
                .toList();
        List<RequirementVerdict> calculated = estimated.stream()
                .filter(verdict -> !verdict.isSimulated() && verdict.swept().isEmpty())
                .toList();
        if (calculated.size() == estimated.size()) {
            return estimated.isEmpty() ? "" : "The figures are calculated, not simulated.";
        }
        return "Each figure is the worse of calculation and simulation."
                + (calculated.isEmpty()
                        ? ""
                        : calculated.stream()
                                .map(verdict -> estimated.stream()
                                                .filter(other -> other.need() == verdict.need())
                                                .allMatch(calculated::contains)
                                        ? ScenarioTerms.title(verdict.need())
                                        : VerdictText.requirement(verdict))
                                .distinct()
                                .collect(Collectors.joining("; ", " Calculated only: ", ".")));
    }

    private TableRow row(List<RequirementVerdict> group, TableRow results) {
        String need = ScenarioTerms.title(group.getFirst().need());
        String title = group.size() == design.groupCount()
                ? need
                : group.stream().map(RequirementVerdict::workload).collect(Collectors.joining(", ", need + ": ", ""));
        return new TableRow(
                Stream.concat(Stream.of(title), results.cells().stream()).toList(), results.verdict(), results.note());
    }

    private TableRow results(RequirementVerdict verdict) {
        return new TableRow(
                List.of(
                        verdict.technology().map(Technology::displayName).orElse("None"),
                        VerdictText.target(verdict),
                        RequirementSummary.of(design, verdict)
                                .outcome()
                                // The diagram has the capacity.
                                .map(text -> verdict.need() == Need.NO_EXTERNAL_SAN
                                                && verdict.rpo().isEmpty()
                                        ? "No downtime"
                                        : text)
                                .orElse(
                                        verdict.simulated()
                                                        .filter(runs -> runs.missed() > 0)
                                                        .isPresent()
                                                ? VerdictText.simulated(verdict)
                                                : "–"),
                        conditions.describe(verdict)),
                Optional.of(verdict.finalState()),
                "");
    }
}
