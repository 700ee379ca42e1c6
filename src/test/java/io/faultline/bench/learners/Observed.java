package io.faultline.bench.learners;

import java.util.Arrays;
import java.util.stream.DoubleStream;

/// A stretch of a lesson.
///
/// @param answers      milliseconds from a typed line to its answer on the page, sorted
/// @param unanswered   lines without an answer after half a minute
/// @param disconnected pages whose socket was closed
/// @param serverCores  processor time of the server a second
/// @param ownCores     that of whoever plays the learners
public record Observed(double[] answers, int unanswered, int disconnected, double serverCores, double ownCores) {

    /// Returns this stretch and another of the same length as one.
    public Observed and(Observed other) {
        return new Observed(
                DoubleStream.concat(Arrays.stream(answers), Arrays.stream(other.answers))
                        .sorted()
                        .toArray(),
                unanswered + other.unanswered,
                Math.max(disconnected, other.disconnected),
                (serverCores + other.serverCores) / 2,
                (ownCores + other.ownCores) / 2);
    }

    /// @param share such as 0.95
    public double answerWithin(double share) {
        return answers.length == 0 ? Double.NaN : answers[(int) Math.ceil(share * answers.length) - 1];
    }
}
