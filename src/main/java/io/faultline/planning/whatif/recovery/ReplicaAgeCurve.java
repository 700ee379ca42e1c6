package io.faultline.planning.whatif.recovery;

import io.faultline.advisor.writes.ReplicaLogs;
import io.faultline.advisor.writes.WriteSeries;
import io.faultline.planning.design.replication.ReplicationEstimate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// The age of a replica over time, which is what a site failure at that moment would lose.
///
/// It follows the logs whose worst case [ReplicationEstimate#rpo()] bounds, so it never exceeds that RPO.
///
/// @param points       the corners of the line, in the order of time
/// @param peakDuration the peak begins at second 0; zero if there is none
/// @param peakDelay    how long after the start of a cycle the peak begins: the least favorable moment that was tried
/// @param measured     the length of the measured period, which begins at second 0; zero for calculated writes
public record ReplicaAgeCurve(List<Point> points, Duration peakDuration, Duration peakDelay, Duration measured) {

    private static final int DELAYS = 30;
    private static final int STEADY_CYCLES = 3;
    private static final int MOST_TEETH = 200;
    private static final double GROWTH_SECONDS = 8 * 3_600;

    /// The age of the replica at one moment, both in seconds.
    public record Point(double second, double ageSeconds) {}

    /// A log that has arrived, with the age of the replica just before and after, in seconds.
    private record Tooth(double arrival, double ageBefore, double ageAfter) {}

    public ReplicaAgeCurve {
        points = List.copyOf(points);
    }

    /// Returns the age from shortly before the peak until the backlog has cleared. Without a peak it covers a few
    /// cycles, and if replication never catches up, at least its first eight hours.
    public static ReplicaAgeCurve of(ReplicationEstimate estimate) {
        boolean peaks = estimate.peakBytesPerSecond() > estimate.averageBytesPerSecond();
        Duration peak = peaks ? estimate.peakDuration() : Duration.ZERO;
        Logs worst = IntStream.range(0, peak.isZero() || !estimate.catchesUp() ? 1 : DELAYS)
                .mapToObj(step -> new Logs(estimate, peak, estimate.frequency().toSeconds() * step / DELAYS))
                .max(Comparator.comparingDouble(Logs::oldest))
                .orElseThrow();
        return new ReplicaAgeCurve(
                line(new Point(worst.start, 0), worst.teeth), peak, Duration.ofSeconds(worst.delay), Duration.ZERO);
    }

    /// Returns the age over the measured period, on a link that is faster than the average writes. Of the two periods
    /// that [WriteSeries#replay] sends, it shows the one with the oldest replica.
    static ReplicaAgeCurve of(WriteSeries samples, double linkBytesPerSecond, Duration frequency) {
        double length = (double) samples.length().toSeconds();
        List<Tooth> teeth = new ArrayList<>();
        double start = samples.replay(linkBytesPerSecond, frequency).startSeconds();
        samples.send(linkBytesPerSecond, frequency, start, (opened, closed, arrival, _) -> {
            teeth.add(new Tooth(arrival, arrival - opened, arrival - closed));
            return opened < 2 * length;
        });
        double offset = highest(teeth).arrival() < length ? 0 : length;
        List<Tooth> shown = teeth.stream()
                .filter(tooth -> tooth.arrival() < length == (offset == 0))
                .map(tooth -> new Tooth(tooth.arrival() - offset, tooth.ageBefore(), tooth.ageAfter()))
                .toList();
        var first = new Point(
                0, Math.max(0, shown.getFirst().ageBefore() - shown.getFirst().arrival()));
        return new ReplicaAgeCurve(line(first, shown), Duration.ZERO, Duration.ZERO, samples.length());
    }

    /// Of more teeth than a chart can show, only the highest of each run is kept.
    private static List<Point> line(Point first, List<Tooth> teeth) {
        List<Point> points = new ArrayList<>(List.of(first));
        int run = Math.ceilDiv(teeth.size(), MOST_TEETH);
        for (int from = 0; from < teeth.size(); from += run) {
            Tooth highest = highest(teeth.subList(from, Math.min(from + run, teeth.size())));
            points.add(new Point(highest.arrival(), highest.ageBefore()));
            points.add(new Point(highest.arrival(), highest.ageAfter()));
        }
        return points;
    }

    private static Tooth highest(List<Tooth> teeth) {
        return Collections.max(teeth, Comparator.comparingDouble(Tooth::ageBefore));
    }

    /// Returns the first moment at which the replica is oldest.
    public Point oldest() {
        return points.stream()
                .max(Comparator.comparingLong(point -> Math.round(point.ageSeconds() * 1_000)))
                .orElseThrow();
    }

    /// The logs of one course of the peak. Sizes are in seconds that the link needs to send them.
    private static final class Logs {
        private final double cycle;
        private final double averageLoad;
        private final double peakLoad;
        private final double peak;
        private final long delay;
        private final double start;
        private final List<Tooth> teeth = new ArrayList<>();
        private double end;

        Logs(ReplicationEstimate estimate, Duration peakDuration, long delay) {
            this.delay = delay;
            double link = (double) estimate.linkBitsPerSecond() / Byte.SIZE;
            cycle = (double) estimate.frequency().toSeconds();
            averageLoad = (double) estimate.averageBytesPerSecond() / link;
            peakLoad = (double) estimate.peakBytesPerSecond() / link;
            peak = (double) peakDuration.toSeconds();
            double margin = cycle * Math.max(STEADY_CYCLES, Math.ceil(peak / cycle / 4));
            start = estimate.catchesUp() && peak > 0 ? -margin - (double) delay : 0;
            // A link that barely carries the average takes days to clear the backlog, which would hide the peak.
            end = estimate.rpo()
                    .map(rpo -> peak + 2 * (double) rpo.toSeconds() + 2 * Math.max(peak, margin))
                    .orElse(Math.max(GROWTH_SECONDS, 2 * peak));
            send(estimate.catchesUp(), margin);
        }

        private void send(boolean catchesUp, double margin) {
            ReplicaLogs.send(start, cycle, this::size, (opened, closed, arrival, due) -> {
                // The last tooth is cut off where the curve ends.
                double shown = Math.min(arrival, end);
                teeth.add(new Tooth(shown, shown - opened, shown - (arrival < end ? closed : opened)));
                if (catchesUp && peak > 0 && opened >= peak && arrival <= due) {
                    end = Math.min(end, arrival + margin);
                }
                return shown < end;
            });
        }

        private double size(double from, double to) {
            double atPeak = Math.max(0, Math.min(to, peak) - Math.max(from, 0));
            return averageLoad * (to - from - atPeak) + peakLoad * atPeak;
        }

        double oldest() {
            return highest(teeth).ageBefore();
        }
    }
}
