package io.faultline.planning.design;

import io.faultline.spaces.Resiliency;
import java.util.Optional;

/// One shared volume of a design.
///
/// @param usedBytes     today's virtual disks
/// @param requiredBytes the same after growth
/// @param resiliency    empty outside a pool
/// @param existingBytes its size in the inventory; 0 for a new volume, or if the size of any volume is not known
/// @param simulatedBytes at least its size, so that thin disks and logs do not fill it in a simulation
public record DesignVolume(
        String name,
        long sizeBytes,
        long usedBytes,
        long requiredBytes,
        Optional<Resiliency> resiliency,
        long existingBytes,
        long simulatedBytes) {

    /// Returns whether it is a volume of the inventory with a known size.
    public boolean existing() {
        return existingBytes > 0;
    }
}
