package io.faultline.workbench.store;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Notices a commit of the journal that neither succeeds nor fails, whatever holds it up. Thread-safe.
public final class CommitWatchdog {
    private static final Logger LOG = LoggerFactory.getLogger(CommitWatchdog.class);
    private static final Duration SLOW = Duration.ofSeconds(3);

    /// Longer than a frozen server can hold its locks with the default lease.
    private static final Duration OUTAGE = Duration.ofSeconds(10);

    private boolean committing;
    private OptionalLong firstSeenNanos = OptionalLong.empty();
    private volatile long waitedNanos;

    synchronized void commitStarted() {
        committing = true;
    }

    synchronized void commitEnded() {
        if (isOutage()) {
            LOG.info("The commit that hung has ended after {} s", TimeUnit.NANOSECONDS.toSeconds(waitedNanos));
        }
        committing = false;
        firstSeenNanos = OptionalLong.empty();
        waitedNanos = 0;
    }

    /// Measures the current commit. Call it several times a second, from a thread that does not commit.
    public synchronized void check(long wallNanos) {
        if (!committing) {
            return;
        }
        boolean reported = isOutage();
        long since = firstSeenNanos.orElse(wallNanos);
        firstSeenNanos = OptionalLong.of(since);
        waitedNanos = wallNanos - since;
        if (isOutage() && !reported) {
            LOG.error(
                    "Changes cannot be saved: a commit has not finished for {} s. Check the disk and the locks of"
                            + " the database.",
                    OUTAGE.toSeconds());
        }
    }

    /// Returns whether pages must stop saying that work is saved.
    boolean isSlow() {
        return waitedNanos >= SLOW.toNanos();
    }

    /// Returns whether the server counts as unable to write, for readiness and the exam clock.
    public boolean isOutage() {
        return waitedNanos >= OUTAGE.toNanos();
    }
}
