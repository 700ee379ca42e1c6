package io.faultline.planning.design.replication;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/// The data loss of periodic replication over one link, with a write peak that may exceed the link.
///
/// It assumes a dedicated link without compression or protocol overhead, that every write is sent, and that a backlog
/// clears between peaks. Times are rounded up to whole seconds.
///
/// @param dataBytes             the size of the replicated disks
/// @param averageBytesPerSecond the write rate outside the peak
/// @param peakBytesPerSecond    a value below the average, such as 0, means that there is no peak
/// @param linkBitsPerSecond     positive
public record ReplicationEstimate(
        long dataBytes,
        long averageBytesPerSecond,
        long peakBytesPerSecond,
        Duration peakDuration,
        long linkBitsPerSecond,
        Duration frequency) {

    /// No longer peak is considered. A rate that lasts longer is the average.
    public static final Duration LONGEST_PEAK = Duration.ofDays(1);

    /// Above any link, and low enough for a rate that was derived from it to be multiplied safely.
    static final long FASTEST_LINK = 1L << 50;

    private static final long MBIT = 1_000_000;

    public ReplicationEstimate {
        if (linkBitsPerSecond <= 0) {
            throw new IllegalArgumentException("The link speed must be positive: " + linkBitsPerSecond + " bit/s.");
        }
        peakBytesPerSecond = Math.max(peakBytesPerSecond, averageBytesPerSecond);
    }

    /// Returns whether the link is faster than the average writes. Otherwise the backlog grows without end.
    public boolean catchesUp() {
        return load(averageBytesPerSecond) < 1;
    }

    /// Returns what the peak writes beyond what the link sends in that time.
    public long backlogBytes() {
        return (long) Math.ceil(backlogSeconds() * linkBytesPerSecond());
    }

    /// Returns an upper bound of the data loss; empty if replication never catches up.
    ///
    /// A log counts only once it has arrived completely, and the next one grows while it is sent. So the loss
    /// is the time to send the largest log, plus the time that this log or its successor covers.
    public Optional<Duration> rpo() {
        if (!catchesUp()) {
            return Optional.empty();
        }
        double cycle = (double) frequency.toSeconds();
        double peakLoad = load(peakBytesPerSecond);
        if (peakLoad <= 1) {
            return Optional.of(roundUp(cycle * (1 + peakLoad)));
        }
        double largestLog = cycle + backlogSeconds();
        double covered = Math.max(largestLog / peakLoad, largestLog * load(averageBytesPerSecond));
        return Optional.of(roundUp(largestLog + Math.max(cycle, covered)));
    }

    /// Returns how long the first copy takes beside the average writes; empty if it never finishes.
    public Optional<Duration> initialReplication() {
        return catchesUp()
                ? Optional.of(roundUp((double) dataBytes / (linkBytesPerSecond() - (double) averageBytesPerSecond)))
                : Optional.empty();
    }

    /// Returns the slowest link that meets an RPO, in whole Mbit/s and without headroom; empty if none does.
    public OptionalLong smallestLinkBitsPerSecond(Duration target) {
        return smallestLink(speed -> with(peakDuration, speed).meets(target));
    }

    /// Returns the longest peak that meets an RPO, in whole minutes up to [#LONGEST_PEAK]; empty if none does.
    public Optional<Duration> longestPeak(Duration target) {
        return longestPeak(
                minutes -> with(Duration.ofMinutes(minutes), linkBitsPerSecond).meets(target));
    }

    public boolean meets(Duration target) {
        return rpo().filter(loss -> loss.compareTo(target) <= 0).isPresent();
    }

    static OptionalLong smallestLink(LongPredicate suffices) {
        long end = FASTEST_LINK / MBIT;
        long megabits = first(1, end, speed -> suffices.test(speed * MBIT));
        return megabits == end ? OptionalLong.empty() : OptionalLong.of(megabits * MBIT);
    }

    static Optional<Duration> longestPeak(LongPredicate toleratesMinutes) {
        long tooLong = first(0, LONGEST_PEAK.toMinutes() + 1, toleratesMinutes.negate());
        return tooLong == 0 ? Optional.empty() : Optional.of(Duration.ofMinutes(tooLong - 1));
    }

    /// Returns the first value from which on a condition holds, or `end` if no value before that does.
    static long first(long from, long end, LongPredicate condition) {
        long low = from;
        long high = end;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (condition.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /// The tolerance keeps a floating-point error from adding a second to an exact result.
    static Duration roundUp(double seconds) {
        return Duration.ofSeconds((long) Math.min(Integer.MAX_VALUE, Math.ceil(seconds - 1e-11)));
    }

    private ReplicationEstimate with(Duration duration, long speed) {
        return new ReplicationEstimate(
                dataBytes, averageBytesPerSecond, peakBytesPerSecond, duration, speed, frequency);
    }

    private double backlogSeconds() {
        return Math.max(0, load(peakBytesPerSecond) - 1) * (double) peakDuration.toSeconds();
    }

    private double load(long bytesPerSecond) {
        return (double) bytesPerSecond / linkBytesPerSecond();
    }

    private double linkBytesPerSecond() {
        return (double) linkBitsPerSecond / Byte.SIZE;
    }
}
