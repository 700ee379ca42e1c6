package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.report.text.EvidenceText;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.planning.result.verdict.VmCoverage;
import io.faultline.ui.advisor.answer.CitedList;
import io.faultline.ui.advisor.answer.Explained;
import io.faultline.ui.advisor.answer.TraceButton;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.environment.Tables;
import io.faultline.ui.workshop.Controls;
import io.faultline.units.Plural;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The exact result of a design for each requirement and workload, and the reason for each required change.
final class RequirementResults extends Div {

    private static final int MAX_ROWS = 200;

    RequirementResults(DesignResult design, Explained rules) {
        var changes = new CitedList(rules);
        design.changes()
                .forEach(change ->
                        changes.addStatement((change.text() + ". " + change.reason()).strip(), change.causes()));
        add(
                results(design, rules),
                DesignContent.section(
                        "VMs to review",
                        CitedList.of(
                                design.coverage().entries().stream()
                                        .map(VmCoverage.Entry::check)
                                        .toList(),
                                rules)),
                DesignContent.section("Required changes", changes));
    }

    /// Workloads with the same result share a row, and the worst results come first.
    private static Section results(DesignResult design, Explained rules) {
        Map<List<Object>, List<RequirementSummary>> rows = design.byWorkload().stream()
                .sorted(Comparator.comparing(RequirementSummary::state).reversed())
                .collect(Collectors.groupingBy(RequirementResults::rowKey, LinkedHashMap::new, Collectors.toList()));
        NativeTable table = Controls.table("Requirement", "Target", "Worst case", "Result");
        rows.values().stream().limit(MAX_ROWS).forEach(alike -> addRow(table, alike, rules));
        Section section = DesignContent.section("Requirements", Tables.scrolling("Requirements", table));
        if (rows.size() > MAX_ROWS) {
            section.add(Controls.hint(
                    "The decision record also lists the other " + (rows.size() - MAX_ROWS) + " results."));
        }
        return section;
    }

    private static List<Object> rowKey(RequirementSummary result) {
        RequirementVerdict verdict = result.verdicts().getFirst();
        return List.of(
                verdict.demand(),
                result.technology(),
                VerdictText.expected(verdict),
                result.figure(),
                result.verdict(),
                EvidenceText.details(verdict),
                VerdictText.runs(verdict));
    }

    private static void addRow(NativeTable table, List<RequirementSummary> alike, Explained rules) {
        RequirementSummary result = alike.getFirst();
        RequirementVerdict verdict = result.verdicts().getFirst();
        String title = ScenarioTerms.title(result.need())
                + (verdict.workload().isEmpty()
                        ? ""
                        : ": "
                                + Phrases.shortList(alike.stream()
                                        .map(same -> same.verdicts().getFirst().workload())
                                        .toList()));
        String basis = "Calculated: " + VerdictText.expected(verdict) + "."
                + verdict.simulated()
                        .filter(_ -> verdict.isSimulated())
                        .map(runs -> " Worst of " + Plural.of(runs.runs(), "simulated run") + ": "
                                + VerdictText.simulated(verdict) + ".")
                        .orElse("");
        var outcome = new Div(result.verdict());
        if (result.state() == VerdictState.MET_IF) {
            outcome.add(Controls.hint(VerdictText.proviso(verdict)));
        }
        Controls.addRow(
                table,
                new Div(Pieces.span("subject", title), Controls.hint(result.technology())),
                VerdictText.target(verdict),
                new Div(
                        new Span(result.qualifiedFigure()),
                        Controls.hint(verdict.expected().isPresent() ? basis : "")),
                StatusIcon.of(result.state()).line(outcome, new TraceButton(verdict, rules)));
    }
}
