package io.faultline.workbench.load;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides from one [LoadSample] per second whether the server has room for new work. Thread-safe.
///
/// ```text
///            pages at the limit, heap 85 % full, or 20 more late than punctual seconds (5 in an exam)
///   NORMAL ───────────────────────────────────────────────────────────────────────────► OVERLOADED
///          ◄───────────────────────────────────────────────────────────────────────────
///            pages below 95 % of the limit, heap below 75 %, and up to 5 late seconds made up
/// ```
public final class ServerCapacity {
    private static final Logger LOG = LoggerFactory.getLogger(ServerCapacity.class);
    private static final long MIB = 1024 * 1024;
    /// Twice the measured size of a lab page, which leaves room for scripts, imports and the garbage collector.
    private static final long HEAP_PER_PAGE = 3 * MIB / 2;
    /// So many pages use about 85 % of a 2 GHz core. On slower cores, lag sets the limit.
    private static final int PAGES_PER_CORE = 750;
    private static final int PAGES_PER_CORE_IN_EXAM = 500;
    /// Up to this size, lag comes from a cold start or from another process, and refusing pages would not help.
    private static final int CLASS_SIZE_PER_CORE = 150;
    private static final Duration LATE = Duration.ofMillis(500);
    private static final Duration NOTICEABLE_LAG = Duration.ofMillis(100);
    /// Outlasts a concurrent garbage collection, which can delay the labs of a full server for over five seconds.
    private static final int LATE_SECONDS = 20;
    private static final int LATE_SECONDS_IN_EXAM = 5;
    private static final int RECOVERY_SECONDS = 5;
    private static final int SMALLEST_BURST_PER_CORE = 15;

    private final int cores;
    private final long heapBytes;
    private int lateSeconds;
    private int visitorsLeft;
    private volatile boolean exam;
    private volatile boolean overloaded;
    private volatile boolean nearOverload;

    public ServerCapacity(int cores, long heapBytes) {
        this.cores = cores;
        this.heapBytes = heapBytes;
        this.visitorsLeft = cores * CLASS_SIZE_PER_CORE;
    }

    public synchronized void update(LoadSample sample) {
        exam = sample.exam();
        boolean behind = sample.pages() > Math.max(2, cores) * CLASS_SIZE_PER_CORE
                && sample.lag().compareTo(NOTICEABLE_LAG) > 0;
        boolean late = behind && (exam || sample.lag().compareTo(LATE) > 0);
        int lateLimit = exam ? LATE_SECONDS_IN_EXAM : LATE_SECONDS;
        lateSeconds = Math.clamp(lateSeconds + (late ? 1L : -1L), 0, overloaded ? RECOVERY_SECONDS : lateLimit);
        nearOverload = behind || lateSeconds > 0;
        int smallestBurst = cores * SMALLEST_BURST_PER_CORE;
        int burst = Math.max(smallestBurst, cores * CLASS_SIZE_PER_CORE - 2 * sample.pages());
        int refill = burst > smallestBurst || sample.cpuShare() < 0.5 ? cores : 0;
        visitorsLeft = exam ? Math.min(visitorsLeft + refill, burst) : burst;
        int limit = pageLimit();
        if (!overloaded && (sample.pages() >= limit || sample.heapShare() >= 0.85 || lateSeconds == lateLimit)) {
            overloaded = true;
            LOG.warn(
                    "The server is busy and refuses new work: {} of {} lab pages, heap {} % full, lag {} ms",
                    sample.pages(),
                    limit,
                    Math.round(100 * sample.heapShare()),
                    sample.lag().toMillis());
        } else if (overloaded && sample.pages() < 0.95 * limit && sample.heapShare() < 0.75 && lateSeconds == 0) {
            overloaded = false;
            LOG.info("The server accepts new work again");
        }
    }

    /// Returns the number of open lab pages at which new work is refused.
    public int pageLimit() {
        return (int)
                Math.min((long) cores * (exam ? PAGES_PER_CORE_IN_EXAM : PAGES_PER_CORE), heapBytes / HEAP_PER_PAGE);
    }

    public boolean isOverloaded() {
        return overloaded;
    }

    /// Returns whether labs are falling behind, or have late seconds to make up.
    public boolean isNearOverload() {
        return nearOverload;
    }

    /// Counts a visitor with new work, or returns false if they have to wait. Building pages uses all the processor
    /// time that it gets, so a token bucket protects an exam. The more pages are open, the smaller is its burst.
    public synchronized boolean tryAdmitVisitor() {
        if (!exam) {
            return true;
        }
        if (visitorsLeft == 0) {
            return false;
        }
        visitorsLeft--;
        return true;
    }
}
