package io.faultline.workbench.store;

import io.faultline.workbench.model.DurationProbe;
import java.util.concurrent.atomic.AtomicLong;

/// What is measured about saving attempts, for the metrics.
public final class JournalStatistics {
    private final DurationProbe commitDuration = new DurationProbe();
    private final DurationProbe commandLatency = new DurationProbe();
    private final AtomicLong leasesLost = new AtomicLong();

    /// Returns the probe for the time that one group takes to commit.
    public DurationProbe commitDuration() {
        return commitDuration;
    }

    /// Returns the probe for the time from the receipt of a command to its answer, which may wait for a commit.
    public DurationProbe commandLatency() {
        return commandLatency;
    }

    public void leaseLost() {
        leasesLost.incrementAndGet();
    }

    public long leasesLost() {
        return leasesLost.get();
    }
}
