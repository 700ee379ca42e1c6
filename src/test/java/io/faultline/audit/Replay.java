package io.faultline.audit;

import java.util.Arrays;

/// Sends a series of write rates over a link, second by second. The series repeats.
final class Replay {
    private final double[] rates;
    private final int intervalSeconds;

    /// Takes the bytes per second in consecutive intervals.
    Replay(double[] rates, int intervalSeconds) {
        this.rates = rates.clone();
        this.intervalSeconds = intervalSeconds;
    }

    /// Returns a day of average writes with one peak, and enough time for its backlog to clear.
    static Replay ofPeak(double average, double peak, double peakSeconds) {
        double[] minutes = new double[3 * 24 * 60];
        Arrays.fill(minutes, average);
        Arrays.fill(minutes, 30, 30 + (int) (peakSeconds / 60), peak);
        return new Replay(minutes, 60);
    }

    /// Returns the greatest age of the replica in seconds, over several starts of the replication cycle.
    double worstAge(double linkBitsPerSecond, int frequency, int passes) {
        double worst = 0;
        for (int start = 0; start < frequency; start += Math.max(15, frequency / 5)) {
            worst = Math.max(
                    worst,
                    worstAge(linkBitsPerSecond / 8, frequency, start, (long) passes * rates.length * intervalSeconds));
        }
        return worst;
    }

    /// A log is closed when a cycle is due and the previous log has arrived. It counts once all of it has arrived.
    private double worstAge(double link, int frequency, int start, long end) {
        double open = 0;
        double unsent = 0;
        long replica = start;
        long closed = start;
        long due = (long) start + frequency;
        long worst = 0;
        for (long second = start; second < end; second++) {
            if (unsent <= 0 && second >= due) {
                // The part of the last second that the previous log left counts for this one.
                unsent = open + (second > due ? unsent : 0);
                open = 0;
                closed = second;
                due = second + frequency - (second - start) % frequency;
            }
            open += rates[(int) (second / intervalSeconds % rates.length)];
            worst = Math.max(worst, second - replica);
            if (replica != closed) {
                unsent -= link;
                replica = unsent <= 0 ? closed : replica;
            }
        }
        return (double) worst;
    }
}
