package io.faultline.advisor.facts;

import io.faultline.advisor.figure.Figure;

/// The support status of the Windows Server version at one site.
///
/// Present for each site that the design uses.
public record WindowsSupport(
        @Figure("At the second site") boolean secondSite,

        @Figure(value = "Windows Server version", optional = true)
        String version,

        @Figure(value = "Assessment date", optional = true) String assessmentDate,

        @Figure(value = "End of extended support", optional = true)
        String endOfSupport,

        @Figure("Days of support left") long daysLeft)
        implements DesignFact {
    /// Returns whether the version is older than one such as `2012R2`; false if either is empty.
    public boolean olderThan(String other) {
        return !version.isEmpty() && version.compareTo(other) < 0;
    }
}
