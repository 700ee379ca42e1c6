package io.faultline.workbench.live;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Notices that ticks come late. For some seconds every screen is then sent one view a second, which is what the
/// machine can be given back most easily.
public final class Overload {
    private static final long LATE = 100_000_000L;
    private static final long EASED = 5 * Slots.SECOND;
    private static final int FEW_ATTEMPTS = 100;

    private volatile long until = Long.MIN_VALUE;
    private volatile int openAttempts;
    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong waitedNanos = new AtomicLong();

    public void setOpenAttempts(int count) {
        openAttempts = count;
    }

    /// Returns whether so many attempts are open that views which only show time or the progress of a transfer
    /// would be a large part of the server's work.
    boolean hasManyAttempts() {
        return openAttempts > FEW_ATTEMPTS;
    }

    /// @param due when a turn was asked for
    /// @param ran when it came
    public void waited(long due, long ran) {
        turns.incrementAndGet();
        waitedNanos.addAndGet(ran - due);
        if (ran - due > LATE) {
            until = ran + EASED;
        }
    }

    public boolean isOn(long wallNanos) {
        return wallNanos < until;
    }

    /// Returns the mean wait of the turns since the last call.
    public Duration takeMeanLag() {
        return Duration.ofNanos(waitedNanos.getAndSet(0) / Math.max(1, turns.getAndSet(0)));
    }
}
