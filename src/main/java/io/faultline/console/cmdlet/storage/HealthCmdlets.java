package io.faultline.console.cmdlet.storage;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.CimSession;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.StorageIds;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.fabric.HostId;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.SystemVolumes;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.LocalStorage;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.pool.HealthFault;
import io.faultline.pool.HealthFaults;
import io.faultline.pool.HealthStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// How a cluster's storage does as a whole, what the Health Service has found, and what stands where.
public final class HealthCmdlets {
    private static final String SUBSYSTEM = "StorageSubSystemFriendlyName";

    private HealthCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Get-StorageSubSystem",
                        Module.STORAGE,
                        "Gets the storage subsystem of a cluster and its overall health.",
                        "Get-StorageSubSystem Cluster*",
                        (Body.Query) HealthCmdlets::subsystems,
                        PoolQueries.which(Names.OTHER),
                        Related.property("UniqueId"),
                        Related.property("Name"),
                        Related.property("Model"),
                        PoolQueries.health(),
                        Related.pool(),
                        Related.disk(),
                        Related.drive(),
                        Related.node()),
                Cmdlet.of(
                        "Get-StorageScaleUnit",
                        Module.STORAGE,
                        "Gets the servers of a cluster as storage fault domains.",
                        "Get-StorageScaleUnit",
                        (Body.Query)
                                call -> PoolQueries.named(call, domains(call).rows(), "StorageScaleUnit"),
                        PoolQueries.which(Names.HOST),
                        Related.subsystem()),
                Cmdlet.of(
                        "Get-HealthFault",
                        Module.STORAGE,
                        "Gets the current Health Service faults, reported by root cause.",
                        "Get-HealthFault",
                        (Body.Query) HealthCmdlets::faults),
                Cmdlet.of(
                        "Debug-StorageSubSystem",
                        Module.STORAGE,
                        "Gets the current Health Service faults of a storage subsystem. Unlike Get-HealthFault, this cmdlet is available in Windows Server 2016.",
                        "Get-StorageSubSystem Cluster* | Debug-StorageSubSystem",
                        (Body.Query) HealthCmdlets::debug,
                        Parameter.of(
                                        SUBSYSTEM,
                                        Names.OTHER,
                                        "Specifies the storage subsystem. Wildcards are permitted.")
                                .at(0)
                                .required()
                                .list()
                                .called("InputObject")
                                .piped(Kind.STORAGE_SUBSYSTEM)),
                Cmdlet.of(
                        "Debug-Volume",
                        Module.STORAGE,
                        "Gets the current Health Service faults of volumes in a storage pool.",
                        "Get-VirtualDisk | Get-Disk | Get-Partition | Get-Volume | Debug-Volume",
                        (Body.Query) HealthCmdlets::volumeFaults,
                        Parameter.of("FileSystemLabel", Names.VOLUME, "Specifies the volumes.")
                                .required()
                                .list()
                                .called("InputObject")
                                .piped(Kind.FILE_SYSTEM_VOLUME)),
                Cmdlet.of(
                        "Get-StorageFaultDomain",
                        Module.STORAGE,
                        "Gets storage fault domains: servers, chassis and racks.",
                        "Get-StorageFaultDomain -Type StorageScaleUnit",
                        (Body.Query) HealthCmdlets::domains,
                        Parameter.choice(
                                "Type",
                                "Microsoft.PowerShell.Cmdletization.GeneratedTypes.StorageFaultDomain.Type",
                                Domain.values(),
                                "Specifies the type of fault domain. The default is StorageScaleUnit (servers)."),
                        Parameter.of(
                                "FriendlyName",
                                Names.OTHER,
                                "Specifies the fault domain to get. By default, all are returned. Wildcards are permitted."),
                        Related.subsystem(),
                        Related.disk(),
                        Related.of("StorageFaultDomain", Names.OTHER, Kind.FAULT_DOMAIN)
                                .piped(Kind.FAULT_DOMAIN, Kind.PHYSICAL_DISK)));
    }

    /// What can fail as one; a server is a scale unit.
    private enum Domain {
        DRIVE("PhysicalDisk"),
        SERVER("StorageScaleUnit"),
        CHASSIS("StorageChassis"),
        RACK("StorageRack");

        private final String label;

        Domain(String label) {
            this.label = label;
        }

        String of(Host host) {
            return switch (this) {
                case DRIVE, SERVER -> host.id().name();
                case CHASSIS -> host.place().chassis();
                case RACK -> host.place().rack();
            };
        }

        @Override
        public String toString() {
            return label;
        }
    }

    private static Listing subsystems(Call call) {
        Map<String, String> names = new TreeMap<>();
        List<Row> rows = new ArrayList<>();
        for (Cluster cluster : call.state().clusters()) {
            String name = cluster.id().name();
            if (hasRequestedSubsystem(call, cluster) && StorageNodeCmdlets.hasName(call, name)) {
                names.put(Related.subsystem(cluster.id()), name);
                rows.add(subsystem(call, cluster));
            }
        }
        rows.removeIf(row -> !Related.has(call, row, "Model", "HealthStatus"));
        return PoolQueries.withName(
                PoolQueries.named(call, rows, "StorageSubSystem"), friendly -> names.getOrDefault(friendly, ""));
    }

    private static List<Cluster> pooled(Call call) {
        return call.state().storage().pools().stream()
                .map(StoragePool::cluster)
                .filter(cluster -> CimSession.sees(call, cluster))
                .map(call.state()::cluster)
                .toList();
    }

    private static boolean hasRequestedSubsystem(Call call, Cluster cluster) {
        LocalStorage storage = call.state().storage();
        return storage.poolOf(cluster.id())
                .map(pool -> Related.isAsked(call, pool))
                .orElseGet(() -> storage.fitted().stream()
                        .filter(drive -> cluster.nodes().contains(drive.host()))
                        .anyMatch(drive -> Related.isAsked(call, drive) && PoolQueries.isIn(call, drive)));
    }

    private static Row subsystem(Call call, Cluster cluster) {
        int queueDepth = call.state()
                .storage()
                .poolOf(cluster.id())
                .map(StoragePool::repairQueueDepth)
                .orElse(StoragePool.DEFAULT_REPAIR_QUEUE_DEPTH);
        HealthFault.Severity worst = HealthFaults.of(call.state(), cluster).stream()
                .map(HealthFault::severity)
                .max(HealthFault.Severity::compareTo)
                .orElse(HealthFault.Severity.INFORMATIONAL);
        HealthStatus health = switch (worst) {
            case INFORMATIONAL -> HealthStatus.HEALTHY;
            case WARNING -> HealthStatus.WARNING;
            case CRITICAL -> HealthStatus.UNHEALTHY;
        };
        return StorageDetails.identified(
                Row.of(Kind.STORAGE_SUBSYSTEM)
                        .with("FriendlyName", Related.subsystem(cluster.id()))
                        .with("HealthStatus", health)
                        .with("OperationalStatus", "OK")
                        .with("Model", "Clustered Windows Storage")
                        .with("Manufacturer", "Microsoft Corporation")
                        .with("AutomaticClusteringEnabled", true)
                        .with("VirtualDiskRepairQueueDepth", queueDepth),
                "SS",
                Related.subsystem(cluster.id()));
    }

    private static Listing faults(Call call) {
        List<Cluster> clusters = pooled(call);
        for (Cluster cluster : clusters) {
            if (!cluster.version().isAtLeast(WindowsVersion.WS2019)) {
                throw call.fails(
                        ShellError.Kind.CLUSTER,
                        "NotSupported",
                        "NotSupported",
                        "Get-HealthFault requires Windows Server 2019 or later. " + cluster.id() + " runs "
                                + cluster.version() + ".",
                        "Run Get-StorageSubSystem Cluster* | Debug-StorageSubSystem instead.");
            }
        }
        return Listing.of(rows(call, clusters));
    }

    private static Listing volumeFaults(Call call) {
        List<String> unpooled = SystemVolumes.addedTo(call.state()).volumes().stream()
                .filter(volume -> !volume.isPooled())
                .map(volume -> volume.id().name())
                .toList();
        List<String> names = call.texts("FileSystemLabel").stream()
                .filter(name -> !unpooled.contains(name))
                .flatMap(name -> Pools.disks(call, name).stream())
                .map(Object::toString)
                .toList();
        return Listing.of(rows(call, pooled(call)).stream()
                .filter(row -> names.contains(String.valueOf(row.get("FaultingObjectDescription"))))
                .toList());
    }

    private static Listing debug(Call call) {
        return Listing.of(rows(
                call,
                pooled(call).stream()
                        .filter(cluster -> call.texts(SUBSYSTEM).stream()
                                .anyMatch(wanted -> Clusters.matches(wanted, Related.subsystem(cluster.id()))))
                        .toList()));
    }

    private static List<Row> rows(Call call, List<Cluster> clusters) {
        List<Row> rows = new ArrayList<>();
        for (Cluster cluster : clusters) {
            for (HealthFault fault : HealthFaults.of(call.state(), cluster)) {
                rows.add(Row.of(Kind.HEALTH_FAULT)
                        .with("FaultType", fault.fullType())
                        .with("PerceivedSeverity", fault.severity())
                        .with("FaultingObjectDescription", fault.object())
                        .with("Reason", fault.reason())
                        .with("FaultId", StorageIds.guid(fault.fullType(), fault.object() + fault.location()))
                        .with(
                                "FaultingObjectType",
                                "Microsoft.Health.EntityType."
                                        + fault.type().substring(0, fault.type().indexOf('.')))
                        .with("FaultingObjectLocation", fault.location())
                        .with("RecommendedActions", fault.action()));
            }
        }
        return rows;
    }

    private static Listing domains(Call call) {
        Domain type = call.choice("Type", Domain.SERVER);
        List<Drive> drives = call.state().storage().fitted().stream()
                .filter(drive -> Related.isAsked(call, drive))
                .filter(drive -> isInFaultDomain(call, drive.host())
                        || Related.among(call, "StorageFaultDomain", drive.id().name()))
                .toList();
        if (type == Domain.DRIVE) {
            return PoolQueries.named(
                    call,
                    drives.stream()
                            .map(drive -> PoolRows.drive(call.state(), drive))
                            .toList(),
                    "PhysicalDisk");
        }
        boolean associated = Stream.of("StorageSubSystem", "VirtualDisk", "StorageFaultDomain")
                .anyMatch(call::has);
        List<Host> hosts = call.state().hosts().stream()
                .filter(host -> host.node() != null
                        && CimSession.sees(call, host.id())
                        && !type.of(host).isEmpty())
                .toList();
        return Listing.of(hosts.stream()
                .filter(host -> !associated
                        || drives.stream().anyMatch(drive -> drive.host().equals(host.id())))
                .map(type::of)
                .distinct()
                .filter(name -> Related.among(call, "FriendlyName", name))
                .map(name -> domain(
                        call,
                        type,
                        name,
                        hosts.stream()
                                .filter(host -> type.of(host).equals(name))
                                .map(Host::id)
                                .toList()))
                .toList());
    }

    /// Returns whether `-StorageFaultDomain` is omitted or names the host, its chassis or its rack.
    static boolean isInFaultDomain(Call call, HostId host) {
        return Stream.of(Domain.values())
                .anyMatch(type -> Related.among(
                        call, "StorageFaultDomain", type.of(call.state().host(host))));
    }

    private static Row domain(Call call, Domain type, String name, List<HostId> hosts) {
        boolean good = hosts.stream().allMatch(call.state()::isMember);
        List<Drive> drives = call.state().storage().fitted().stream()
                .filter(drive -> drive.pool() != null && hosts.contains(drive.host()))
                .toList();
        boolean maintenance = type == Domain.SERVER
                && !drives.isEmpty()
                && drives.stream().allMatch(drive -> drive.contact().maintenance());
        String status = !good ? "Lost Communication" : maintenance ? "In Maintenance Mode" : "OK";
        return Row.of(Kind.FAULT_DOMAIN)
                .with("FriendlyName", name)
                .with("Type", type)
                .with("ClassName", "MSFT_" + type)
                .with("UniqueId", StorageIds.uniqueId(type.toString(), name))
                .with("ObjectId", StorageIds.objectId(type.toString(), name))
                .with("Manufacturer", type == Domain.SERVER ? StorageDetails.MANUFACTURER : null)
                .with("HealthStatus", good && !maintenance ? HealthStatus.HEALTHY : HealthStatus.WARNING)
                .with("OperationalStatus", status);
    }
}
