package io.faultline.planning.design;

/// The storage of one host outside the design's shared volumes. All sizes are 0 if it needs none.
///
/// @param host          index into [InfrastructureDesign#hosts()]
/// @param usedBytes     today's disks of its VMs, its replicas and the VMs that it takes over during maintenance
/// @param requiredBytes the same after growth, with recovery points
/// @param statedBytes   the part of the size that stated drives or owned second-site storage provide
/// @param known         false if the sizes rest on assumed disks
public record HostStorage(
        int host, long usedBytes, long requiredBytes, long statedBytes, long sizeBytes, boolean known) {}
