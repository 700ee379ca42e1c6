package io.faultline.workbench.store;

import io.faultline.advisor.Claim;
import io.faultline.advisor.drools.Listener;
import io.faultline.workbench.model.AttemptId;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Grants every lease without asking the database, whose file lock already keeps other servers out.
final class SingleServerLeases implements AttemptLeases {
    @Override
    public Optional<AttemptLease> acquire(AttemptId attempt, Claim claim) {
        return Optional.of(new AttemptLease(attempt, 0));
    }

    @Override
    public boolean isHeldElsewhere(AttemptId attempt) {
        return false;
    }

    @Override
    public Set<AttemptLease> fence(Collection<AttemptLease> leases) {
        return Set.of();
    }

    @Override
    public Set<AttemptLease> findLost(Collection<AttemptLease> leases) {
        return Set.of();
    }

    @Override
    public Set<AttemptLease> renew(Map<AttemptLease, Optional<Instant>> ownersSince) {
        return Set.of();
    }

    @Override
    public void release(Collection<AttemptLease> leases) {}

    @Override
    public void revoke(Collection<AttemptId> attempts) {}

    @Override
    public Map<AttemptId, Instant> ownersElsewhere(Collection<AttemptId> attempts) {
        return Map.of();
    }

    @Override
    public void announce(Collection<AttemptId> written) {}

    @Override
    public void listen(Listener listener) {}
}
