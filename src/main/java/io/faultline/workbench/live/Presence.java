package io.faultline.workbench.live;

import io.faultline.workbench.model.Wall;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Who is in front of an attempt: its owner, somebody who watches, or nobody, and since when. Read from any thread,
/// changed by the attempt's own letters only, but for [#arrives] and [#touch].
public final class Presence {
    /// A shorter absence does not count as a new arrival, which would clear the stuck flag.
    private static final long LONGEST_RELOAD = 30 * Slots.SECOND;

    private final Wall wall;
    private final AccessGate gate;
    private volatile long unwatchedSince;
    private volatile long touchedAt;
    private volatile boolean present;
    private volatile @Nullable Instant presentSince;
    private @Nullable Instant arrivedAt;
    private volatile boolean watched;
    private volatile int pages;
    private volatile boolean exam;

    Presence(Wall wall) {
        this.wall = wall;
        this.gate = new AccessGate(wall);
        this.unwatchedSince = wall.nanos();
        this.touchedAt = unwatchedSince;
    }

    /// Returns whether the owner may work in the attempt.
    public AccessGate gate() {
        return gate;
    }

    /// Returns how many open pages show the attempt.
    public int pages() {
        return pages;
    }

    /// Returns whether this was a running, assigned exam when it was loaded. Practice in Exam mode is not.
    public boolean isExam() {
        return exam;
    }

    public void markAsExam() {
        exam = true;
    }

    public boolean isOwnerThere() {
        return present;
    }

    /// Empty while the owner is not there.
    public Optional<Instant> ownerSince() {
        return Optional.ofNullable(presentSince);
    }

    /// Counts at once, before the attempt has read the letter about it.
    void arrives(boolean owner) {
        watched = true;
        present |= owner;
    }

    /// @return whether this is worth telling: the owner is there, or has just left
    boolean lookAround(Audience audience) {
        boolean was = present;
        present = audience.hasOwner();
        watched = !audience.isEmpty();
        pages = audience.size();
        touch();
        if (was && !present) {
            unwatchedSince = touchedAt;
        }
        if (!present) {
            presentSince = null;
        } else if (presentSince == null) {
            if (arrivedAt == null || touchedAt - unwatchedSince > LONGEST_RELOAD) {
                arrivedAt = wall.instant();
            }
            presentSince = arrivedAt;
        }
        return was || present;
    }

    /// Somebody is about to use it: it may not leave memory for a while.
    public void touch() {
        touchedAt = wall.nanos();
    }

    boolean isOwnerGoneFor(long wallNanos, long length) {
        return !present && wallNanos - unwatchedSince >= length;
    }

    /// Nobody has watched or used it for so long that it may leave memory.
    public boolean isIdle(long wallNanos, long length) {
        return !watched && wallNanos - Math.max(unwatchedSince, touchedAt) >= length;
    }
}
