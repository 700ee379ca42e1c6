package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.BACKUP_INTERVAL;
import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.CLUSTER_NETWORKS;
import static io.faultline.advisor.ScenarioField.DECISION;
import static io.faultline.advisor.ScenarioField.GUEST_BOOT;
import static io.faultline.advisor.ScenarioField.RECOVERY_POINTS;
import static io.faultline.advisor.ScenarioField.REPLICATION_FREQUENCY;
import static io.faultline.advisor.ScenarioField.RESILIENCY_PERIOD;
import static io.faultline.advisor.ScenarioField.RESTORE_RATE;
import static io.faultline.advisor.ScenarioField.RESTORE_TIME;
import static io.faultline.advisor.ScenarioField.ROUND_TRIP;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static io.faultline.advisor.ScenarioField.TO_AZURE;
import static io.faultline.advisor.ScenarioField.WITNESS;
import static io.faultline.advisor.ScenarioField.WITNESS_KIND;
import static io.faultline.advisor.ScenarioField.WRITES;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.ClusterSettings;
import io.faultline.planning.design.workload.GroupWorkload;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Assumes the cluster settings, links and times that a design needs and its scenario does not state.
record AssumedSettings(Assumptions values, ProductLimits limits, Set<Technology> used) {

    private static final long USUAL_HOST_NETWORK = 10_000_000_000L;

    /// A witness that is not stated is assumed absent, so that no verdict depends on it.
    void assumeCluster(Topology topology, WindowsVersion windows) {
        if (!topology.clustered()) {
            return;
        }
        if (values.resolve(WITNESS, values.stated().has(WITNESS_KIND))) {
            values.resolve(WITNESS_KIND, Witness.Kind.FILE_SHARE);
        }
        if (windows.hasComputeResiliency()) {
            values.resolve(
                    RESILIENCY_PERIOD, ClusterSettings.defaultsOf(windows).resiliency(windows));
        }
    }

    void assumeLinks(Topology topology, List<VmGroup> groups, long writeBytesPerSecond) {
        long required = LinkSizing.requiredBitsPerSecond(
                Math.max(
                        writeBytesPerSecond,
                        InputBounds.of(values.stated(), WRITES).least()),
                limits);
        values.resolve(STORAGE_NETWORK, Math.max(USUAL_HOST_NETWORK, required));
        if (topology.clustered() || values.stated().has(CLUSTER_NETWORKS)) {
            values.resolve(CLUSTER_NETWORKS, 2);
        }
        if (topology.secondaryHosts() > 0) {
            boolean replicatesVolumes = topology.stretched()
                    || Stream.of(Technology.STORAGE_REPLICA, Technology.STRETCHED_CLUSTER, Technology.CAMPUS_CLUSTER)
                            .anyMatch(used::contains);
            long usual = replicatesVolumes ? USUAL_HOST_NETWORK : limits.get(ProductLimit.WAN_LINK);
            values.resolve(BETWEEN_SITES, Math.max(usual, required));
            boolean nearby = replicatesVolumes
                    || groups.stream()
                            .anyMatch(group -> group.technologies().get(Need.SITE_DISASTER)
                                    == Technology.APPLICATION_AVAILABILITY);
            values.resolve(ROUND_TRIP, Duration.ofMillis(nearby ? 1 : 20));
        }
        if (groups.stream().anyMatch(group -> group.replicaTarget() == ReplicaTarget.AZURE_REGION)) {
            values.resolve(
                    TO_AZURE,
                    values.stated().get(BETWEEN_SITES).orElse(Math.max(limits.get(ProductLimit.WAN_LINK), required)));
        }
    }

    void assumeTimes(List<VmGroup> groups) {
        values.resolve(GUEST_BOOT, limits.get(ProductLimit.GUEST_BOOT));
        values.resolve(DECISION, limits.get(ProductLimit.FAILOVER_DECISION));
        if (groups.stream().anyMatch(group -> group.replicaTarget() != ReplicaTarget.NONE)) {
            values.resolve(REPLICATION_FREQUENCY, limits.get(ProductLimit.REPLICA_DEFAULT_FREQUENCY));
            values.resolve(RECOVERY_POINTS, 0);
        }
        if (values.stated().told(ScenarioField.SITE_LINK_NOTIFICATION) != Told.YES
                && groups.stream()
                        .anyMatch(group -> group.kind() == Workload.Kind.DOMAIN_CONTROLLER
                                && group.technologies().get(Need.SITE_DISASTER)
                                        == Technology.APPLICATION_AVAILABILITY)) {
            values.resolve(ScenarioField.SITE_LINK_INTERVAL, limits.get(ProductLimit.SITE_LINK_DEFAULT_INTERVAL));
        }
        if (used.contains(Technology.BACKUP)) {
            values.resolve(BACKUP_INTERVAL, Duration.ofDays(1));
            if (InputBounds.of(values.stated(), RESTORE_RATE).figure() > 0
                    && GroupFigure.total(groups, VmGroup::usesBackup, GroupWorkload::disks)
                                    .figure()
                            > 0) {
                return; // The restore time is calculated.
            }
            values.resolve(
                    RESTORE_TIME,
                    limits.get(
                            values.stated().secondSite() == Told.YES
                                    ? ProductLimit.RESTORE_TO_SECOND_SITE
                                    : ProductLimit.RESTORE_TO_NEW_HARDWARE));
        }
    }
}
