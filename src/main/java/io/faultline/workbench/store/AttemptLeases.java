package io.faultline.workbench.store;

import io.faultline.workbench.model.AttemptId;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides which server writes an attempt. Safety rests on the token alone, which every commit checks. The expiry
/// only tells other servers when the holder counts as gone.
public interface AttemptLeases {
    /// For the only server of a database, which may write everything.
    AttemptLeases SINGLE_SERVER = new SingleServerLeases();

    /// What to do if another server holds a lease that has not expired.
    enum Claim {
        /// Leave it there.
        IF_FREE,
        /// Take it. The other server loses only what it has not acknowledged.
        PREEMPT
    }

    /// Learns what other servers have done. A call may be missed, so it only saves waiting for the next read.
    interface Listener {
        /// Another server has committed to the journal of an attempt.
        void written(AttemptId attempt);

        /// Another server has acquired or revoked a lease, which ends those with lower tokens.
        void superseded(AttemptLease by);

        /// Calls may have been missed.
        void catchUp();
    }

    /// Returns a new lease; empty if it stays with another server, or if the attempt has been deleted.
    Optional<AttemptLease> acquire(AttemptId attempt, Claim claim);

    boolean isHeldElsewhere(AttemptId attempt);

    /// Returns those of the leases that are no longer valid, and locks the others until the current transaction
    /// ends.
    Set<AttemptLease> fence(Collection<AttemptLease> leases);

    /// Returns those of the leases that are no longer valid, without locking.
    Set<AttemptLease> findLost(Collection<AttemptLease> leases);

    /// Extends leases, and returns those that are no longer valid.
    ///
    /// @param ownersSince for each lease, since when the owner has had the attempt open
    Set<AttemptLease> renew(Map<AttemptLease, Optional<Instant>> ownersSince);

    void release(Collection<AttemptLease> leases);

    /// Ends the leases of any server, and keeps new ones out until the current transaction ends.
    void revoke(Collection<AttemptId> attempts);

    /// Returns since when the owners have had these attempts open on other servers.
    Map<AttemptId, Instant> ownersElsewhere(Collection<AttemptId> attempts);

    /// Tells other servers that these journals have changed. A failure is ignored.
    void announce(Collection<AttemptId> written);

    void listen(Listener listener);
}
