package io.faultline.ui.course.results;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableBody;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.results.OutcomeCounts;
import java.util.List;
import java.util.stream.Stream;

/// A table of correct, wrong and not reached, with a bar for each row.
final class OutcomeTable extends NativeTable {
    private final boolean withGrading;
    private final NativeTableBody body;

    /// Creates the table.
    ///
    /// @param rows the counts of all rows, which decide whether there is a column for answers to grade
    OutcomeTable(String label, String subject, Stream<OutcomeCounts> rows) {
        withGrading = rows.anyMatch(counts -> counts.toGrade() > 0);
        addClassName("outcomes");
        getElement().setAttribute("aria-label", label);
        var head = new NativeTableRow(
                heading(subject, ""),
                heading("Correct", "correct"),
                heading("Wrong", "wrong"),
                heading("Not reached", "not-reached"));
        if (withGrading) {
            head.add(heading("To grade", "to-grade"));
        }
        getHead().add(head);
        body = addBody();
    }

    void addRow(OutcomeCounts counts, Component name, List<Component> notes) {
        var title = new Div(name);
        title.addClassName("outcome-name");
        var subject = new NativeTableHeaderCell(title, bar(counts));
        subject.getElement().setAttribute("scope", "row");
        notes.forEach(subject::add);
        var row = new NativeTableRow(
                subject, number(counts.correct()), number(counts.wrong()), number(counts.notReached()));
        if (withGrading) {
            row.add(number(counts.toGrade()));
        }
        body.add(row);
    }

    private static NativeTableHeaderCell heading(String text, String outcome) {
        var cell = new NativeTableHeaderCell(text);
        cell.getElement().setAttribute("scope", "col");
        if (!outcome.isEmpty()) {
            cell.addComponentAsFirst(segment(outcome));
        }
        return cell;
    }

    private static NativeTableCell number(int count) {
        var cell = new NativeTableCell(String.valueOf(count));
        cell.addClassName("num");
        cell.setClassName("dim", count == 0);
        return cell;
    }

    private static Div bar(OutcomeCounts counts) {
        var bar = new Div();
        bar.addClassName("outcome-bar");
        bar.getElement().setAttribute("aria-hidden", "true");
        addSegment(bar, "wrong", counts.wrong());
        addSegment(bar, "correct", counts.correct());
        addSegment(bar, "to-grade", counts.toGrade());
        addSegment(bar, "not-reached", counts.notReached());
        return bar;
    }

    private static void addSegment(Div bar, String outcome, int count) {
        if (count > 0) {
            Span segment = segment(outcome);
            segment.getStyle().set("flex-grow", String.valueOf(count));
            bar.add(segment);
        }
    }

    private static Span segment(String outcome) {
        var segment = new Span();
        segment.getElement().setAttribute("data-outcome", outcome);
        return segment;
    }
}
