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
    /// @param cell as in the gradebook; empty before release or while closed
    /// @param closedBecause why an exam closes the released result
    public record Entry(
            GradeMatrix.Column column,
            Optional<GradeCell> cell,
            Optional<String> closedBecause,
            List<SubmittedAttempt> submissions) {

        public Entry {
            submissions = List.copyOf(submissions);
        }
    }

    /// A submitted attempt with its receipt.
    ///
    /// @param counts whether the shown grade comes from it
    public record SubmittedAttempt(AttemptId id, int number, Receipt receipt, boolean counts) {}
}
