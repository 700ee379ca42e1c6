package io.faultline.ui.course.privacy;

import io.faultline.course.audit.AuditCheck;
import io.faultline.privacy.DataCounts;
import io.faultline.units.Plural;

/// The texts that the dialogs for deleting a learner and a class share.
final class DeletionTexts {

    private DeletionTexts() {}

    /// Returns a phrase such as `3 attempts, 1 manual grade and 0 workshops`.
    static String work(DataCounts counts) {
        return Plural.of(counts.attempts(), "attempt", "attempts") + ", "
                + Plural.of(counts.manualGrades(), "manual grade", "manual grades") + " and "
                + Plural.of(counts.workshops(), "workshop", "workshops");
    }

    /// Returns a warning that ends with a space if the audit log is damaged, and otherwise nothing.
    static String auditWarning(AuditCheck check) {
        return switch (check) {
            case AuditCheck.Whole _ -> "";
            case AuditCheck.Broken(long seq, var why) ->
                "Warning: entry " + seq + " of the audit log fails verification. " + why
                        + " The deletion records this and does not repair it. To investigate it, take a backup first. ";
        };
    }
}
