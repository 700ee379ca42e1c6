package io.faultline.advisor.facts;

import io.faultline.advisor.Told;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.figure.Figure;

/// The facts with which an architecture is chosen and sized.
public final class ArchitectureFact {
    private ArchitectureFact() {}

    /// One candidate for the recommendation. Rules see it alone, without the other facts of its design.
    ///
    /// The targets are the strictest among the workloads that use the technology.
    public record ArchitectureOption(
            @Figure("Architecture") StandardArchitecture architecture,
            @Figure("Has a cluster") boolean clustered,
            @Figure("Replicates VMs or applications") boolean replicated,
            @Figure("Policy prefers another architecture") boolean policyPrefersOther,
            @Figure("Gives up") String givesUp,
            @Figure("Purchases") String purchases,
            @Figure("No open question") boolean confirmed,
            @Figure("Needs a new storage array") boolean newArray,
            @Figure("Uses a second site") boolean usesSecondSite,
            @Figure("Second site exists") Told secondSite,
            @Figure("Uses Site Recovery") boolean usesAzure,
            @Figure("Azure is permitted") Told azure,

            @Figure("Nodes of a new stretch or campus cluster")
            int newStretchNodes,

            @Figure("Too distant for synchronous replication")
            boolean asynchronous,

            @Figure("Shortened failover decision") long shortenedDecisionSeconds,

            @Figure("VMs that rely on a new replica after a host failure")
            int replicaVms,

            @Figure("Both hosts of the pair are owned") boolean ownedPair,

            @Figure(value = "RPO for a host failure", optional = true)
            long hostRpoSeconds,

            @Figure(value = "RTO for a host failure", optional = true)
            long hostRtoSeconds,

            @Figure("Patching must not interrupt VMs") boolean livePatching,
            @Figure("RPO that needs more frequent backups") long newBackupRpoSeconds,
            @Figure("RTO that rests on an untested restore") long untestedRestoreRtoSeconds,
            @Figure("Rate that this restore needs") long untestedRestoreBytesPerSecond,
            @Figure("VMs that wait for a replacement host") int waitingVms)
            implements DesignFact {}

    /// An architecture that a design contains. A cluster on S2D with Replica contains two.
    ///
    /// Present if the policy forbids any architecture.
    public record ArchitectureUse(@Figure("Architecture") String architecture) implements DesignFact {}

    /// The headroom that new hardware gets.
    ///
    /// Present unless the policy states a headroom.
    public record DefaultHeadroom(
            @Figure("Default headroom") int defaultHeadroomPercent) implements DesignFact {}

    /// Hosts that replace the existing ones. The bill of materials has their licenses.
    ///
    /// Present if all hosts at the primary site are new.
    public record OrderedHosts(@Figure("New hosts") int orderedHosts) implements DesignFact {}

    /// The move of all VMs to replacement hosts whose processors are from another vendor.
    ///
    /// Present unless the VMs are converted from ESXi.
    public record VendorChange(
            @Figure("Present vendor") String fromVendor,
            @Figure("New vendor") String toVendor,
            @Figure(value = "VMs to move", optional = true) int movedVms)
            implements DesignFact {}

    /// The groups for which no recovery from a site failure is required.
    ///
    /// Present if other groups require it, unless the cluster spans both sites.
    public record UnprotectedGroups(@Figure("Groups") String groupNames) implements DesignFact {}

    /// The processor of hosts that the design buys, or that the scenario plans to buy.
    ///
    /// Present for each known generation among them.
    public record OrderedProcessor(
            @Figure("Processor generation") String generation,
            @Figure("No longer sold") boolean discontinued,
            @Figure("Named in the scenario") boolean named)
            implements DesignFact {}
}
