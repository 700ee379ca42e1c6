package io.faultline.advisor.writes;

import io.faultline.advisor.writes.WriteSeries.Replay;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.IntStream;

/// Finds the start of the replication cycle that gives the oldest replica. It replays the whole period from a few
/// starts, and the worst backlog of these from many.
record ReplaySearch(WriteSeries series, double linkBytesPerSecond, Duration frequency) {
    private static final int MOST_WHOLE_STARTS = 10;
    private static final int SHORTEST_WHOLE_SHIFT_SECONDS = 10;
    private static final int BACKLOG_STARTS = 30;
    private static final Comparator<Run> BY_AGE =
            Comparator.comparingDouble(run -> run.replay().ageSeconds());

    /// @param from when the backlog began that ended in the oldest replica
    /// @param to   when that replica was replaced
    private record Run(Replay replay, double from, double to) {}

    Replay worst() {
        double end = 2 * series.seconds();
        int starts = Math.clamp(frequency.toSeconds() / SHORTEST_WHOLE_SHIFT_SECONDS, 1, MOST_WHOLE_STARTS);
        Run coarse = worstOf(starts, 0, end);
        double from = Math.max(0, Math.floor(coarse.from() / cycle()) - 2) * cycle();
        Run fine = worstOf(BACKLOG_STARTS, from, Math.min(end, coarse.to() + cycle()));
        Run whole = run(fine.replay().startSeconds() % cycle(), end);
        return (BY_AGE.compare(whole, coarse) > 0 ? whole : coarse).replay();
    }

    private Run worstOf(int starts, double from, double to) {
        return IntStream.range(0, starts)
                .mapToObj(start -> run(from + cycle() * start / starts, to))
                .max(BY_AGE)
                .orElseThrow();
    }

    private Run run(double start, double end) {
        var worst = new Worst(start, end);
        series.send(linkBytesPerSecond, frequency, start, worst);
        return new Run(new Replay(worst.age, worst.unsent, start), worst.from, worst.to);
    }

    private double cycle() {
        return (double) frequency.toSeconds();
    }

    /// Keeps the worst moments of the logs that are opened until some time.
    private final class Worst implements ReplicaLogs.Receiver {
        private final double end;
        private double backlogStart;
        private double age;
        private double unsent;
        private double from;
        private double to;

        Worst(double start, double end) {
            backlogStart = start;
            this.end = end;
        }

        @Override
        public boolean accept(double opened, double closed, double arrival, double due) {
            if (arrival - opened > age) {
                age = arrival - opened;
                from = backlogStart;
                to = arrival;
            }
            unsent = Math.max(unsent, series.bytes(opened, arrival));
            backlogStart = arrival <= due ? closed : backlogStart;
            return opened < end;
        }
    }
}
