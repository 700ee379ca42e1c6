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

    public Optional<String> refusal() {
        return state == State.OPEN ? Optional.empty() : Optional.of(reason);
    }
}
