package io.faultline.ui.result;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.course.grades.CheckLine;
import io.faultline.course.marks.ManualMark;
import io.faultline.lab.RubricItem;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.grades.CheckNames;
import io.faultline.ui.course.grades.SheetTable;
import io.faultline.ui.verdict.CheckState;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/// One check as the gradebook counts it.
///
/// @param rubric all criteria of a manually scored check; otherwise empty
/// @param regraded whether the automatic result differs from the one at submission
record CheckGrade(CheckLine line, List<RubricItem> rubric, boolean regraded) {

    CheckState state() {
        if (!line.isByHand()) {
            return CheckState.of(line.result().state());
        }
        if (line.counts().compareTo(BigDecimal.valueOf(line.result().possible())) >= 0) {
            return CheckState.PASSED;
        }
        return line.counts().signum() > 0 ? CheckState.PARTLY : CheckState.FAILED;
    }

    /// Returns the grader's score, criteria, comment and override, if there are any.
    Optional<Div> feedback() {
        if (!line.isByHand()) {
            return Optional.empty();
        }
        var box = new Div();
        box.addClassNames("rubric", "grader-feedback");
        line.mark().ifPresent(mark -> {
            box.add(RowWords.labeled(
                    "Graded by " + mark.grader(),
                    Count.pointsOf(mark.points(), line.result().possible())));
            var criteria = new UnorderedList();
            rubric.forEach(item -> criteria.add(criterion(item, mark)));
            criteria.setVisible(!rubric.isEmpty());
            box.add(criteria);
            if (!mark.comment().isBlank()) {
                box.add(RowWords.labeled("Comment", mark.comment()));
            }
        });
        line.override().ifPresent(override -> box.add(new Paragraph(SheetTable.by(override))));
        return Optional.of(box);
    }

    private static ListItem criterion(RubricItem item, ManualMark mark) {
        String unit = item.points().compareTo(BigDecimal.ONE) == 0 ? " point)" : " points)";
        String text = CheckNames.plain(item.text()) + " (" + Count.points(item.points()) + unit;
        // Points that were typed without selecting any criterion say nothing about the criteria.
        if (mark.rubric().isEmpty() && mark.points().signum() > 0) {
            return new ListItem(RowWords.labeled("Criterion", text));
        }
        boolean met = mark.rubric().contains(item.id());
        return new ListItem(
                (met ? CheckState.PASSED : CheckState.FAILED).glyph(), RowWords.labeled(met ? "Met" : "Not met", text));
    }
}
