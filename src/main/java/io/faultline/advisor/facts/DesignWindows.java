package io.faultline.advisor.facts;

import io.faultline.advisor.Told;
import io.faultline.advisor.figure.Figure;

/// The operating system of the hosts. Without a stated version, the newest is assumed. It counts as stated for ESXi
/// hosts, which a design rebuilds with it.
///
/// Present always.
public record DesignWindows(
        @Figure("Windows Server version") String version,
        @Figure("Version specified") boolean stated,

        @Figure(value = "Version at the second site", optional = true)
        String secondSiteVersion,

        @Figure("Releases that the second site is ahead") int releasesAhead,
        @Figure("Datacenter edition") Told datacenter,
        @Figure("Domain-joined") Told domain,
        @Figure(value = "Largest VM", optional = true) long largestVmBytes,
        @Figure(value = "Largest host", optional = true) long largestHostBytes)
        implements DesignFact {
    /// Returns whether the version is older than one such as `2012R2`; false if either is empty.
    public boolean olderThan(String other) {
        return !version.isEmpty() && version.compareTo(other) < 0;
    }
}
