package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.report.text.ArchitectureText;
import io.faultline.planning.report.text.EvidenceText;
import io.faultline.planning.result.ArchitectureChoice;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.verdict.Check;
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
import java.util.stream.Stream;

/// Why a design was chosen, its result for each requirement and workload, and the reason for each required change.
final class RequirementResults extends Div {

    private static final int MAX_ROWS = 200;

    RequirementResults(DesignResult design, List<DesignResult> all, Explained rules) {
        var alternatives = new CitedList(rules);
        Stream<DesignResult> others = all.stream().skip(1).filter(other -> !other.isSameDesign(design));
        ArchitectureText.alternatives(
                        Stream.concat(all.stream().limit(1), others).toList())
                .forEach(other -> alternatives.addStatement(
                        other.name() + ": " + other.reason().text(), List.of(other.reason())));
        var changes = new CitedList(rules);
        design.changes()
                .forEach(change ->
                        changes.addStatement((change.text() + ". " + change.reason()).strip(), change.causes()));
        List<Check> choice =
                design.choice().map(ArchitectureChoice::reason).stream().toList();
        int index = Math.max(0, all.stream().map(design::isSameDesign).toList().indexOf(true));
        var reasons = new DecisionReasons(AssessmentSummary.of(all), index);
        boolean first = index == 0;
        List<Check> failures = Check.select(
                design.requirements().stream().flatMap(verdict -> verdict.reasons().stream()), CheckOutcome.FAILED);
        add(
                DesignContent.section("Advantages", new Paragraph(first ? "" : reasons.inFavor())),
                DesignContent.section(
                        first ? "Architecture" : "Why it is not ranked first", CitedList.of(choice, rules)),
                results(design, rules),
                DesignContent.section(
                        "VMs to review",
                        CitedList.of(
                                design.coverage().entries().stream()
                                        .map(VmCoverage.Entry::check)
                                        .toList(),
                                rules)),
                DesignContent.section("Not met because", CitedList.of(failures, rules)),
                DesignContent.section("Required changes", changes),
                DesignContent.section("Alternatives to the recommendation", alternatives));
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
        String basis = verdict.simulated()
                .filter(_ -> verdict.isSimulated())
                .map(runs -> "Calculation and " + Plural.of(runs.runs(), "simulated run"))
                .orElse("Calculated");
        var outcome = new Div(result.verdict());
        if (result.state() == VerdictState.MET_IF) {
            outcome.add(Controls.hint(VerdictText.proviso(verdict)));
        }
        Controls.addRow(
                table,
                new Div(Pieces.span("subject", title), Controls.hint(result.technology())),
                VerdictText.target(verdict),
                new Div(new Span(result.qualifiedFigure()), Controls.hint(basis)),
                StatusIcon.of(result.state()).line(outcome, new TraceButton(verdict, rules)));
    }
}
