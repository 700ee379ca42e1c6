package io.faultline.workbench.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Whether the owner may work in an attempt, and for how long.
///
/// @param reason why not, for the owner; empty while it is open
/// @param endsAt when it stops accepting work; empty without a deadline, and while it is paused
/// @param pausedWith the time that is left while it is paused
public record AttemptAccess(State state, String reason, Optional<Instant> endsAt, Optional<Duration> pausedWith) {

    public static final AttemptAccess UNRESTRICTED = until(Optional.empty());
    public static final AttemptAccess TIME_UP =
            refused(State.TIME_UP, "Time is up. Your attempt is submitted automatically.");
    /// The credit for a server's downtime can shrink by a few seconds when the downtime is recorded.
    private static final Duration TOLERANCE = Duration.ofSeconds(30);

    /// In every state but `OPEN`, nothing is accepted and the simulation stands still.
    public enum State {
        OPEN,
        PAUSED,
        TIME_UP,
        /// It can still be read.
        READ_ONLY,
        /// Its owner may not even see it.
        WITHHELD
    }

    public static AttemptAccess until(Optional<Instant> endsAt) {
        return new AttemptAccess(State.OPEN, "", endsAt, Optional.empty());
    }

    public static AttemptAccess paused(String reason, Optional<Duration> remaining) {
        return new AttemptAccess(State.PAUSED, reason, Optional.empty(), remaining);
    }

    public static AttemptAccess refused(State state, String reason) {
        return new AttemptAccess(state, reason, Optional.empty(), Optional.empty());
    }

    /// Returns the access at a given time, which may be past the deadline.
    public AttemptAccess at(Instant now) {
        return endsAt.isPresent() && !now.isBefore(endsAt.get()) ? TIME_UP : this;
    }

    public Optional<Duration> remaining(Instant now) {
        return endsAt.map(end -> now.isBefore(end) ? Duration.between(now, end) : Duration.ZERO)
                .or(() -> pausedWith);
    }

    /// Returns whether the deadline is earlier than it was. Pausing and resuming do not count, and neither does a first
    /// deadline, because an attempt that is not in memory appears to have none.
    public boolean endsEarlierThan(AttemptAccess previous) {
        return state == previous.state
                && (isLower(endsAt.map(end -> end.plus(TOLERANCE)), previous.endsAt)
                        || isLower(pausedWith.map(TOLERANCE::plus), previous.pausedWith));
    }

    private static <T extends Comparable<T>> boolean isLower(Optional<T> limit, Optional<T> previous) {
        return limit.isPresent() && previous.isPresent() && limit.get().compareTo(previous.get()) < 0;
    }

    public Optional<String> refusal() {
        return state == State.OPEN ? Optional.empty() : Optional.of(reason);
    }
}
