package io.faultline.course.grades;

import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.Member;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The grades of a class, with a column for each assignment and a row for each learner.
public record GradeMatrix(List<Column> columns, List<Row> rows) {

    public GradeMatrix {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }

    /// An assignment with its heading.
    ///
    /// @param heading its title, numbered if an earlier assignment has the same
    public record Column(Assignment assignment, String heading) {

        /// Returns a column for each assignment of a class.
        ///
        /// Select columns after this call: other gradebooks match columns by heading, so a heading must not
        /// depend on which assignments are exported.
        public static List<Column> of(List<Assignment> assignments) {
            var taken = new HashSet<String>();
            var columns = new ArrayList<Column>();
            for (var assignment : assignments) {
                var heading = assignment.title();
                for (int number = 2; !taken.add(heading); number++) {
                    heading = assignment.title() + " [" + number + "]";
                }
                columns.add(new Column(assignment, heading));
            }
            return columns;
        }

        public int maximum() {
            return assignment.lab().possible();
        }
    }

    /// A learner with one cell for each column.
    public record Row(Member learner, List<GradeCell> cells, WeightedTotal total) {

        public Row {
            cells = List.copyOf(cells);
        }

        public static Row of(Member learner, List<Column> columns, List<GradeCell> cells) {
            return new Row(learner, cells, learner.isIn() ? WeightedTotal.of(columns, cells) : WeightedTotal.NONE);
        }

        /// Returns a copy in which missing and overdue work is graded with 0 points.
        public Row withMissingAsZero() {
            var filled = cells.stream()
                    .map(cell -> cell.isMissing()
                            ? new GradeCell(GradeCell.Status.GRADED, Optional.of(BigDecimal.ZERO), cell.outcome())
                            : cell)
                    .toList();
            return new Row(learner, filled, total);
        }

        public String name() {
            return learner.person().name();
        }

        public String sortName() {
            return learner.sortName();
        }
    }

    /// Returns the headings of the assignments whose grades are not released.
    public List<String> unreleased() {
        return columns.stream()
                .filter(column -> !column.assignment().isReleased())
                .map(Column::heading)
                .toList();
    }

    /// Returns the indexes of the columns that are final exams.
    public List<Integer> finalExams() {
        return IntStream.range(0, columns.size())
                .filter(index -> columns.get(index).assignment().isFinalExam())
                .boxed()
                .toList();
    }

    /// Returns the number of cells with a status.
    public long count(GradeCell.Status status) {
        return rows.stream()
                .flatMap(row -> row.cells().stream())
                .filter(cell -> cell.status() == status)
                .count();
    }
}
