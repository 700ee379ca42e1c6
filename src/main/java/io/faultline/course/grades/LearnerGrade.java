package io.faultline.course.grades;

import io.faultline.account.person.PersonId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A learner's grade in one assignment, with the status that every page and export shows for it.
///
/// @param row without attempts for a final exam
/// @param submittedAt when the work that counts was submitted
/// @param parts those of the sitting that counts in a final exam, and otherwise none
@NullMarked
public record LearnerGrade(GradeRow row, GradeCell cell, Optional<Instant> submittedAt, List<LearnerGrade> parts) {

    public LearnerGrade(GradeRow row, GradeCell cell) {
        this(row, cell, Optional.empty(), List.of());
    }

    /// Returns the grades that attempts belong to: those of the parts of a final exam, or else this one.
    public List<LearnerGrade> withAttempts() {
        return parts.isEmpty() ? List.of(this) : parts;
    }

    public PersonId learner() {
        return row.learner().person().id();
    }

    public GradeCell.Status status() {
        return cell.status();
    }
}
