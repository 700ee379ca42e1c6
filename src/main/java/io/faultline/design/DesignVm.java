package io.faultline.design;

/// One VM of a design.
///
/// @param group  index into [InfrastructureDesign#groups()]
/// @param host   index into [InfrastructureDesign#hosts()]
/// @param volume index into [StorageLayout#volumeBytes()]; not used on local disks
public record DesignVm(
        String name, int group, int host, int volume, long memoryBytes, long diskBytes, long writeBytesPerSecond) {}
