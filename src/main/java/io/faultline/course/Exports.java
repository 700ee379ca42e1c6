package io.faultline.course;

import static io.faultline.course.classes.ClassPermission.EXPORT;

import io.faultline.account.access.ForInstructors;
import io.faultline.course.access.Audit;
import io.faultline.course.access.Audit.Note;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import io.faultline.course.export.ExportShape;
import io.faultline.course.export.GradeExport;
import io.faultline.course.export.GradeFiles;
import io.faultline.course.grades.FinalExamResult;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.course.grades.LearnerOrder;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.springframework.stereotype.Service;

/// The grades of a class as a file for another gradebook.
@Service
public class Exports {

    private final Teaching teaching;
    private final GradeMatrices matrices;
    private final FinalExamResults finalExams;
    private final Audit audit;
    private final InstantSource clock;

    Exports(Teaching teaching, GradeMatrices matrices, FinalExamResults finalExams, Audit audit, InstantSource clock) {
        this.teaching = teaching;
        this.matrices = matrices;
        this.finalExams = finalExams;
        this.audit = audit;
        this.clock = clock;
    }

    /// Exports the selected assignments, released or not, with a row for each enrolled learner in surname order.
    ///
    /// @param country of whoever opens it, for a spreadsheet
    /// @param missingAsZero whether missing and overdue work has 0 points in a CSV file, or an empty cell
    /// @throws IllegalArgumentException if no assignment is selected
    @ForInstructors
    public GradeExport grades(
            ClassId id, Set<AssignmentId> selected, ExportShape shape, Locale country, boolean missingAsZero) {
        var own = teaching.own(id, EXPORT);
        if (selected.isEmpty()) {
            throw new IllegalArgumentException("Select at least one assignment.");
        }
        var columns = matrices.columns(id).stream()
                .filter(column -> selected.contains(column.assignment().id()))
                .toList();
        if (columns.size() < selected.size()) {
            throw Teaching.noSuch("assignment");
        }
        var enrolled = LearnerOrder.SURNAME.sort(matrices.load(own, columns).rows(), GradeMatrix.Row::sortName).stream()
                .filter(row -> row.learner().isIn())
                .map(row -> missingAsZero && shape != ExportShape.WORKBOOK ? row.withMissingAsZero() : row)
                .toList();
        List<FinalExamResult> finalExam = columns.stream()
                .filter(column ->
                        shape == ExportShape.WORKBOOK && column.assignment().isFinalExam())
                .flatMap(column -> finalExams.of(column.assignment().id()).stream())
                .toList();
        var export = GradeFiles.write(
                own.name(), new GradeMatrix(columns, enrolled), finalExam, shape, country, clock.instant());
        return audit.change(own.course(), () -> {
            audit.append(
                    own.course(),
                    columns.stream()
                            .map(column -> note(column.assignment(), shape))
                            .toList());
            return export;
        });
    }

    private static Note note(Assignment assignment, ExportShape shape) {
        var format = shape.words() + (assignment.isReleased() ? "" : " (unreleased grades)");
        return new Note(AuditKind.EXPORTED, AuditSubject.of(assignment.id()), "", format, "");
    }
}
