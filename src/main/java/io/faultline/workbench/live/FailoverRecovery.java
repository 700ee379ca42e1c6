package io.faultline.workbench.live;

import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.Written;
import io.faultline.workbench.store.AcknowledgedWork;
import io.faultline.workbench.store.AttemptLeases;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataIntegrityViolationException;

/// Restores acknowledged work before an attempt is reloaded. A commit does that by itself while its lease is valid;
/// this covers a failover that also lost the lease, or after which another server took it first.
final class FailoverRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(FailoverRecovery.class);

    private final Opening opening;
    private final Surroundings around;
    private Optional<String> notice = Optional.empty();

    FailoverRecovery(Opening opening, Surroundings around) {
        this.opening = opening;
        this.around = around;
    }

    /// Writes the lines that the database has lost, or prepares a notice that lists them. Throws in an outage.
    ///
    /// @return whether it has written any, for which it took the lease
    boolean restore(AcknowledgedWork work) {
        Written stored = around.lines().written(opening.id());
        List<JournalLine> missing = work.missingFrom(stored);
        if (missing.isEmpty() || !isStillStored()) {
            return false;
        }
        boolean restored = !work.conflictsWith(stored) && rewrite(work);
        if (!restored) {
            LOG.error(
                    "The database lost {} acknowledged commands or answers of attempt {}, and they cannot be written"
                            + " again. Use synchronous replication.",
                    missing.size(),
                    opening.id());
        }
        notice = Optional.of(restored ? LostWorkText.RESTORED : LostWorkText.ofLines(missing));
        return restored;
    }

    /// Returns what to tell the learner after the reload, once.
    Optional<String> takeNotice() {
        Optional<String> taken = notice;
        notice = Optional.empty();
        return taken;
    }

    /// A database that has lost an attempt can give its ID to another one.
    private boolean isStillStored() {
        return around.attempts()
                .find(opening.id())
                .filter(found -> found.closure().isEmpty()
                        && found.owner().equals(opening.owner())
                        && found.openedAt().equals(opening.openedAt()))
                .isPresent();
    }

    private boolean rewrite(AcknowledgedWork work) {
        try {
            return around.journal().inTransaction(() -> {
                var lease = around.leases().acquire(opening.id(), AttemptLeases.Claim.PREEMPT);
                lease.ifPresent(_ -> around.lines().repair().rewrite(work));
                return lease.isPresent();
            });
        } catch (DataIntegrityViolationException continuedMeanwhile) {
            return false;
        }
    }
}
