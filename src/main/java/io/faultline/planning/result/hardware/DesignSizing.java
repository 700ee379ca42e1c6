package io.faultline.planning.result.hardware;

import io.faultline.advisor.PoolSize;
import io.faultline.advisor.Told;
import io.faultline.quorum.QuorumPlan;
import java.util.Optional;

/// The main figures of a design. Each is empty unless the values that it rests on are stated.
///
/// @param drives the capacity of the stated drives, even if the design does not use them
public record DesignSizing(
        Optional<Memory> memory,
        Optional<PoolSize> pool,
        Optional<PoolBreakdown> drives,
        Optional<Link> link,
        Optional<QuorumPlan> votes) {

    /// The memory of the production hosts while the spare ones are down.
    public record Memory(int hosts, long usableBytes, long requiredBytes, boolean fits) {}

    /// The link that carries the replication.
    ///
    /// @param statedBitsPerSecond 0 if its speed is not stated
    public record Link(long requiredBitsPerSecond, long statedBitsPerSecond, Told carries) {}
}
