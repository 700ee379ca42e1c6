package io.faultline.console.cmdlet.storage;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.StorageIds;
import io.faultline.console.cmdlet.Truth;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.fabric.DriveId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.PoolId;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.fabric.storage.DriveUsage;
import io.faultline.fabric.storage.LocalStorage;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.pool.HealthStatus;
import io.faultline.pool.PoolMetadata;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// What there is of pools, virtual disks, drives and jobs.
public final class PoolQueries {
    private static final String HEALTH = "HealthStatus";
    private static final String USAGE = "Usage";
    private static final String STATE = "JobState";
    private static final String METADATA = "HasMetadata";
    private static final String NODE = "StorageNode";

    private PoolQueries() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Get-StoragePool",
                        Module.STORAGE,
                        "Gets storage pools, including their quorum status and capacity usage.",
                        "Get-StoragePool -IsPrimordial $false",
                        (Body.Query) PoolQueries::pools,
                        which(Names.STORAGE_POOL),
                        Related.property("UniqueId"),
                        Related.node(),
                        Truth.parameter(
                                "IsPrimordial",
                                "Specifies whether to get primordial pools, which contain the disks that have not been pooled, or concrete pools."),
                        health(),
                        Related.subsystem(),
                        Related.disk(),
                        Related.drive()),
                Cmdlet.of(
                        "Get-VirtualDisk",
                        Module.STORAGE,
                        "Gets virtual disks, including their health and their footprint on the storage pool.",
                        "Get-VirtualDisk | Format-List *",
                        (Body.Query) PoolQueries::disks,
                        which(Names.VIRTUAL_DISK).piped(Kind.FILE_SYSTEM_VOLUME, Kind.VOLUME),
                        Related.property("UniqueId"),
                        Related.of("Disk", Names.VOLUME, Kind.DISK),
                        Related.of("StorageJob", Names.OTHER, Kind.STORAGE_JOB),
                        health(),
                        Related.pool(),
                        Related.subsystem(),
                        Related.drive()),
                Cmdlet.of(
                        "Get-PhysicalDisk",
                        Module.STORAGE,
                        "Gets physical disks, including their location, usage and health.",
                        "Get-PhysicalDisk | Where-Object HealthStatus -ne Healthy",
                        (Body.Query) PoolQueries::drives,
                        which(Names.DRIVE),
                        Related.property("UniqueId"),
                        Related.property("ObjectId"),
                        Related.property("Model"),
                        Related.property("Description"),
                        Parameter.flag(
                                METADATA,
                                "Gets only the disks that hold the metadata of the storage pool or the virtual disk."),
                        Related.property("Manufacturer"),
                        Related.property("DeviceId").called("DeviceNumber"),
                        Parameter.of("SerialNumber", Names.OTHER, "Specifies the serial number of the disk."),
                        Truth.parameter(
                                "CanPool",
                                "Specifies whether to get the disks that can be added to a pool or the disks that cannot."),
                        health(),
                        Parameter.choice(
                                USAGE,
                                "Microsoft.PowerShell.Cmdletization.GeneratedTypes.PhysicalDisk.Usage",
                                Arrays.stream(DriveUsage.values())
                                        .map(DriveUsage::parameter)
                                        .toArray(),
                                "Gets only the disks with the specified usage."),
                        Related.pool(),
                        Related.subsystem(),
                        Related.disk(),
                        Parameter.of(
                                        NODE,
                                        Names.HOST,
                                        "Gets only the disks that the specified server can access, which includes all disks in its cluster.")
                                .list()
                                .piped(Kind.STORAGE_NODE),
                        Parameter.flag(
                                "PhysicallyConnected",
                                "Gets only the disks that are physically connected to the server."),
                        Related.of("StorageFaultDomain", Names.HOST, Kind.FAULT_DOMAIN),
                        Related.of("StorageEnclosure", Names.HOST, Kind.STORAGE_ENCLOSURE),
                        Related.of("InputObject", Names.DRIVE, Kind.PHYSICAL_DISK)
                                .piped(Kind.PHYSICAL_DISK, Kind.DISK)),
                Cmdlet.of(
                        "Get-StorageJob",
                        Module.STORAGE,
                        "Gets the storage jobs that are running, suspended or completed within the last five minutes.",
                        "Get-StorageJob",
                        (Body.Query) StorageJobRows::list,
                        Related.property("UniqueId"),
                        Parameter.of(
                                        "Name",
                                        Names.OTHER,
                                        "Specifies the jobs to get. By default, all are returned. Wildcards are permitted.")
                                .at(0)
                                .list(),
                        Parameter.choice(
                                        STATE,
                                        "Microsoft.PowerShell.Cmdletization.GeneratedTypes.StorageJob.JobState",
                                        new Object[] {
                                            "New", "Starting", "Running", "Suspended", "Completed", "Exception"
                                        },
                                        "Gets only the jobs in the specified state.")
                                .list(),
                        Related.disk(),
                        Related.pool(),
                        Related.subsystem()));
    }

    static Parameter which(Names names) {
        return Parameter.of(
                        "FriendlyName",
                        names,
                        "Specifies the friendly names of the objects to get. By default, all are returned. Wildcards are permitted.")
                .at(0)
                .list();
    }

    static Parameter health() {
        return Parameter.choice(
                        HEALTH,
                        "Microsoft.PowerShell.Cmdletization.GeneratedTypes.HealthStatus",
                        HealthStatus.values(),
                        "Gets only the objects with the specified health status.")
                .list();
    }

    static Listing named(Call call, List<Row> rows, String kind) {
        List<Row> found =
                rows.stream().filter(row -> Related.has(call, row, "UniqueId")).toList();
        if (found.isEmpty() && call.has("UniqueId")) {
            throw LocalDisks.notFound(
                    call, kind, "UniqueId", call.text("UniqueId").orElse(""));
        }
        return Clusters.named(
                call,
                "FriendlyName",
                found,
                "CmdletizationQuery_NotFound_FriendlyName",
                "No MSFT_" + kind + " objects were found.");
    }

    /// Adds `Name` after the selection, which would otherwise match it instead of the friendly name.
    static Listing withName(Listing found, UnaryOperator<String> nameOfFriendlyName) {
        found.rows().forEach(row -> row.with("Name", nameOfFriendlyName.apply(row.handle())));
        return found;
    }

    private static Listing pools(Call call) {
        List<Row> rows = new ArrayList<>();
        call.state().storage().pools().stream()
                .filter(pool -> Related.isAsked(call, pool))
                .forEach(pool -> rows.add(PoolRows.pool(call.state(), pool)));
        List<Drive> drives = call.state().storage().fitted().stream()
                .filter(drive -> Related.isAsked(call, drive) && isIn(call, drive))
                .toList();
        if (!drives.isEmpty() && !call.has("VirtualDisk")) {
            rows.add(PoolRows.primordial(drives));
        }
        Boolean primordial = Truth.of(call, "IsPrimordial");
        rows.removeIf(row ->
                primordial != null && !primordial.equals(row.get("IsPrimordial")) || !Related.has(call, row, HEALTH));
        return withName(named(call, rows, "StoragePool"), name -> StorageIds.guid("SP", name));
    }

    private static Listing disks(Call call) {
        return withName(
                named(
                        call,
                        call.state().storage().disks().stream()
                                .filter(disk -> Related.isAsked(call, disk))
                                .filter(disk -> Related.among(
                                                call, "Disk", disk.id().name())
                                        && Related.among(
                                                call, "StorageJob", disk.id().name()))
                                .map(disk -> PoolRows.disk(call.state(), disk))
                                .filter(row -> Related.has(call, row, HEALTH))
                                .toList(),
                        "VirtualDisk"),
                name -> StorageIds.guid("VD", name));
    }

    private static Listing drives(Call call) {
        Boolean free = Truth.of(call, "CanPool");
        Predicate<Drive> selected = call.has(METADATA) ? holdsMetadata(call) : drive -> Related.isAsked(call, drive);
        return named(
                call,
                listedDrives(call.state().storage())
                        .filter(drive -> selected.test(drive) && isIn(call, drive))
                        .filter(drive ->
                                Related.among(call, USAGE, drive.usage().parameter()))
                        .map(drive -> PoolRows.drive(call.state(), drive))
                        .filter(row -> Related.has(
                                call, row, HEALTH, "SerialNumber", "ObjectId", "Model", "Manufacturer", "DeviceId"))
                        .filter(row -> Related.has(call, row, "Description"))
                        .filter(row -> Related.among(call, "InputObject", row.handle()))
                        .filter(row -> free == null || free.equals(row.get("CanPool")))
                        .toList(),
                "PhysicalDisk");
    }

    /// Returns the installed drives, and replaced ones, which stay retired in their pool until their data is rebuilt.
    private static Stream<Drive> listedDrives(LocalStorage storage) {
        return storage.drives().stream()
                .flatMap(drive -> !drive.replaced()
                        ? Stream.of(drive)
                        : storage.disks().stream()
                                .filter(disk ->
                                        disk.layout().piecesOn(drive.id().index()) > 0)
                                .limit(1)
                                .map(disk -> drive.withPool(disk.pool()).withUsage(DriveUsage.RETIRED, true)));
    }

    /// The metadata of a virtual disk can be on drives that hold none of its data, such as cache drives.
    private static Predicate<Drive> holdsMetadata(Call call) {
        FabricState state = call.state();
        List<StoragePool> pools = state.storage().pools().stream()
                .filter(pool -> Related.isAsked(call, pool))
                .toList();
        if (pools.stream()
                .anyMatch(pool -> !state.cluster(pool.cluster()).version().isAtLeast(WindowsVersion.WS2019))) {
            throw call.fails(
                    ShellError.Kind.STATE,
                    "NamedParameterNotFound",
                    "NamedParameterNotFound",
                    "A parameter cannot be found that matches parameter name '" + METADATA + "'.",
                    "It requires Windows Server 2019 or later.");
        }
        List<DriveId> holders = call.has("VirtualDisk")
                ? state.storage().disks().stream()
                        .filter(disk -> Related.isAsked(call, disk))
                        .flatMap(disk -> PoolMetadata.of(state, disk).stream())
                        .toList()
                : pools.stream()
                        .flatMap(pool -> PoolMetadata.of(state, pool).stream())
                        .toList();
        return drive -> holders.contains(drive.id());
    }

    /// A node lists the drives of all nodes of its cluster, and those that its pool has lost.
    static boolean isIn(Call call, Drive drive) {
        return (!call.has(NODE)
                        || call.texts(NODE).stream().anyMatch(name -> lists(call, Lookup.host(call, name), drive)))
                && HealthCmdlets.isInFaultDomain(call, drive.host())
                && Related.among(call, "StorageEnclosure", drive.host().name());
    }

    private static boolean lists(Call call, HostId node, Drive drive) {
        FabricState state = call.state();
        if (call.has("PhysicallyConnected") || !state.isNode(node)) {
            return isConnected(drive, node);
        }
        return drive.pool() instanceof PoolId pool
                ? state.storage().pool(pool).cluster().equals(state.node(node).cluster())
                : state.clusterOf(node).nodes().contains(drive.host());
    }

    static boolean isConnected(Drive drive, HostId node) {
        return node.equals(drive.host()) && !drive.replaced() && drive.condition() != DriveCondition.PULLED;
    }
}
