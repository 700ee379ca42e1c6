package io.faultline.planning.design;

import io.faultline.spaces.Resiliency;
import java.util.Optional;

/// One shared volume of a design.
///
/// @param usedBytes     today's virtual disks
/// @param requiredBytes the same after growth
/// @param resiliency    empty outside a pool
/// @param existing      whether it is a volume of the inventory
public record DesignVolume(
        String name,
        long sizeBytes,
        long usedBytes,
        long requiredBytes,
        Optional<Resiliency> resiliency,
        boolean existing) {}
