package io.faultline.advisor;

import io.faultline.fabric.WindowsVersion;
import java.time.Duration;

/// What was told of the second site, and of the copies that are to lie there.
///
/// @param roundTrip      to the second site and back
/// @param recoveryPoints to keep of each VM besides the newest, one an hour; 0 for none
/// @param otherHosts     in the second site
/// @param otherWindows   that they run
/// @param largestDisk    bytes of the largest disk that a VM has
/// @param toAzure        bits a second from the first site to Azure; untold, it is the line between the sites
/// @param copiedDisks    whether Storage Replica or the SAN copies the shared disks to the other site
public record Elsewhere(
        Answer<Duration> roundTrip,
        Answer<Integer> recoveryPoints,
        Answer<Integer> otherHosts,
        Answer<WindowsVersion> otherWindows,
        Answer<Long> largestDisk,
        Answer<Long> toAzure,
        Told copiedDisks) {}
