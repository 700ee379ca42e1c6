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
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Wildcard;
import io.faultline.fabric.HostId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.pool.HealthStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Queries about where drives are installed and what they report.
public final class StorageNodeCmdlets {
    private static final String CONNECTED = "PhysicallyConnected";
    private static final List<String> UNREPORTED_COUNTERS = List.of(
            "Temperature",
            "TemperatureMax",
            "Wear",
            "PowerOnHours",
            "StartStopCycleCount",
            "LoadUnloadCycleCount",
            "StartStopCycleCountMax",
            "LoadUnloadCycleCountMax",
            "ManufactureDate");

    private StorageNodeCmdlets() {}

    public static List<Cmdlet> all() {
        Parameter connected = Parameter.flag(CONNECTED, "Follows only physical connections, not the storage bus.");
        return List.of(
                Cmdlet.of(
                        "Get-StorageNode",
                        Module.STORAGE,
                        "Gets the servers that provide physical disks to storage pools.",
                        "Get-StorageNode | Get-PhysicalDisk -PhysicallyConnected",
                        (Body.Query) StorageNodeCmdlets::nodes,
                        Parameter.of(
                                        "Name",
                                        Names.HOST,
                                        "Specifies the servers to get. By default, all are returned. Wildcards are permitted.")
                                .list(),
                        Related.property("OperationalStatus"),
                        Related.pool(),
                        Related.subsystem(),
                        Related.drive(),
                        Related.of("StorageEnclosure", Names.HOST, Kind.STORAGE_ENCLOSURE),
                        connected),
                Cmdlet.of(
                        "Get-StorageEnclosure",
                        Module.STORAGE,
                        "Gets storage enclosures. In this simulator, each server with drives has one.",
                        "Get-StorageEnclosure",
                        (Body.Query) StorageNodeCmdlets::enclosures,
                        PoolQueries.which(Names.OTHER),
                        Related.property("UniqueId"),
                        PoolQueries.health(),
                        Related.subsystem(),
                        Related.drive(),
                        Related.node(),
                        connected),
                Cmdlet.of(
                        "Get-PhysicalDiskStorageNodeView",
                        Module.STORAGE,
                        "Gets each physical disk as each running node of its cluster sees it.",
                        "Get-PhysicalDisk -SerialNumber FL00000001 | Get-PhysicalDiskStorageNodeView",
                        (Body.Query) StorageNodeCmdlets::views,
                        Related.node().at(0),
                        Related.drive().at(1)),
                Cmdlet.of(
                        "Get-StorageReliabilityCounter",
                        Module.STORAGE,
                        "Gets the latency and error counters of physical disks.",
                        "Get-PhysicalDisk | Get-StorageReliabilityCounter",
                        (Body.Query) StorageNodeCmdlets::counters,
                        DriveCmdlets.drives("PhysicalDisk")));
    }

    /// Returns whether `-Name` is omitted or matches a computer name, with or without a domain.
    static boolean hasName(Call call, String computer) {
        return Related.among(call, "Name", computer)
                || call.texts("Name").stream().anyMatch(name -> Clusters.matches(name.split("\\.", 2)[0], computer));
    }

    private static List<Drive> drives(Call call) {
        return call.texts("PhysicalDisk").stream()
                .flatMap(name -> Pools.drives(call, name).stream())
                .map(call.state().storage()::drive)
                .toList();
    }

    private static Listing nodes(Call call) {
        List<HostId> locations = Stream.concat(
                        drives(call).stream().map(Drive::host),
                        call.texts("StorageEnclosure").stream().map(name -> Lookup.host(call, name)))
                .toList();
        boolean physical = call.has(CONNECTED);
        List<Row> rows = call.state().storage().pools().stream()
                .filter(pool -> Related.isIn(call, pool))
                .map(pool -> call.state().cluster(pool.cluster()).nodes())
                .filter(nodes -> locations.isEmpty() || locations.stream().anyMatch(nodes::contains))
                .flatMap(List::stream)
                .filter(node -> !physical || locations.isEmpty() || locations.contains(node))
                .filter(node -> hasName(call, node.name()))
                .map(node -> node(call.state(), node))
                .filter(row -> Related.has(call, row, "OperationalStatus"))
                .toList();
        List<ShellError> missing = call.texts("Name").stream()
                .filter(name -> !Wildcard.isPattern(name))
                .filter(name -> rows.stream()
                        .noneMatch(row ->
                                Clusters.matches(row.known(), name) || Clusters.matches(row.known() + ".*", name)))
                .map(name ->
                        LocalDisks.notFound(call, "StorageNode", "Name", name).error())
                .toList();
        return Listing.of(rows, missing);
    }

