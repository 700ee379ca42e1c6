package io.faultline.ui.course.grades;

import com.vaadin.flow.component.grid.ColumnTextAlign;
import com.vaadin.flow.component.grid.Grid;
import com.vaadin.flow.component.grid.GridVariant;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.data.renderer.LitRenderer;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.grades.FinalExamResult;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.course.grades.WeightedTotal;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Desk;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// The learners of a class with their totals and grades. Learners with equal values keep the order of the items.
final class GradeMatrixGrid extends Grid<GradeMatrix.Row> {

    /// Sorts below zero points.
    private static final BigDecimal NO_VALUE = BigDecimal.valueOf(-1);

    private static final String NAME = """
            <span class="who" title="${item.name}">${item.name}</span>\
            ${item.withdrawn ? html`<span class="tag">removed</span>` : ''}""";

    private static final String TOTAL = """
            <span class="grade-cell total ${item.provisional ? 'provisional' : ''}">\
            <span class="num">${item.percent}</span> <small>${item.note}</small></span>""";

    private static final String CELL = """
            ${item.href ? html`<a class="grade-cell ${item.status}" href="${item.href}">\
            <span class="num">${item.points}</span> <small>${item.note}</small></a>` : ''}""";

    GradeMatrixGrid(CourseClass courseClass, List<GradeMatrix.Column> columns, boolean hasSections) {
        addClassNames("desk-grid", "grade-matrix");
        addThemeVariants(GridVariant.NO_BORDER);
        getElement().setAttribute("aria-label", "Grades by learner and assignment");
        setSelectionMode(SelectionMode.NONE);
        setEmptyStateText("No learners match this search.");
        setPartNameGenerator(row -> row.learner().isIn() ? "" : "withdrawn");
        addColumn(LitRenderer.<GradeMatrix.Row>of(NAME)
                        .withProperty("name", GradeMatrix.Row::name)
                        .withProperty("withdrawn", row -> !row.learner().isIn()))
                .setHeader("Learner")
                .setWidth("var(--grade-matrix-name-width)")
                .setFlexGrow(0)
                .setFrozen(true)
                .setRowHeader(true);
        addColumn(LitRenderer.<GradeMatrix.Row>of(TOTAL)
                        .withProperty("percent", row -> percent(row.total()))
                        .withProperty("note", row -> note(row.total()))
                        .withProperty("provisional", row -> row.total().provisional()))
                .setHeader("Total")
                .setComparator(Comparator.comparing(row -> row.total().percent().orElse(NO_VALUE)))
                .setWidth("var(--grade-matrix-total-width)")
                .setFlexGrow(0)
                .setTextAlign(ColumnTextAlign.END);
        if (hasSections) {
            addColumn(row -> row.learner().identity().section())
                    .setHeader("Section")
                    .setSortable(true)
                    .setWidth("110px")
                    .setFlexGrow(0);
        }
        int firstAssignment = getColumns().size();
        for (int i = 0; i < columns.size(); i++) {
            addAssignment(courseClass, columns.get(i), i);
        }
        var details = appendHeaderRow();
        details.getCell(getColumns().get(0)).setText("Name");
        details.getCell(getColumns().get(1)).setText("weighted average");
        for (int i = 0; i < columns.size(); i++) {
            details.getCell(getColumns().get(firstAssignment + i)).setComponent(details(courseClass, columns.get(i)));
        }
    }

    private void addAssignment(CourseClass courseClass, GradeMatrix.Column column, int index) {
        var title = new Span(column.heading());
        title.setTitle(column.heading());
        title.addClassName("grade-heading");
        var path = Desk.path(courseClass, "assignments", column.assignment().id());
        var added = addColumn(LitRenderer.<GradeMatrix.Row>of(CELL)
                        .withProperty("href", row -> sheetPath(path, row, index))
                        .withProperty("status", row -> cssClass(row.cells().get(index)))
                        .withProperty("points", row -> points(row.cells().get(index)))
                        .withProperty("note", row -> note(row.cells().get(index))))
                .setHeader(title)
                .setComparator(Comparator.comparing(row -> sortValue(row.cells().get(index))))
                .setWidth("136px")
                .setTextAlign(ColumnTextAlign.END);
        if (!column.assignment().isReleased()) {
            added.setPartNameGenerator(_ -> "unreleased");
        }
    }

    private static Div details(CourseClass courseClass, GradeMatrix.Column column) {
        var assignment = column.assignment();
        var scale = new Span(column.maximum() + " pts · weight " + Count.points(assignment.weight()));
        var release = assignment.isReleased() ? "released" : "not released";
        var link = new Anchor(Desk.path(courseClass, "assignments", assignment.id()), release);
        link.setAriaLabel(column.heading() + ", " + release);
        link.setClassName("unreleased", !assignment.isReleased());
        var details = new Div(scale, link);
        details.addClassName("grade-details");
        return details;
    }

    /// A learner who withdrew without starting has no score sheet.
    private static String sheetPath(String assignmentPath, GradeMatrix.Row row, int index) {
        return row.cells().get(index).status() == GradeCell.Status.WITHDRAWN
                ? ""
                : assignmentPath + "/" + row.learner().person().id().value();
    }

    private static BigDecimal sortValue(GradeCell cell) {
        return cell.points().or(cell::countedPoints).orElse(NO_VALUE);
    }

    private static String cssClass(GradeCell cell) {
        return "is-" + cell.status().name().toLowerCase(Locale.ROOT).replace('_', '-')
                + (cell.outcome().filter(FinalExamResult.Outcome::isFailure).isPresent() ? " is-failed" : "");
    }

    private static String points(GradeCell cell) {
        return cell.points().map(Count::points).orElse(cell.status() == GradeCell.Status.NOT_DUE ? "–" : "");
    }

    private static String note(GradeCell cell) {
        return cell.status() == GradeCell.Status.GRADED
                ? cell.outcome().map(FinalExamResult.Outcome::shortLabel).orElse("")
                : cell.status().label();
    }

    private static String percent(WeightedTotal total) {
        return total.percent().map(percent -> percent.toPlainString() + "%").orElse("–");
    }

    private static String note(WeightedTotal total) {
        var counted = total.counted() + " of " + total.weighted();
        if (total.provisional()) {
            return "provisional, " + counted;
        }
        return total.counted() < total.weighted() ? counted + " counted" : "";
    }
}
