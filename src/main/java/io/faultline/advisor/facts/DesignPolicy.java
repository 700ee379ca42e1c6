package io.faultline.advisor.facts;

import io.faultline.advisor.Need;
import io.faultline.advisor.Told;
import io.faultline.advisor.figure.Figure;
import java.util.List;

/// The organization's policy, with defaults for what it leaves out.
///
/// Present always.
public record DesignPolicy(
        @Figure(value = "Spare hosts by policy", optional = true)
        int spareHosts,

        @Figure("Headroom by policy") int headroomPercent,
        @Figure("Permitted vCPUs per core") double maximumVcpusPerCore,
        @Figure("Cloud services allowed") boolean allowCloudServices,

        @Figure(value = "Oldest permitted version", optional = true)
        String oldestWindows,

        @Figure("Support required") boolean requireSupportedWindows,

        @Figure(value = "Permitted witness types", optional = true)
        List<String> witnessTypes,

        @Figure(value = "Permitted resiliency types", optional = true)
        List<String> resiliencyTypes,

        @Figure(value = "Forbidden architectures", sparse = true)
        List<String> forbiddenArchitectures,

        @Figure(value = "Fewest S2D nodes by policy", sparse = true)
        int minimumS2dNodes,

        @Figure(value = "Longest round trip by policy", sparse = true)
        long maximumRoundTripMicros)
        implements DesignFact {

    /// A situation that the policy requires, and how the design recovers from it at worst.
    ///
    /// Present in the compliance table, for each situation that the policy requires.
    public record PolicyRequirement(
            @Figure("Requirement") Need need,
            @Figure("A technology protects every VM") Told covered,

            @Figure(value = "First failed check", traced = false)
            String obstacle,

            @Figure(value = "First open question", traced = false)
            String question,

            @Figure("RPO specified") boolean hasRpo,
            @Figure("RPO") long rpoSeconds,
            @Figure("Expected data loss") long dataLossSeconds,
            @Figure("RTO specified") boolean hasRto,
            @Figure("RTO") long rtoSeconds,
            @Figure("Expected downtime") long downtimeSeconds)
            implements DesignFact {}
}
