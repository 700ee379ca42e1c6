package io.faultline.rehearsal.health;

import static io.faultline.lab.health.HealthFact.CLUSTER_NETWORK;
import static io.faultline.lab.health.HealthFact.CLUSTER_ONLINE;
import static io.faultline.lab.health.HealthFact.CLUSTER_SETTINGS;
import static io.faultline.lab.health.HealthFact.HEARTBEAT;
import static io.faultline.lab.health.HealthFact.HOST_NETWORK;
import static io.faultline.lab.health.HealthFact.HOST_ONLINE;
import static io.faultline.lab.health.HealthFact.NETWORK;
import static io.faultline.lab.health.HealthFact.REPLICA_SERVER;
import static io.faultline.lab.health.HealthFact.SITE_LINK;
import static io.faultline.lab.health.HealthFact.VOLUME;
import static io.faultline.lab.health.HealthFact.WITNESS;

import io.faultline.connectivity.MigrationNetworks;
import io.faultline.connectivity.WitnessAccess;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.fabric.cluster.CoreResource;
import io.faultline.fabric.cluster.Quorum;
import io.faultline.fabric.cluster.ResourceId;
import io.faultline.fabric.cluster.ResourceState;
import io.faultline.fabric.cluster.Route;
import io.faultline.fabric.network.Line;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.network.SiteLine;
import io.faultline.fabric.state.FabricState;
import io.faultline.lab.health.HealthFact;
import java.util.List;

/// Reads the state and settings of the clusters, and of the networks between their nodes.
final class ClusterHealth {
    private ClusterHealth() {}

    static void read(FabricState state, List<HealthReading> target) {
        for (Cluster cluster : state.clusters()) {
            if (!cluster.nodes().isEmpty()) {
                read(
                        state,
                        cluster,
                        new ObjectReadings(
                                target, cluster.id().index(), cluster.id().name()));
            }
        }
        for (Network network : state.networks()) {
            var readings = new ObjectReadings(
                    target, network.id().index(), network.id().name());
            readings.condition(NETWORK, network.up(), "%s {is|are} down.");
            readQuality(NETWORK, network.line(), readings);
        }
        for (SiteLine link : state.places().lines()) {
            var readings = new ObjectReadings(
                    target, link.index(), link.one().name() + "-" + link.other().name());
            readings.condition(SITE_LINK, link.up(), "The WAN link %s is down.");
            readings.amount(SITE_LINK, (long) link.most(), "The WAN link %s has less bandwidth than at the start.");
            readQuality(SITE_LINK, link.line(), readings);
        }
    }

    private static void readQuality(HealthFact fact, Line line, ObjectReadings readings) {
        readings.amount(fact, -line.lossPercent(), "Packet loss on %s is higher than at the start.");
        readings.amount(fact, -line.latencyMillis(), "Latency on %s is higher than at the start.");
    }

    private static void read(FabricState state, Cluster cluster, ObjectReadings readings) {
        readings.presence(CLUSTER_ONLINE, "The cluster %s was destroyed.");
        readings.causedBy(HOST_ONLINE, HOST_NETWORK, CLUSTER_NETWORK, NETWORK, SITE_LINK)
                .condition(CLUSTER_ONLINE, cluster.up(), "The cluster %s is not running.");
        Quorum quorum = cluster.quorum();
        readings.condition(CLUSTER_SETTINGS, !quorum.forced(), "%s {is|are} running with forced quorum.");
        readings.condition(CLUSTER_SETTINGS, !quorum.diskOnly(), "The quorum of %s depends on one disk.");
        readings.condition(
                CLUSTER_SETTINGS, isOn(cluster, ClusterProperty.DYNAMIC_QUORUM), "Dynamic quorum is turned off on %s.");
        readings.condition(
                CLUSTER_SETTINGS,
                isOn(cluster, ClusterProperty.DRAIN_ON_SHUTDOWN),
                "%s {does|do} not drain a node that shuts down.");
        readings.condition(
                CLUSTER_SETTINGS,
                cluster.rules().offline().stream().allMatch(CoreResource.WITNESS::equals),
                "The cluster name of %s is offline.");
        readings.condition(
                CLUSTER_SETTINGS,
                cluster.rules().resources().entries().stream()
                        .noneMatch(entry -> entry.id().origin() == ResourceId.Origin.SERVICE
                                && entry.status() != ResourceState.ONLINE),
                "A resource of the core group of %s is offline.");
        readings.condition(
                CLUSTER_SETTINGS,
                state.directory().access().account(cluster.id().name()).canAuthenticate(),
                "The computer account of %s cannot authenticate.");
        readings.option(
                REPLICA_SERVER,
                state.replicas().ground().broker(cluster.id()).isPresent(),
                "%s {has|have} no Hyper-V Replica Broker.");

        // Windows Server's defaults range from 5 to 20 seconds.
        long detection = cluster.settings().detection(Route.SAME_SUBNET).toSeconds();
        // A lab about heartbeats exempts that fact, but not a tolerance that every network pause exceeds.
        readings.condition(
                CLUSTER_SETTINGS,
                detection >= 2,
                "%s {removes|remove} a node after less than 2 seconds without heartbeats.");
        readings.causedBy(CLUSTER_SETTINGS)
                .condition(
                        HEARTBEAT,
                        detection >= 5,
                        "%s {removes|remove} a node after less than 5 seconds without heartbeats.");
        readings.condition(HEARTBEAT, detection <= 60, "%s {needs|need} more than a minute to detect a failed node.");

        Witness witness = quorum.witness();
        readings.option(WITNESS, witness != null, "%s {has|have} no witness.");
        if (witness != null) {
            ObjectReadings access = cluster.rules().offline().contains(CoreResource.WITNESS)
                    ? readings
                    : readings.causedBy(CLUSTER_ONLINE, CLUSTER_SETTINGS, CLUSTER_NETWORK, VOLUME);
            access.condition(
                    WITNESS,
                    WitnessAccess.isOnline(state, cluster)
                            && witness.unreachedBy().isEmpty(),
                    "The witness of %s is offline or cannot be reached.");
        }
        readings.condition(
                CLUSTER_NETWORK,
                cluster.nodes().stream()
                                .filter(state::isNode)
                                .map(node -> state.node(node).side())
                                .distinct()
                                .count()
                        < 2,
                "A network partition divides %s.");
        long available =
                state.networks().stream().filter(Network::initialClusterUse).count();
        readings.condition(
                CLUSTER_NETWORK,
                state.networks(cluster.id()).stream()
                                .filter(Network::usedByCluster)
                                .count()
                        >= Math.min(2, available),
                "%s {has|have} no redundant network for heartbeats.");
        readings.condition(
                CLUSTER_NETWORK,
                !MigrationNetworks.ofCluster(state, cluster).isEmpty(),
                "%s {has|have} no network for live migration.");
    }

    private static boolean isOn(Cluster cluster, ClusterProperty property) {
        return !property.existsOn(cluster.version()) || cluster.settings().get(property) != 0;
    }
}
