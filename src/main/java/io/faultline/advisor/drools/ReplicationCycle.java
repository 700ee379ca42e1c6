package io.faultline.advisor.drools;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.ProductLimits;
import java.time.Duration;
import java.util.List;

/// The frequencies at which a technology can replicate, and the link that it uses.
///
/// @param frequencies         available on the Windows Server version of the scenario, shortest first
/// @param writeBytesPerSecond 0 if unknown
/// @param linkBitsPerSecond   0 if unknown
public record ReplicationCycle(
        List<Duration> frequencies, long writeBytesPerSecond, long linkBitsPerSecond, ProductLimits limits) {

    public ReplicationCycle {
        frequencies = List.copyOf(frequencies);
    }

    Duration dataLoss(Duration frequency) {
        return LinkSizing.dataLoss(frequency, writeBytesPerSecond, linkBitsPerSecond, limits);
    }

    /// Returns the longest frequency that meets the RPO, or the shortest one if none does.
    Duration frequencyFor(long rpoSeconds) {
        return frequencies.reversed().stream()
                .filter(frequency -> dataLoss(frequency).toSeconds() <= rpoSeconds)
                .findFirst()
                .orElse(frequencies.getFirst());
    }
}