    private static Row node(FabricState state, HostId node) {
        return StorageDetails.identified(
                        Row.of(Kind.STORAGE_NODE).with("Name", state.directory().fqdn(node)), "SN", node)
                .with("Manufacturer", StorageDetails.MANUFACTURER)
                .with(
                        "OperationalStatus",
                        !state.isMember(node) ? "Down" : state.node(node).paused() ? "Paused" : "Up");
    }

    private static Listing enclosures(Call call) {
        List<Row> rows = call.state().storage().fitted().stream()
                .filter(drive -> Related.isAsked(call, drive) && PoolQueries.isIn(call, drive))
                .map(Drive::host)
                .distinct()
                .map(host -> enclosure(call.state(), host))
                .filter(row -> Related.has(call, row, "HealthStatus"))
                .toList();
        return PoolQueries.named(call, rows, "StorageEnclosure");
    }

    private static Row enclosure(FabricState state, HostId host) {
        boolean reached =
                state.isNode(host) ? state.isMember(host) : state.host(host).isRunning();
        Row row = Row.of(Kind.STORAGE_ENCLOSURE)
                .with("FriendlyName", host + " enclosure")
                .with("ClassName", "MSFT_StorageEnclosure")
                .with("SerialNumber", String.format(Locale.ROOT, "FE%08d", host.index() + 1))
                .with("Manufacturer", StorageDetails.MANUFACTURER)
                .with("Model", "Enclosure")
                .with("FirmwareVersion", "1.0")
                .with("OperationalStatus", reached ? "OK" : "Lost Communication")
                .with("HealthStatus", reached ? HealthStatus.HEALTHY : HealthStatus.WARNING)
                .with(
                        "NumberOfSlots",
                        state.storage().fitted().stream()
                                .filter(drive -> drive.host().equals(host))
                                .count());
        return StorageDetails.identified(row, "SE", host);
    }

    private static Listing views(Call call) {
        FabricState state = call.state();
        List<HostId> requested = call.texts("StorageNode").stream()
                .map(name -> Lookup.host(call, name))
                .toList();
        List<Row> rows = new ArrayList<>();
        for (Drive drive : state.storage().fitted()) {
            if (state.isNode(drive.host()) && Related.isAsked(call, drive)) {
                Row disk = PoolRows.drive(state, drive);
                state.members(state.clusterOf(drive.host())).stream()
                        .filter(node -> requested.isEmpty() || requested.contains(node))
                        .filter(node -> drive.pool() != null || node.equals(drive.host()))
                        .forEach(node -> rows.add(Row.of(Kind.DISK_NODE_VIEW)
                                .with("PhysicalDisk", disk)
                                .with("StorageNode", node(state, node))
                                .with("PhysicalDiskObjectId", disk.get("ObjectId"))
                                .with("StorageNodeObjectId", StorageIds.objectId("SN", node))
                                .with("DiskNumber", disk.get("Number"))
                                .with("HealthStatus", disk.get("HealthStatus"))
                                .with("OperationalStatus", disk.get("OperationalStatus"))
                                .with("IsPhysicallyConnected", PoolQueries.isConnected(drive, node))));
            }
        }
        return Listing.of(rows);
    }

    private static Listing counters(Call call) {
        return Listing.of(drives(call).stream()
                .filter(drive -> drive.condition().answers()
                        && call.state().host(drive.host()).isRunning())
                .map(drive -> counter(call, drive))
                .toList());
    }

    /// Counters that a drive does not report are null, as on Windows. Latencies are in milliseconds.
    private static Row counter(Call call, Drive drive) {
        call.warn(
                "Simulated drives do not report temperature, wear or age, and a failing drive reports no error counts.");
        long latency = Math.ceilDiv(drive.latencyMicros(), 1000);
        Row row = Row.of(Kind.RELIABILITY_COUNTER)
                .with("DeviceId", String.valueOf(PoolRows.number(call.state(), drive)))
                .with("FlushLatencyMax", latency)
                .with("UniqueId", StorageIds.uniqueId("RC", drive.id()))
                .with("ObjectId", StorageIds.objectId("RC", drive.id()));
        UNREPORTED_COUNTERS.forEach(name -> row.with(name, null));
        for (String operation : List.of("Read", "Write")) {
            row.with(operation + "LatencyMax", latency);
            for (String errors : List.of("ErrorsTotal", "ErrorsCorrected", "ErrorsUncorrected")) {
                row.with(operation + errors, drive.condition() == DriveCondition.FAILING ? null : 0L);
            }
        }
        return row;
    }
}
