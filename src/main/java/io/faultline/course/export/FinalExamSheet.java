package io.faultline.course.export;

import io.faultline.course.grades.FinalExamResult;
import java.util.ArrayList;
import java.util.List;
import org.dhatim.fastexcel.Worksheet;
import org.jspecify.annotations.NullMarked;

/// Writes the details of a final exam: the reason for each outcome, the subjects and the points of the parts.
@NullMarked
final class FinalExamSheet {

    private FinalExamSheet() {}

    static void write(Worksheet sheet, List<FinalExamResult> results) {
        List<String> headings = new ArrayList<>(GradeWorkbook.LEARNER_HEADINGS);
        int totalColumn = headings.size();
        headings.addAll(List.of("Total (%)", "Result"));
        results.getFirst().subjects().forEach(subject -> headings.add(subject.name()));
        results.getFirst()
                .parts()
                .forEach(part -> headings.add(part.assignment().title()));
        for (int column = 0; column < headings.size(); column++) {
            GradeWorkbook.text(sheet, 0, column, headings.get(column));
            sheet.style(0, column).bold().wrapText(true).set();
            sheet.width(column, column == 0 || column == totalColumn + 1 ? 42 : 18);
        }
        sheet.freezePane(1, 1);

        int row = 0;
        for (FinalExamResult result : results) {
            row++;
            GradeWorkbook.writeIdentity(sheet, row, result.learner());
            sheet.value(
                    row,
                    totalColumn,
                    result.cell().points().or(result.cell()::countedPoints).orElse(null));
            sheet.style(row, totalColumn).bold().format("0.00").set();
            GradeWorkbook.text(sheet, row, totalColumn + 1, result.outcome().label());
            int column = totalColumn + 2;
            for (FinalExamResult.Subject subject : result.subjects()) {
                GradeWorkbook.text(sheet, row, column++, subject.label());
            }
            for (FinalExamResult.Part part : result.parts()) {
                if (part.cell().points().isPresent()) {
                    sheet.value(row, column++, part.cell().points().get());
                } else {
                    GradeWorkbook.text(
                            sheet, row, column++, part.cell().status().label());
                }
            }
        }
    }
}
