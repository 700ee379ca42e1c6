package io.faultline.workbench.live;

/// Notices that ticks come late. For some seconds every screen is then sent one view a second, which is what the
/// machine can be given back most easily.
public final class Overload {
    private static final long LATE = 100_000_000L;
    private static final long EASED = 5 * Slots.SECOND;
    private static final int MAX_ATTEMPTS_WITH_FAST_PROGRESS = 100;

    private volatile long until = Long.MIN_VALUE;
    private volatile int openAttempts;

    public void setOpenAttempts(int count) {
        openAttempts = count;
    }

    /// Returns whether the mere progress of a transfer is sent three times a second instead of once. With many
    /// open attempts, those updates are a large part of the server's work.
    boolean allowsFastProgress() {
        return openAttempts <= MAX_ATTEMPTS_WITH_FAST_PROGRESS;
    }

    /// @param due when a turn was asked for
    /// @param ran when it came
    public void waited(long due, long ran) {
        if (ran - due > LATE) {
            until = ran + EASED;
        }
    }

    public boolean isOn(long wallNanos) {
        return wallNanos < until;
    }
}
