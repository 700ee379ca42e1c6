package io.faultline.console.cmdlet.cluster;

import io.faultline.connectivity.ClusterResource;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Row;
import io.faultline.fabric.HostId;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ClusterSites;
import io.faultline.fabric.cluster.CoreResource;
import io.faultline.fabric.cluster.FaultDomain;
import io.faultline.fabric.cluster.ResourceState;
import io.faultline.fabric.cluster.ResourceType;
import io.faultline.fabric.host.Directory;
import io.faultline.fabric.migration.MigrationPhase;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.RoleProperty;
import io.faultline.fabric.vm.RoleState;
import io.faultline.fabric.vm.Vm;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Adds the common properties of cluster objects that scripts can read but not set (ledger
/// `cluster.common-properties`).
@NullMarked
final class CommonProperties {
    /// The `CLUSGRP_STATUS` flags of `clusapi.h`.
    private static final long WAITING_IN_QUEUE_FOR_MOVE = 0x4;

    private static final long UNMONITORED = 0x100;
    private static final long OS_HEARTBEAT = 0x200;
    private static final long APPLICATION_READY = 0x400;

    private CommonProperties() {}

    /// Returns the DNS suffix of a cluster; empty in a workgroup.
    static String domain(FabricState state, Cluster cluster) {
        String domain = state.directory().domainOf(cluster.nodes().getFirst());
        return domain.equalsIgnoreCase(Directory.WORKGROUP) ? "" : domain;
    }

    /// Returns a GUID that is the same in every run.
    static String id(Cluster cluster, Kind kind, String name) {
        return UUID.nameUUIDFromBytes((cluster.id() + "/" + kind + "/" + name).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /// Returns the GUID of a resource, which a new name does not change.
    static String id(Cluster cluster, ClusterResource resource) {
        return id(
                cluster,
                Kind.RESOURCE,
                resource.id().isAdded() ? "#" + resource.id().index() : resource.defaultName());
    }

    static Row identify(Row row, Cluster cluster) {
        return row.with("Id", id(cluster, row.kind(), row.name())).with("Description", "");
    }

    static Row ofCluster(Row row, FabricState state, Cluster cluster) {
        if (cluster.version().isAtLeast(WindowsVersion.WS2012R2)) {
            row.with("AdministrativeAccessPoint", accessPoint(state, cluster.nodes()))
                    .with("CsvBalancer", 1);
        }
        return identify(row, cluster)
                .with("FixQuorum", cluster.quorum().forced() ? 1 : 0)
                .with("PreventQuorum", 0)
                .with("EnableSharedVolumes", "Enabled")
                .with("AddEvictDelay", 60)
                .with("BackupInProgress", 0)
                .with("ClusterLogLevel", 3)
                .with("IgnorePersistentStateOnStartup", 0)
                .with("PlumbAllCrossSubnetRoutes", 0)
                .with("QuorumArbitrationTimeMax", 20)
                .with("RequestReplyTimeout", 60)
                .with("SecurityLevel", 1)
                .with("ShutdownTimeoutInMinutes", 20)
                .with("WitnessDatabaseWriteTimeout", 300)
                .with("WitnessRestartInterval", 15);
    }

    /// A cluster has a computer object only if its nodes are in one domain.
    static String accessPoint(FabricState state, List<HostId> nodes) {
        return nodes.stream().allMatch(node -> state.directory().shareDomain(node, nodes.getFirst()))
                ? "ActiveDirectoryAndDns"
                : "Dns";
    }

    static Row ofNode(Row row, FabricState state, Cluster cluster, HostId node) {
        if (cluster.version().hasSites()) {
            row.with(
                    "FaultDomain",
                    List.of(
                            "Site:" + ClusterSites.of(state, node),
                            "Rack:" + ancestor(cluster, node, FaultDomain.Type.RACK),
                            "Chassis:" + ancestor(cluster, node, FaultDomain.Type.CHASSIS)));
        }
        return row.with("Description", "")
                .with("NodeInstanceID", new UUID(0, state.node(node).number()).toString());
    }

    private static String ancestor(Cluster cluster, HostId node, FaultDomain.Type type) {
        return Stream.iterate(
                        cluster.rules().domain(node.name()),
                        Optional::isPresent,
                        domain -> domain.map(FaultDomain::parent).flatMap(cluster.rules()::domain))
                .limit(FaultDomain.Type.values().length)
                .flatMap(Optional::stream)
                .filter(domain -> domain.type() == type)
                .map(FaultDomain::name)
                .findFirst()
                .orElse("");
    }

    static Row ofRole(Row row, FabricState state, Cluster cluster, Vm vm) {
        boolean queued = state.migrationOf(vm.id())
                .filter(move -> move.phase() == MigrationPhase.QUEUED)
                .isPresent();
        long status = queued ? WAITING_IN_QUEUE_FOR_MOVE : 0;
        if (vm.role() == RoleState.UNMONITORED) {
            status |= UNMONITORED;
        } else if (vm.isRunning() && vm.heartbeatOk() && cluster.version().isAtLeast(WindowsVersion.WS2016)) {
            status |= OS_HEARTBEAT | APPLICATION_READY;
        }
        return row.with("PersistentState", vm.wanted() ? 1 : 0)
                .with("StatusInformation", ClusterStates.groupStatus(status));
    }

    static Row ofResource(Row row, Cluster cluster, ClusterResource resource) {
        Vm vm = resource.vm();
        ResourceType type = resource.type();
        boolean wanted = (vm != null && type == ResourceType.VIRTUAL_MACHINE)
                ? vm.wanted()
                : resource.state() != ResourceState.OFFLINE;
        return identify(row, cluster)
                .with("Id", id(cluster, resource))
                .with("IsCoreResource", resource.core() == CoreResource.NAME || resource.core() == CoreResource.WITNESS)
                .with("IsNetworkClassResource", type == ResourceType.IP_ADDRESS)
                .with("IsStorageClassResource", type == ResourceType.PHYSICAL_DISK)
                .with("MaintenanceMode", resource.isInMaintenance())
                .with("PersistentState", wanted ? 1 : 0)
                .with("LooksAlivePollInterval", RoleProperty.UNSET)
                .with("IsAlivePollInterval", RoleProperty.UNSET)
                .with("RestartDelay", 500)
                .with("PendingTimeout", 180_000)
                .with("DeadlockTimeout", 300_000);
    }
}
