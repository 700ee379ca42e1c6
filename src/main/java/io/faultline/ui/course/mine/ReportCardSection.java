package io.faultline.ui.course.mine;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.ReportCard;
import io.faultline.course.grades.WeightedTotal;
import io.faultline.ui.course.Count;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.util.StringUtils;

/// The total and the table of grades of one class.
final class ReportCardSection extends Section {

    ReportCardSection(ReportCard card, LocalTimes times, Instant now) {
        var table = new NativeTable();
        table.addClassName("sheet");
        table.getElement().setAttribute("aria-label", "Grades in " + card.className());
        var head = table.getHead().addRow();
        for (String title : List.of("Assignment", "Weight", "Grade")) {
            var cell = new NativeTableHeaderCell(title);
            cell.getElement().setAttribute("scope", "col");
            cell.setClassName("fig", !title.equals("Assignment"));
            head.add(cell);
        }
        var body = table.addBody();
        card.entries().forEach(entry -> body.addRow().add(assignment(entry, times, now), weight(entry), grade(entry)));
        var rule = new Paragraph("The total is the weighted average of your percentages in released assignments."
                + " Missing and overdue work counts as 0. Work that is not yet due or waits for grading is left out.");
        rule.addClassNames("dim", "s");
        add(new H2(card.className()), total(card), table, rule);
    }

    private static Div total(ReportCard card) {
        var line = new Div();
        line.addClassName("sheet-figure");
        card.total().flatMap(WeightedTotal::percent).ifPresent(percent -> {
            var figure = new Span(percent.toPlainString() + "%");
            figure.addClassName("count");
            line.add(figure);
        });
        line.add(new Span(card.total()
                .map(ReportCardSection::describe)
                .orElseGet(() -> card.entries().stream()
                        .flatMap(entry -> entry.closedBecause().stream())
                        .distinct()
                        .collect(Collectors.joining(" ", "The total is not available right now. ", "")))));
        return line;
    }

    private static String describe(WeightedTotal total) {
        return total.percent().isEmpty()
                ? "No total yet: no released grade counts so far."
                : (total.provisional() ? "Provisional total, " : "Total, ") + total.counted() + " of "
                        + Plural.of(total.weighted(), "released assignment", "released assignments") + " counted";
    }

    private static NativeTableHeaderCell assignment(ReportCard.Entry entry, LocalTimes times, Instant now) {
        var title = new Div(entry.column().heading());
        title.addClassName("check-name");
        var cell = new NativeTableHeaderCell(title);
        cell.getElement().setAttribute("scope", "row");
        for (var attempt : entry.submissions()) {
            var link = new Anchor(
                    "/result/" + attempt.id(),
                    attempt.part().isEmpty()
                            ? "Attempt " + attempt.number()
                            : StringUtils.capitalize(attempt.part())
                                    + (attempt.number() > 1 ? ", attempt " + attempt.number() : ""));
            link.setAriaLabel(link.getText() + ": " + entry.column().heading());
            var code = new Span(attempt.receipt().code());
            code.addClassName("num");
            String counts = attempt.counts() && entry.submissions().stream().anyMatch(other -> other.number() > 1)
                    ? " (counts)"
                    : "";
            String submitted = ", submitted " + times.words(attempt.receipt().at(), now) + ", receipt ";
            cell.add(new Paragraph(link, new Span(counts + submitted), code));
        }
        return cell;
    }

    private static NativeTableCell weight(ReportCard.Entry entry) {
        var cell = new NativeTableCell(Count.points(entry.column().assignment().weight()));
        cell.addClassNames("fig", "num");
        return cell;
    }

    private static NativeTableCell grade(ReportCard.Entry entry) {
        var cell = new NativeTableCell();
        cell.addClassName("fig");
        entry.cell().flatMap(grade -> grade.points().or(grade::countedPoints)).ifPresent(points -> {
            var figure = new Span(Count.pointsOf(points, entry.column().maximum()));
            figure.addClassName("num");
            cell.add(figure);
        });
        if (entry.cell().isEmpty()) {
            cell.add(new Paragraph(
                    entry.closedBecause().isPresent() ? "Closed for now" : entry.statusLabel() + ", not released"));
        } else if (entry.status() != GradeCell.Status.GRADED) {
            cell.add(new Paragraph(entry.statusLabel()));
        } else {
            entry.cell()
                    .flatMap(GradeCell::outcome)
                    .ifPresent(outcome -> cell.add(new Paragraph(outcome.shortLabel())));
        }
        return cell;
    }
}
