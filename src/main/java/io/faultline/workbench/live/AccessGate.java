package io.faultline.workbench.live;

import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.Wall;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/// The last known [AttemptAccess] of an attempt in memory. A command costs one volatile read, and one look at the
/// wall clock if there is a deadline, so the deadline holds exactly however late the next refresh is. Thread-safe.
public final class AccessGate {

    private final Wall wall;
    private final AtomicInteger draftWrites = new AtomicInteger();
    private volatile AttemptAccess access = AttemptAccess.UNRESTRICTED;

    AccessGate(Wall wall) {
        this.wall = wall;
    }

    public AttemptAccess current() {
        AttemptAccess known = access;
        return known.endsAt().isEmpty() ? known : known.at(wall.instant());
    }

    /// Replaces the access, and returns whether it has changed.
    public synchronized boolean set(AttemptAccess next) {
        boolean changed = !next.equals(access);
        access = next;
        return changed;
    }

    /// Stores a draft if the gate is open. Automatic submission waits for it, even if the deadline passes meanwhile.
    public void admitDraft(Runnable store) {
        draftWrites.incrementAndGet();
        try {
            if (refusal().isEmpty()) {
                store.run();
            }
        } finally {
            draftWrites.decrementAndGet();
        }
    }

    boolean isStoringDraft() {
        return draftWrites.get() > 0;
    }

    Optional<String> refusal() {
        return current().refusal();
    }
}
