package io.faultline.advisor.writes;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// What some VMs wrote together in consecutive intervals. The measured period is taken to repeat. Thread-safe.
public final class WriteSeries {
    private static final int MOST_REPLAYS = 1_000;

    /// The worst moments of replicating the series over a link.
    ///
    /// @param ageSeconds   of the oldest replica
    /// @param unsentBytes  the most that was written and had not arrived
    /// @param startSeconds the start of the replication cycle that gave that age
    public record Replay(double ageSeconds, double unsentBytes, double startSeconds) {}

    private record Link(double bytesPerSecond, Duration frequency) {}

    private final long[] rates;
    private final double intervalSeconds;

    /// The bytes that are written before each interval, and after the last.
    private final double[] sums;

    private final long peak;
    private final int hash;
    private final Map<Link, Replay> replays = new ConcurrentHashMap<>();

    /// Creates a series.
    ///
    /// @param rates bytes per second; not empty
    public WriteSeries(long[] rates, double intervalSeconds) {
        this.rates = rates.clone();
        this.intervalSeconds = intervalSeconds;
        sums = new double[rates.length + 1];
        IntStream.range(0, rates.length).forEach(at -> sums[at + 1] = sums[at] + (double) rates[at] * intervalSeconds);
        peak = Arrays.stream(rates).max().orElseThrow();
        hash = Arrays.hashCode(rates);
    }

    /// Adds up series of one period and interval.
    public static WriteSeries sum(Collection<WriteSeries> parts) {
        WriteSeries first = parts.iterator().next();
        long[] total = new long[first.rates.length];
        parts.forEach(part -> Arrays.setAll(total, at -> total[at] + part.rates[at]));
        return new WriteSeries(total, first.intervalSeconds);
    }

    /// Returns the series in the intervals of another one, repeated or cut, and starting so many seconds into it.
    public WriteSeries alignedWith(WriteSeries other, double startSeconds) {
        long[] aligned = new long[other.rates.length];
        Arrays.setAll(aligned, at -> {
            double from = startSeconds + at * other.intervalSeconds;
            return Math.round(bytes(from, from + other.intervalSeconds) / other.intervalSeconds);
        });
        return new WriteSeries(aligned, other.intervalSeconds);
    }

    /// Returns when the highest interval begins.
    public double peakSeconds() {
        return intervalSeconds
                * IntStream.range(0, rates.length)
                        .filter(at -> rates[at] == peak)
                        .findFirst()
                        .orElseThrow();
    }

    public Duration length() {
        return Duration.ofSeconds(Math.round(seconds()));
    }

    /// Returns the bytes per second over the whole period.
    public double average() {
        return sums[rates.length] / seconds();
    }

    /// Returns the bytes per second in the highest interval.
    public long peak() {
        return peak;
    }

    /// Returns the bytes that are written between two moments.
    public double bytes(double fromSeconds, double toSeconds) {
        return bytesBefore(toSeconds) - bytesBefore(fromSeconds);
    }

    private double bytesBefore(double second) {
        double periods = Math.floor(second / seconds());
        double rest = second - periods * seconds();
        int at = Math.clamp((long) (rest / intervalSeconds), 0, rates.length - 1);
        return periods * sums[rates.length] + sums[at] + (double) rates[at] * (rest - at * intervalSeconds);
    }

    /// Returns the largest amount by which the writes get ahead of a link that is faster than their average.
    public long backlogBytes(double linkBytesPerSecond) {
        double backlog = 0;
        double largest = 0;
        for (int at = 0; at < 2 * rates.length; at++) {
            backlog = Math.max(0, backlog + ((double) rates[at % rates.length] - linkBytesPerSecond) * intervalSeconds);
            largest = Math.max(largest, backlog);
        }
        return (long) Math.ceil(largest);
    }

    /// Replicates the period twice, so that a backlog at its end carries over, over a link that is faster than the
    /// average. A search asks for the same links many times, so the results are kept.
    public Replay replay(double linkBytesPerSecond, Duration frequency) {
        if (replays.size() > MOST_REPLAYS) {
            replays.clear();
        }
        return replays.computeIfAbsent(
                new Link(linkBytesPerSecond, frequency),
                link -> new ReplaySearch(this, link.bytesPerSecond(), link.frequency()).worst());
    }

    /// Sends the series in logs, from the start of a cycle on.
    public void send(
            double linkBytesPerSecond, Duration frequency, double startSeconds, ReplicaLogs.Receiver receiver) {
        ReplicaLogs.send(
                startSeconds,
                (double) frequency.toSeconds(),
                (from, to) -> bytes(from, to) / linkBytesPerSecond,
                receiver);
    }

    double seconds() {
        return rates.length * intervalSeconds;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WriteSeries series
                && hash == series.hash
                && intervalSeconds == series.intervalSeconds
                && Arrays.equals(rates, series.rates);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
