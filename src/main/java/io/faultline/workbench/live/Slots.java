package io.faultline.workbench.live;

import io.faultline.workbench.model.AttemptId;

/// When a view may go out that is only watched: three a second while something moves, else one. What the learner does
/// is shown at once; where that made four in a second, what is watched waits. Each attempt has its own phase, so that
/// a thousand do not all push at once: a burst to 1,000 pages has a p95 of 459 ms.
public final class Slots {
    public static final long SECOND = 1_000_000_000L;
    /// What a turn comes later, so that what is due has come.
    static final long A_LITTLE = 2_000_000L;
    private static final long MOVING = 300_000_000L;
    private static final long IDLE = 5 * SECOND;
    private static final int MOST = 4;

    private final long phase;
    private final long[] sent = new long[MOST];
    private int next;

    Slots(AttemptId id) {
        phase = Math.floorMod(id.value() * 618_033_989L, SECOND);
        java.util.Arrays.fill(sent, Long.MIN_VALUE / 2);
    }

    /// The next moment at which a view may go out, were one wanted.
    ///
    /// @param lively something moves
    long nextAfter(boolean lively) {
        long last = sent[(next + MOST - 1) % MOST];
        return Math.max(sent[next] + SECOND, lively ? last + MOVING : inPhase(last + SECOND / 2));
    }

    /// The next moment for a view in which only time has passed. The browser runs its clocks meanwhile.
    ///
    /// @param rarely doubles the interval, which is still less than a browser's clock runs alone
    long nextWhileIdle(boolean rarely) {
        return inPhase(sent[(next + MOST - 1) % MOST] + (rarely ? 2 * IDLE : IDLE) - SECOND / 2);
    }

    void sent(long wallNanos) {
        sent[next] = wallNanos;
        next = (next + 1) % MOST;
    }

    private long inPhase(long from) {
        return from + Math.floorMod(phase - from, SECOND);
    }
}
