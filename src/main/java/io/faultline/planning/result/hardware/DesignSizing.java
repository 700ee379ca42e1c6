package io.faultline.planning.result.hardware;

import io.faultline.advisor.PoolSize;
import io.faultline.advisor.Told;
import io.faultline.quorum.QuorumPlan;
import io.faultline.units.Units;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The main figures of a design. Each is empty unless the values that it rests on are stated.
///
/// @param drives the capacity of the stated drives, even if the design does not use them
/// @param memorySum the memory of all VMs, with growth and headroom
/// @param storage a chain for each site, the primary site first
public record DesignSizing(
        Optional<Memory> memory,
        Optional<PoolSize> pool,
        Optional<PoolBreakdown> drives,
        Optional<Link> link,
        Optional<QuorumPlan> votes,
        Optional<CapacitySum> memorySum,
        List<StorageChain> storage) {

    /// Returns the sums for the memory and for the storage of the primary site, as far as they are known.
    public List<CapacitySum> sums() {
        return Stream.concat(
                        memorySum.stream(),
                        storage.stream().filter(StorageChain::primarySite).map(StorageChain::sum))
                .toList();
    }

    /// Returns the memory sum, and what the hosts offer for it.
    public Optional<String> memoryText() {
        String offered = memory.map(hosts -> " After a failure, the remaining hosts offer "
                        + Units.count(Math.round((double) hosts.usableBytes / 0x1p30)) + " GB to VMs.")
                .orElse("");
        return memorySum.map(sum -> sum.text() + "." + offered);
    }

    /// Returns the rows of the drive capacity, without those that a storage chain shows.
    public Map<String, String> driveRows() {
        boolean inChain = storage.stream().anyMatch(chain -> chain.has(StorageChain.Kind.RESERVE));
        return drives.map(pool -> inChain ? pool.alternatives() : pool.rows()).orElse(Map.of());
    }

    /// The memory of the production hosts while the spare ones are down.
    public record Memory(int hosts, long usableBytes, long requiredBytes, boolean fits) {}

    /// The link that carries the replication.
    ///
    /// @param statedBitsPerSecond 0 if its speed is not stated
    public record Link(long requiredBitsPerSecond, long statedBitsPerSecond, Told carries) {}
}
