package io.faultline.privacy;

import io.faultline.course.audit.AuditRedaction;

/// The result of a request to delete a learner or a class.
public sealed interface DeletionResult {

    /// The data is hidden, and is erased when the undoable action with this ID expires.
    record Scheduled(long actionId) implements DeletionResult {}

    /// The data is gone.
    record Erased(AuditRedaction redaction) implements DeletionResult {}

    /// Nothing was changed; the reason is written for the owner.
    record Refused(String reason) implements DeletionResult {}
}
