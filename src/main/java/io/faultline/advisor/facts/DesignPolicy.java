package io.faultline.advisor.facts;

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
        List<String> resiliencyTypes)
        implements DesignFact {}
