package io.faultline.course.grades;

import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Receipt;
import java.util.List;
import java.util.Optional;

/// A learner's own grades in one class.
///
/// @param total over the released assignments; empty while an exam closes one of them
public record ReportCard(String className, List<Entry> entries, Optional<WeightedTotal> total) {

    public ReportCard {
        entries = List.copyOf(entries);
    }

    /// One assignment.
    ///
    /// @param status as in the gradebook; before release, without manual scores and overrides
    /// @param cell as in the gradebook; empty before release or while closed
    /// @param closedBecause why an exam closes the released result
    public record Entry(
            GradeMatrix.Column column,
            GradeCell.Status status,
            Optional<GradeCell> cell,
            Optional<String> closedBecause,
            List<SubmittedAttempt> submissions) {

        public Entry {
            submissions = List.copyOf(submissions);
        }

        /// Returns whether it is practice that was submitted, but has not passed.
        public boolean isNotDone() {
            return column.assignment().isPractice() && !submissions.isEmpty() && !status.hasPoints();
        }

        /// Returns the status as the learner sees it, who is not told how far a hidden grade is.
        public String statusLabel() {
            if (cell.isEmpty() && status.hasPoints()) {
                return "Submitted";
            }
            if (isNotDone()) {
                return GradeCell.Status.NOT_DONE.label();
            }
            return status == GradeCell.Status.TO_GRADE ? "Grading pending" : status.label();
        }
    }

    /// A submitted attempt with its receipt.
    ///
    /// @param part the name of its part of a final exam, and otherwise empty
    /// @param counts whether the shown grade comes from it
    public record SubmittedAttempt(AttemptId id, String part, int number, Receipt receipt, boolean counts) {}
}
