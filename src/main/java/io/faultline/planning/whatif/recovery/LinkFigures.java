package io.faultline.planning.whatif.recovery;

import io.faultline.planning.design.replication.ReplicationEstimate;
import io.faultline.planning.design.replication.ReplicationTraffic;
import java.time.Duration;
import java.util.Optional;

/// What the link must carry at the selected frequency. A figure is empty if a value that it needs was not entered.
///
/// @param verdict            whether it carries the writes with headroom
/// @param estimate           the writes, the peak duration in the calculation and the link, if both are known
/// @param measured           the writes, if they are replayed from samples; the estimate then has only their average
/// @param smallestLink       bits per second, without headroom
/// @param linkWithHeadroom   bits per second that a design requires: at least the former, and headroom on the average
/// @param longestPeak        within the RPO target; only for a peak that exceeds the link
/// @param initialReplication also empty if it never finishes
/// @param dailyBytes         the changes per day that the link carries, without headroom
/// @param dailyBytesWithHeadroom the same with headroom
public record LinkFigures(
        RecoveryVerdict verdict,
        Optional<ReplicationEstimate> estimate,
        Optional<ReplicationTraffic> measured,
        Optional<Long> smallestLink,
        Optional<Long> linkWithHeadroom,
        int headroomPercent,
        Optional<Duration> longestPeak,
        Optional<Duration> initialReplication,
        Optional<Long> dailyBytes,
        Optional<Long> dailyBytesWithHeadroom) {

    /// Returns the replica's age over time; empty unless the writes and the link are known.
    public Optional<ReplicaAgeCurve> ageCurve() {
        return estimate.map(load -> measured.filter(_ -> load.catchesUp())
                .flatMap(traffic -> traffic.samples()
                        .map(series -> ReplicaAgeCurve.of(
                                series, traffic.equivalentLink(series, load.linkBitsPerSecond()), load.frequency())))
                .orElseGet(() -> ReplicaAgeCurve.of(load)));
    }

    /// Returns the peak writes in bits per second; empty unless the writes and the link are known.
    public Optional<Long> peakBitsPerSecond() {
        return estimate.map(load -> highestSample().orElse(load.peakBytesPerSecond()) * Byte.SIZE);
    }

    /// Returns the bytes per second of the highest sample; empty unless samples are replayed.
    public Optional<Long> highestSample() {
        return measured.map(ReplicationTraffic::peak);
    }

    public boolean carriesPeak() {
        return estimate.filter(load -> peakBitsPerSecond().orElseThrow() <= load.linkBitsPerSecond())
                .isPresent();
    }

    public boolean neverCatchesUp() {
        return estimate.filter(load -> !load.catchesUp()).isPresent();
    }
}
