package io.faultline.planning.assessment.check;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.Affects;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.Topology;
import io.faultline.planning.design.VmGroup;

/// One need of one group of VMs, and the technology that a design uses for it.
public record Requirement(VmGroup group, Demand demand, Technology technology) {

    public Need need() {
        return demand.need();
    }

    public Architecture.WorkloadNeed key() {
        return new Architecture.WorkloadNeed(group.index(), need());
    }

    public boolean uses(Technology other) {
        return technology == other;
    }

    /// Returns whether one cluster must span both sites.
    public boolean spansSites() {
        return uses(Technology.STRETCHED_CLUSTER)
                || uses(Technology.CAMPUS_CLUSTER)
                || (uses(Technology.LIVE_MIGRATION) && need() == Need.PLANNED_SITE_MOVE);
    }

    public boolean needsCluster() {
        return uses(Technology.FAILOVER_CLUSTERING) || uses(Technology.STORAGE_SPACES_DIRECT) || spansSites();
    }

    public boolean usesCluster(Topology topology) {
        return needsCluster() || (uses(Technology.LIVE_MIGRATION) && topology.clustered());
    }

    public boolean replicatesTo(ReplicaTarget target) {
        return replicatesVms() && group.replicaTarget() == target;
    }

    public boolean replicatesVms() {
        return uses(Technology.HYPER_V_REPLICA) || uses(Technology.AZURE_SITE_RECOVERY);
    }

    public boolean usesSecondSite() {
        return spansSites()
                || uses(Technology.STORAGE_REPLICA)
                || (uses(Technology.HYPER_V_REPLICA) && replicatesTo(ReplicaTarget.SECONDARY_SITE))
                || (uses(Technology.APPLICATION_AVAILABILITY)
                        && (need() == Need.SITE_DISASTER || need() == Need.PLANNED_SITE_MOVE));
    }

    /// Returns whether the VMs of one host must fit on the other hosts.
    public boolean needsSpareHost() {
        return uses(Technology.FAILOVER_CLUSTERING)
                || need() == Need.PLANNED_HOST_MAINTENANCE
                || (uses(Technology.HYPER_V_REPLICA) && replicatesTo(ReplicaTarget.LOCAL_HOST));
    }

    /// Returns whether an application instance on another host of the same site takes over.
    public boolean failsOverToLocalInstance() {
        return uses(Technology.APPLICATION_AVAILABILITY) && !usesSecondSite();
    }

    /// Returns whether a check with the given scope counts for this requirement.
    public boolean isAmong(Affects affected, Topology topology) {
        boolean application = uses(Technology.APPLICATION_AVAILABILITY);
        return switch (affected) {
            case ALL -> true;
            case SECOND_HOST -> needsCluster() || needsSpareHost() || failsOverToLocalInstance();
            case FAILOVER -> needsCluster();
            case CLUSTER, POOL -> usesCluster(topology);
            case STRETCH_CLUSTER -> spansSites();
            case SECOND_SITE -> usesSecondSite();
            case CROSS_SITE_VMS ->
                (usesSecondSite() && !application) || (topology.stretched() && usesCluster(topology));
            case LIVE_MIGRATION -> uses(Technology.LIVE_MIGRATION);
        };
    }
}
