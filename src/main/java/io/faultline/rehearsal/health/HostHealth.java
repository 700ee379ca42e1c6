package io.faultline.rehearsal.health;

import static io.faultline.lab.health.HealthFact.CLUSTER_NETWORK;
import static io.faultline.lab.health.HealthFact.CLUSTER_ONLINE;
import static io.faultline.lab.health.HealthFact.HOST_FEATURES;
import static io.faultline.lab.health.HealthFact.HOST_FIREWALL;
import static io.faultline.lab.health.HealthFact.HOST_MIGRATION;
import static io.faultline.lab.health.HealthFact.HOST_NETWORK;
import static io.faultline.lab.health.HealthFact.HOST_ONLINE;
import static io.faultline.lab.health.HealthFact.HOST_STORAGE;
import static io.faultline.lab.health.HealthFact.NETWORK;
import static io.faultline.lab.health.HealthFact.NODE_ACTIVE;
import static io.faultline.lab.health.HealthFact.NODE_MEMBER;
import static io.faultline.lab.health.HealthFact.NODE_VOTE;
import static io.faultline.lab.health.HealthFact.SITE_LINK;

import io.faultline.connectivity.Connectivity;
import io.faultline.connectivity.FileShare;
import io.faultline.fabric.host.Delegation;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.HyperV;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.host.Uplinks;
import io.faultline.fabric.host.WindowsFeature;
import io.faultline.fabric.network.Nic;
import io.faultline.fabric.network.PhysicalAdapter;
import io.faultline.fabric.network.SwitchType;
import io.faultline.fabric.network.VirtualSwitch;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.state.HostFirewall;
import io.faultline.fabric.storage.Volume;
import java.util.List;

/// Reads the state and settings of a host.
final class HostHealth {
    private HostHealth() {}

    static void read(FabricState state, Host host, List<HealthReading> target) {
        var readings = new ObjectReadings(target, host.id().index(), host.id().name());
        readings.condition(HOST_ONLINE, host.isRunning(), "%s {is|are} not running.");
        readings.option(
                HOST_FEATURES,
                host.software().willHave(WindowsFeature.HYPER_V),
                "The Hyper-V role is missing on %s, or is removed at the next restart.");
        readings.condition(
                HOST_FEATURES,
                state.directory().hasLogonRight(host.id()),
                "VMs on %s lack the right to log on as a service.");
        HyperV hyperV = host.software().hyperV();
        readings.option(HOST_MIGRATION, hyperV.migration().enabled(), "Live migration is disabled on %s.");
        readings.option(
                HOST_MIGRATION,
                new HostFirewall(state, host.id()).allowsMigration(),
                "The firewall of %s blocks live migration.");
        readings.option(
                HOST_FIREWALL,
                !new HostFirewall(state, host.id()).allowsRemoteDesktop(),
                "%s {has|have} inbound firewall rules enabled that Hyper-V does not need, such as Remote Desktop.");
        List<String> delegated = state.directory().account(host.id()).set().services();
        readings.condition(
                HOST_MIGRATION,
                delegated.stream()
                        .map(name -> name.split("/", 2)[0])
                        .allMatch(service -> service.equalsIgnoreCase(Delegation.CIFS)
                                || service.equalsIgnoreCase(Delegation.MIGRATION)),
                "%s {is|are} trusted for delegation to a service that live migration does not need.");
        readings.amount(HOST_MIGRATION, delegated.isEmpty() ? 0 : 1, "Constrained delegation was removed from %s.");
        readNetwork(host, readings);
        for (Volume volume : state.volumes()) {
            if ((volume.isOnSharedStorage() || volume.share()) && !FileShare.isUnusedNewShare(state, volume)) {
                readings.add(
                        HOST_STORAGE,
                        volume.id().name(),
                        volume.trouble().hasPath(host.id())
                                        && !volume.trouble().denied().contains(host.id())
                                ? 1
                                : 0,
                        HealthReading.Scale.OPTION,
                        "%s {has|have} no direct access to " + volume.id() + ".");
            }
        }
        ReplicaHealth.readServer(state, host.id(), readings);
        Node node = host.node();
        readings.causedBy(CLUSTER_ONLINE).option(NODE_MEMBER, node != null, "%s {is|are} not in the cluster.");
        if (node != null) {
            readings.condition(
                    HOST_FEATURES,
                    host.software().willHave(WindowsFeature.FAILOVER_CLUSTERING),
                    "Failover Clustering is removed from %s at the next restart.");
            readings.condition(NODE_ACTIVE, !node.paused(), "%s {is|are} paused.");
            readings.condition(NODE_VOTE, node.weight() > 0, "%s {has|have} no quorum vote.");
            if (host.isRunning()) {
                boolean heard = state.members(state.clusterOf(host.id())).stream()
                        .allMatch(member -> Connectivity.hear(state, member, host.id()));
                ObjectReadings service =
                        heard ? readings : readings.causedBy(HOST_NETWORK, CLUSTER_NETWORK, NETWORK, SITE_LINK);
                service.causedBy(CLUSTER_ONLINE)
                        .condition(HOST_ONLINE, node.isMember(), "%s {is|are} not up in the cluster.");
            }
        }
    }

    private static void readNetwork(Host host, ObjectReadings readings) {
        for (Nic nic : host.nics()) {
            readings.option(
                    HOST_NETWORK,
                    nic.isWhole(),
                    "%s {is|are} disconnected from the network '"
                            + nic.network().name() + "'.");
        }
        for (PhysicalAdapter adapter : Uplinks.networking(host).adapters()) {
            readings.option(
                    HOST_NETWORK,
                    adapter.enabled() && adapter.intact(),
                    "The adapter '" + adapter.name() + "' of %s is down.");
        }
        List<VirtualSwitch> external = host.software().hyperV().virtualSwitches().stream()
                .filter(found -> found.type() == SwitchType.EXTERNAL)
                .toList();
        readings.amount(
                HOST_NETWORK,
                external.stream()
                        .mapToInt(found -> Math.max(1, found.uplinks().size()))
                        .sum(),
                "%s {has|have} lost an external virtual switch or an uplink.");
    }
}
