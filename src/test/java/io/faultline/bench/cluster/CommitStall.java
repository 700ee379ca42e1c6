package io.faultline.bench.cluster;

import io.faultline.bench.learners.ReconnectingLearner;
import io.faultline.bench.learners.TypedCommand;
import java.time.Duration;
import java.util.List;

/// What the servers did while commits hung.
///
/// @param detectionSeconds the time until no server was ready; infinite if one stayed ready
/// @param falseSignals acknowledged commands and successful readiness checks after that, while commits still hung
public record CommitStall(double detectionSeconds, long falseSignals) {
    /// Longer than one attempt of a server to reconnect.
    private static final Duration HOLD = Duration.ofSeconds(8);

    /// Watches a cluster whose commits have just begun to hang.
    static CommitStall observe(List<ServerNode> servers, List<ReconnectingLearner> learners, Duration timeout)
            throws InterruptedException {
        long start = System.nanoTime();
        while (servers.stream().anyMatch(ServerNode::isReady)) {
            if (System.nanoTime() - start > timeout.toNanos()) {
                return new CommitStall(Double.POSITIVE_INFINITY, 0);
            }
            Thread.sleep(200);
        }
        long detected = System.nanoTime();
        long acknowledged = countAcknowledged(learners);
        long ready = 0;
        while (System.nanoTime() - detected < HOLD.toNanos()) {
            Thread.sleep(500);
            ready += servers.stream().filter(ServerNode::isReady).count();
        }
        return new CommitStall((detected - start) / 1e9, ready + countAcknowledged(learners) - acknowledged);
    }

    private static long countAcknowledged(List<ReconnectingLearner> learners) {
        return learners.stream()
                .flatMap(learner -> learner.commands().stream())
                .filter(TypedCommand::acknowledged)
                .count();
    }
}
