package io.faultline.workbench;

import io.faultline.workbench.model.AttemptId;
import java.util.Set;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Takes attempts out of memory for a caller who deletes their rows in a transaction of its own.
@Component
public final class AttemptEviction {

    private final OpenAttempts attempts;

    AttemptEviction(OpenAttempts attempts) {
        this.attempts = attempts;
    }

    /// Stops the attempts and closes their pages. Call this before the transaction changes any of their rows: it
    /// waits for the journal, which could otherwise be waiting for those rows. After a rollback they are replayed
    /// as usual.
    public void evict(Set<AttemptId> ids) {
        attempts.delete(ids, () -> {});
        attempts.revokeLeases(ids);
        // Until the commit, other threads still see the rows and can load an attempt again.
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                attempts.delete(ids, () -> {});
            }
        });
    }
}
