package io.faultline.workbench;

import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.store.AttemptLease;
import io.faultline.workbench.store.AttemptLeases;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/// Renews the leases of the attempts in memory, and tells those attempts what other servers have done.
final class LeaseKeeper implements AttemptLeases.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseKeeper.class);

    private final OpenAttempts attempts;
    private final AttemptLeases leases;

    LeaseKeeper(OpenAttempts attempts, AttemptLeases leases) {
        this.attempts = attempts;
        this.leases = leases;
    }

    /// Must be called several times per lease. It also finds the losses whose notification was missed.
    void renew() {
        Map<AttemptLease, Optional<Instant>> held = new HashMap<>();
        for (LiveAttempt attempt : attempts.all()) {
            attempt.lease()
                    .ifPresent(lease -> held.put(lease, attempt.presence().ownerSince()));
        }
        try {
            for (AttemptLease lost : leases.renew(held)) {
                attempts.inMemory(lost.attempt()).ifPresent(attempt -> attempt.leaseLost(lost));
            }
        } catch (DataAccessException outage) {
            LOG.debug("The leases are renewed when the database is available", outage);
        }
    }

    /// Hands all attempts over, after their last commit.
    void releaseAll() {
        try {
            leases.release(attempts.all().stream()
                    .flatMap(attempt -> attempt.lease().stream())
                    .toList());
        } catch (DataAccessException outage) {
            LOG.warn("The leases could not be released; they will expire");
        }
    }

    @Override
    public void written(AttemptId attempt) {
        attempts.inMemory(attempt).ifPresent(LiveAttempt::journalChanged);
    }

    @Override
    public void superseded(AttemptLease by) {
        attempts.inMemory(by.attempt()).ifPresent(attempt -> {
            attempt.lease().filter(own -> own.token() < by.token()).ifPresent(attempt::leaseLost);
            attempt.journalChanged();
        });
    }

    @Override
    public void catchUp() {
        attempts.all().forEach(LiveAttempt::verifySaved);
        renew();
        attempts.all().forEach(LiveAttempt::journalChanged);
    }
}
