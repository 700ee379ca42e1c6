package io.faultline.planning.design;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Workload;
import io.faultline.planning.design.workload.GroupWorkload;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The VMs of one workload, or all VMs that belong to no named workload.
///
/// @param name         empty when the scenario names no workloads
/// @param demands      what is required of this group, the scenario's own requirements included
/// @param technologies what covers each of them
public record VmGroup(
        int index,
        String name,
        Workload.Kind kind,
        boolean applicationReplicated,
        List<Demand> demands,
        Map<Need, Technology> technologies,
        ReplicaTarget replicaTarget,
        GroupWorkload workload) {

    public int vmCount() {
        return (int) workload.count().amount();
    }

    /// Returns whether the number of VMs is listed or stated, or is what a stated total leaves.
    public boolean countStated() {
        return workload.count().isExact();
    }

    public GroupFigure memory() {
        return workload.memory();
    }

    /// Returns the peak write rate.
    public GroupFigure writes() {
        return workload.peakWrites();
    }

    VmGroup withWorkload(GroupWorkload other) {
        return new VmGroup(index, name, kind, applicationReplicated, demands, technologies, replicaTarget, other);
    }

    /// Returns whether these VMs are recovered on hosts at the second site, and so need capacity and bandwidth there.
    public boolean usesSecondSite() {
        return replicaTarget == ReplicaTarget.SECONDARY_SITE || needsSecondSite(technologies);
    }

    static boolean needsSecondSite(Map<Need, Technology> technologies) {
        Technology siteFailure = technologies.getOrDefault(Need.SITE_DISASTER, Technology.BACKUP);
        return technologies.containsKey(Need.PLANNED_SITE_MOVE)
                || (siteFailure != Technology.BACKUP && siteFailure != Technology.AZURE_SITE_RECOVERY);
    }

    /// Returns whether only the application's own second instance runs at the second site, so no disk is copied there.
    public boolean hasOnlySecondInstance() {
        return replicaTarget != ReplicaTarget.SECONDARY_SITE
                && usesSecondSite()
                && Stream.of(Need.SITE_DISASTER, Need.PLANNED_SITE_MOVE)
                        .filter(technologies::containsKey)
                        .allMatch(need -> technologies.get(need) == Technology.APPLICATION_AVAILABILITY);
    }

    /// Returns how many domain controllers the groups have, as far as their number is stated.
    public static int statedDomainControllers(List<VmGroup> groups) {
        return groups.stream()
                .filter(group -> group.kind == Workload.Kind.DOMAIN_CONTROLLER)
                .mapToInt(group -> group.countStated() ? group.vmCount() : 1)
                .sum();
    }

    public boolean usesBackup() {
        return technologies.containsValue(Technology.BACKUP);
    }
}
