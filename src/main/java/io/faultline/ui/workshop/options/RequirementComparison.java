package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeTable;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.workshop.analysis.WorkshopDesigns;
import io.faultline.ui.advisor.answer.Explained;
import io.faultline.ui.advisor.answer.TraceButton;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.environment.Tables;
import io.faultline.ui.workshop.Controls;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Lists the result of every requirement and workload, for the current state and for each design.
final class RequirementComparison extends Div {

    RequirementComparison(WorkshopDesigns designs, AssessmentSummary summary) {
        var explained = new Explained(designs.library(), Optional.empty());
        List<DesignResult> columns = Stream.concat(
                        designs.current().map(today -> today.withName("Today (calculated)")).stream(),
                        summary.designs().stream())
                .toList();
        NativeTable table = Controls.table(
                Stream.concat(Stream.of("Requirement"), columns.stream().map(DesignResult::name))
                        .toArray(String[]::new));
        Set<List<?>> listed = new HashSet<>();
        for (RequirementSummary row :
                columns.stream().flatMap(design -> design.byWorkload().stream()).toList()) {
            if (listed.add(key(row))) {
                Stream<Div> cells = columns.stream().map(design -> cell(design, key(row), explained));
                Controls.addRow(
                        table, Stream.concat(Stream.of(row.title()), cells).toArray());
            }
        }
        add(Tables.scrolling("Requirements by design", table));
    }

    private static List<?> key(RequirementSummary result) {
        return List.of(result.need(), result.verdicts().getFirst().workload());
    }

    private static Div cell(DesignResult design, List<?> row, Explained explained) {
        return design.byWorkload().stream()
                .filter(result -> key(result).equals(row))
                .max(Comparator.comparing(RequirementSummary::state))
                .map(result -> new Div(
                        StatusIcon.of(result.state()).line(result.verdict()),
                        new Div(result.rpo().isPresent() && !design.isCurrent() ? result.qualifiedFigure() : ""),
                        new TraceButton(result.verdicts().getFirst(), explained)))
                .orElseGet(() -> new Div("Not assessed"));
    }
}
