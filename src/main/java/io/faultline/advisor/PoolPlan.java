package io.faultline.advisor;

import io.faultline.spaces.MediaType;
import io.faultline.spaces.Resiliency;

/// The pool that the hosts would make of their local drives, as far as it was told. Drives are counted in one host.
///
/// @param capacityDrives    without those for the cache
/// @param capacityDriveSize bytes of one
/// @param cacheDrives       0 where the pool is to have no cache
/// @param cacheDriveSize    bytes of one
/// @param resiliency        of its volumes; untold, it is that which `New-Volume` would choose
/// @param usableCapacity    bytes that all its volumes together are to hold
public record PoolPlan(
        Answer<Integer> capacityDrives,
        Answer<Long> capacityDriveSize,
        Answer<MediaType> capacityMedia,
        Answer<Integer> cacheDrives,
        Answer<Long> cacheDriveSize,
        Answer<Resiliency> resiliency,
        Answer<Long> usableCapacity) {}
