package io.faultline.ui.result;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Section;
import io.faultline.course.assignments.EditedRubrics;
import io.faultline.course.grades.AttemptReport;
import io.faultline.course.grades.CheckLine;
import io.faultline.lab.Lab;
import io.faultline.lab.RubricItem;
import io.faultline.ui.course.grades.CheckNames;
import io.faultline.ui.course.grades.HistoryList;
import io.faultline.ui.course.grades.SheetTable;
import io.faultline.ui.shell.LocalTimes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What the result page adds for an attempt at an assignment.
///
/// @param pinned the revision that the assignment uses now; empty if it cannot be read
record AssignedResult(AttemptReport report, Optional<Lab> pinned, LocalTimes times, Instant now) {

    /// Returns the grade of a check, with the rubric that the grader used.
    ///
    /// @param played the lab with the values of the attempt's variant
    CheckGrade grade(CheckLine line, Lab played, boolean regraded) {
        String id = line.result().check();
        EditedRubrics edited = report.assignment().rubrics();
        Lab lab = pinned.filter(other ->
                        !other.hash().equals(played.hash()) && other.check(id).isPresent())
                .orElse(played);
        List<RubricItem> rubric = line.mark()
                .flatMap(mark -> edited.applyWithRetiredTo(lab)
                        .check(id)
                        .map(check -> check.rubric().stream()
                                .filter(item -> mark.rubric().contains(item.id())
                                        || edited.of(check).items().contains(item))
                                .toList()))
                .orElse(List.of());
        return new CheckGrade(line, rubric, regraded);
    }

    String checkName(String id, Optional<Lab> played) {
        return played.filter(lab -> lab.check(id).isPresent())
                .or(() -> pinned)
                .map(lab -> CheckNames.of(lab, id))
                .orElse(id);
    }

    /// Returns the steps from the checks to the grade.
    Optional<Section> calculation(Lab played) {
        return report.sheet().map(sheet -> {
            var table = new NativeTable();
            table.addClassName("sheet");
            table.getElement().setAttribute("aria-label", "Score sheet");
            SheetTable.addSteps(table, sheet, Optional.of(played));
            return new Section(new H2("Grade calculation"), table);
        });
    }

    /// Returns who changed the grade, and why.
    Optional<Section> history(Optional<Lab> played) {
        if (report.overall().isEmpty() || report.history().isEmpty()) {
            return Optional.empty();
        }
        var section = new Section(
                new H2("History"), new HistoryList(report.history(), id -> checkName(id, played), times, now));
        section.addClassName("result-history");
        return Optional.of(section);
    }
}
