package io.faultline.planning.report;

import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.report.summary.DesignColumn;
import io.faultline.planning.report.summary.PriceTotal;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.VerdictConditions;
import io.faultline.planning.result.comparison.ComparisonCell;
import io.faultline.planning.result.comparison.ComparisonColumn;
import io.faultline.planning.result.comparison.ComparisonRow;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.result.verdict.VerdictText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the table of Options for today and the chosen design, with the verdicts that are signed.
record ResultTable(DesignResult design, UnitPrices prices, Optional<? extends ComparisonColumn> today) {
    void write(SectionWriter out) {
        var chosen = new DesignColumn(design, prices);
        var conditions = VerdictConditions.of(design);
        List<TableRow> rows = new ArrayList<>();
        for (ComparisonRow row : ComparisonRow.of(List.of(design), Set.of())) {
            ComparisonCell cell = chosen.cell(row);
            List<String> cells = new ArrayList<>(List.of(row.title()));
            cells.add(row instanceof ComparisonRow.Requirement requirement ? requirement.target() : "");
            today.ifPresent(column -> cells.add(column.cell(row).result()));
            if (row instanceof ComparisonRow.Requirement requirement) {
                RequirementSummary result = requirement.resultOf(design).orElseThrow();
                cells.add(result.technology()
                        + result.outcome().map(_ -> ": " + cell.result()).orElse(""));
                cells.add(conditions.describe(result));
            } else {
                cells.add(cell.result()
                        + (row == ComparisonRow.Topic.COST
                                        && PriceTotal.of(design, prices).isPresent()
                                        && !cell.note().isEmpty()
                                ? ", " + cell.note()
                                : ""));
                cells.add(cell.state().map(ResultTable::describe).orElse(""));
            }
            rows.add(new TableRow(List.copyOf(cells), cell.state(), ""));
        }
        out.table(
                Stream.of(
                                Stream.of("Requirement", "Target"),
                                today.map(ComparisonColumn::name).stream(),
                                Stream.of("This design", "Verdict"))
                        .flatMap(Function.identity())
                        .toList(),
                rows);
        boolean timed =
                design.requirements().stream().anyMatch(verdict -> verdict.rto().isPresent());
        out.prose(((timed ? VerdictText.RTO_SCOPE + " " : "") + origin()).strip());
    }

    /// Only a requirement cites numbered conditions.
    static String describe(VerdictState state) {
        return state == VerdictState.MET_IF ? "Conditional" : state.title();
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
        return "Figures are the worse of calculation and simulation, rounded up."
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
}
