package io.faultline.advisor.writes;

import java.util.function.DoubleBinaryOperator;

/// Follows the logs of periodic replication over one link. A log is closed when a cycle is due and its predecessor has
/// arrived, and it counts only once it has arrived completely. All times are in seconds.
public final class ReplicaLogs {
    /// Receives each log.
    @FunctionalInterface
    public interface Receiver {
        /// Returns whether to send another log. Until `arrival`, the replica has the state of `opened`.
        ///
        /// @param due the start of the cycle after the one in which the log was closed
        boolean accept(double opened, double closed, double arrival, double due);
    }

    private ReplicaLogs() {}

    /// Sends logs from the start of a cycle on.
    ///
    /// @param transferTime returns how long the link needs for what is written between two moments
    public static void send(double start, double cycle, DoubleBinaryOperator transferTime, Receiver receiver) {
        double opened = start;
        double closed = start + cycle;
        boolean more = true;
        while (more) {
            double arrival = closed + transferTime.applyAsDouble(opened, closed);
            double due = start + cycle * (Math.floor((closed - start) / cycle + 1e-9) + 1);
            more = receiver.accept(opened, closed, arrival, due);
            opened = closed;
            closed = Math.max(arrival, due);
        }
    }
}
