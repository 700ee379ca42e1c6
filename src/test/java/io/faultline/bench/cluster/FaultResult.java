package io.faultline.bench.cluster;

import java.util.List;

/// What one fault did to the learners.
///
/// @param target the name of the server, or `PostgreSQL`
/// @param outageSeconds for how long the target was away
/// @param recoverySeconds for each affected learner, the time to their next acknowledged command; infinite if there
///     was none
/// @param reloads the pages that were loaded again, by any learner
/// @param drops how often HAProxy dropped a server
/// @param killed whether a graceful stop did not end by itself
public record FaultResult(
        FaultKind kind,
        String target,
        double outageSeconds,
        List<Double> recoverySeconds,
        int reloads,
        long drops,
        boolean killed) {

    /// Returns the recovery time of the slowest learner.
    public double slowestSeconds() {
        return recoverySeconds.stream().mapToDouble(Double::doubleValue).max().orElse(Double.NaN);
    }
}
