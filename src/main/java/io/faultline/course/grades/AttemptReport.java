package io.faultline.course.grades;

import io.faultline.course.assignments.Assignment;
import io.faultline.course.audit.AuditEntry;
import java.util.List;
import java.util.Optional;

/// The grade of one attempt, as far as the caller may see it.
///
/// @param alone the gradebook row that this attempt would give by itself; empty before submission or while withheld
/// @param overall the learner's gradebook row; empty for a learner before release
/// @param history the changes to the grade, oldest first
public record AttemptReport(
        Assignment assignment, Optional<GradeRow> alone, Optional<GradeRow> overall, List<AuditEntry> history) {

    public AttemptReport {
        history = List.copyOf(history);
    }

    public Optional<GradeSheet> sheet() {
        return alone.flatMap(GradeRow::counting).map(AttemptGrade::sheet);
    }
}
