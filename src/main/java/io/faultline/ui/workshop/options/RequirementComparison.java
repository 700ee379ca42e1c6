package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeTable;
import io.faultline.result.AssessmentSummary;
import io.faultline.result.DesignResult;
import io.faultline.result.RequirementSummary;
import io.faultline.ui.advisor.answer.Explained;
import io.faultline.ui.advisor.answer.TraceButton;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.environment.Tables;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.summary.RecommendationPanel;
import io.faultline.workshop.analysis.WorkshopDesigns;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
        columns.stream()
                .flatMap(design -> design.byWorkload().stream())
                .map(RequirementSummary::title)
                .distinct()
                .forEach(title -> Controls.addRow(
                        table,
                        Stream.concat(Stream.of(title), columns.stream().map(design -> cell(design, title, explained)))
                                .toArray()));
        add(Tables.scrolling("Requirements by design", table));
    }

    private static Div cell(DesignResult design, String title, Explained explained) {
        return design.byWorkload().stream()
                .filter(result -> result.title().equals(title))
                .max(Comparator.comparing(RequirementSummary::state))
                .map(result -> new Div(
                        StatusIcon.of(result.state()).line(result.state().title()),
                        new Div(
                                result.rto().isPresent() && !design.design().isCurrent()
                                        ? RecommendationPanel.figure(result)
                                        : ""),
                        new TraceButton(result.verdicts().getFirst(), explained)))
                .orElseGet(() -> new Div("Not assessed"));
    }
}
