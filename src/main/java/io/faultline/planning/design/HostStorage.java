package io.faultline.planning.design;

import io.faultline.units.Units;

/// The storage of one host outside the design's shared volumes. All sizes are 0 if it needs none.
///
/// @param host          index into [InfrastructureDesign#hosts()]
/// @param usedBytes     today's disks of its VMs, its replicas and the VMs that it takes over during maintenance
/// @param requiredBytes the same after growth, with recovery points
/// @param statedBytes   the part of the size that stated drives or owned second-site storage provide
/// @param known         false if the sizes rest on assumed disks
public record HostStorage(
        int host, long usedBytes, long requiredBytes, long statedBytes, long sizeBytes, boolean known) {

    /// Formats a requirement in whole GB or in tenths of a TB. The remainder of dividing disks among VMs is ignored.
    public static String formatRequired(long bytes) {
        double gigabytes = Math.ceil((double) bytes / 0x1p30 - 0.05);
        return Units.size(gigabytes < 1_024 ? gigabytes * 0x1p30 : Math.ceil(gigabytes * 10 / 1_024) / 10 * 0x1p40);
    }
}
