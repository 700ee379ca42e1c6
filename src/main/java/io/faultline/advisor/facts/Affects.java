package io.faultline.advisor.facts;

/// The requirements that a check counts for. A matched fact about one link, site or requirement narrows them further.
public enum Affects {
    ALL,
    /// Those that need a second host at the primary site.
    SECOND_HOST,
    /// Those that need a failover cluster.
    FAILOVER,
    /// The same, and live migration within a cluster.
    CLUSTER,
    /// The same. If there are none, all requirements, because the VMs are still stored on the pool.
    POOL,
    /// Those that need one cluster across both sites.
    STRETCH_CLUSTER,
    /// Those that need hosts at the second site.
    SECOND_SITE,
    /// Those for which VMs of the primary site may run at the second site.
    CROSS_SITE_VMS,
    LIVE_MIGRATION
}
