package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Told;
/// How the hosts of a design are arranged.
///
/// @param secondaryHosts 0 when the design uses no second site
/// @param stretched      whether the hosts of both sites are nodes of one cluster
/// @param campus         whether that cluster has one pool across both sites

public record Topology(
        int primaryHosts,
        int secondaryHosts,
        boolean clustered,
        boolean stretched,
        boolean campus,
        StorageLayout.Kind storage) {

    /// Returns the number of cluster nodes; 0 without a cluster.
    public int nodes() {
        return clustered ? primaryHosts + (stretched ? secondaryHosts : 0) : 0;
    }

    /// Returns how many hosts remain for the VMs after the loss of a host, or of a site of a stretch cluster.
    int survivingHosts() {
        return stretched ? Math.min(primaryHosts, secondaryHosts) : Math.max(1, primaryHosts - 1);
    }

    /// Returns the servers in one pool. A stretch cluster has a pool at each site, and the smaller one limits it.
    public int poolServers() {
        if (!stretched) {
            return primaryHosts;
        }
        return campus ? nodes() : Math.min(primaryHosts, secondaryHosts);
    }

    /// Returns whether the nodes at the second site count as having the memory of those at the primary site. Those of
    /// an existing stretch cluster do, unless they are listed or have another number of cores.
    public boolean hasMatchingNodes(Holdings given, ActualEnvironment actual) {
        boolean otherCores = given.has(HOST_CORES)
                && given.has(SECOND_SITE_HOST_CORES)
                && !given.get(HOST_CORES).equals(given.get(SECOND_SITE_HOST_CORES));
        return stretched && given.stretched() == Told.YES && !actual.hasHostsAt(false) && !otherCores;
    }
}
