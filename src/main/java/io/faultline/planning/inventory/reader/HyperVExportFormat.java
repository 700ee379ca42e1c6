package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVm.Status;
import io.faultline.planning.inventory.reader.TableCursor.Measure;
import io.faultline.planning.inventory.reader.TableCursor.SizeColumn;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The objects of `Get-VM`, `Get-VMHost` and `Get-ClusterNode`. CSV has the names of enumeration values, and the JSON
/// of Windows PowerShell 5.1 has their numbers.
final class HyperVExportFormat implements TableFormat {

    private static final Pattern SHARED_VOLUME = Pattern.compile("(?i)\\w:\\\\ClusterStorage\\\\([^\\\\]+)");
    private static final Set<String> REPLICA_MODES = Set.of("replica", "testreplica", "extendedreplica", "2", "3", "4");

    private record Node(String name, String cluster, boolean votes) {}

    private final List<InventoryVm> vms = new ArrayList<>();
    private final Set<String> identities = new HashSet<>();
    private final Map<String, InventoryHost> hosts = new LinkedHashMap<>();
    private final Map<String, Node> nodes = new LinkedHashMap<>();

    @Override
    public Optional<Consumer<VmRows>> recognizeVms(String name, TableHeader header) {
        return header.hasAny("VMName", "Name")
                        && header.hasAny("MemoryStartup", "MemoryAssigned", "MemoryAssigned(M)")
                        && !header.hasAny("SnapshotType")
                ? Optional.of(this::readVms)
                : Optional.empty();
    }

    @Override
    public Optional<Consumer<TableCursor>> recognize(String name, TableHeader header) {
        if (header.hasAny("Name", "ComputerName")
                && !header.hasAny("Host", "Power state", "vCPUs")
                && header.hasAny("MemoryCapacity", "MemoryCapacity(M)", "LogicalProcessorCount")) {
            return Optional.of(this::readHosts);
        } else if (header.hasAny("Name", "NodeName") && header.hasAny("NodeWeight", "DynamicWeight")) {
            return Optional.of(this::readNodes);
        }
        return Optional.empty();
    }

    /// The property is in bytes, and the column of the console's table in MB.
    private static SizeColumn memory(TableCursor table, String property) {
        return table.header().hasAny(property)
                ? table.sizeColumn(Measure.MEMORY, SizeUnit.BYTES, true, property)
                : table.sizeColumn(Measure.MEMORY, SizeUnit.MB, false, property + "(M)");
    }

    /// Scripts often divide a property by 1MB or 1GB and keep its name.
    private static SizeColumn vmMemory(VmRows rows, String property) {
        TableCursor table = rows.table();
        if (table.header().hasAny(property)) {
            var column = rows.preview().column(VmField.MEMORY, property);
            if (rows.preview().hasAmounts(column.heading()) && column.unit().bytes() >= SizeUnit.MB.bytes()) {
                return MappedValues.sizeColumn(
                        table,
                        VmField.MEMORY,
                        new ColumnMapping.MappedColumn(
                                column.heading(),
                                column.unit(),
                                column.unitGuessed() && !rows.isMapped(VmField.MEMORY)));
            }
        }
        return memory(table, property);
    }

    private void readVms(VmRows rows) {
        TableCursor table = rows.table();
        rows.proposeUnless(VmField.PROCESSORS, "ProcessorCount");
        rows.proposeUnless(VmField.HOST, "ComputerName", "PSComputerName");
        rows.proposeUnless(VmField.STATE, "State");
        Stream.of(VmField.DISK, VmField.USED, VmField.WRITES, VmField.CLUSTER, VmField.OS)
                .forEach(rows::proposeUnless);
        rows.proposeUnless(VmField.VOLUME, "Path", "ConfigurationLocation");
        int dynamic = table.column("DynamicMemoryEnabled");
        int replicationState = table.column("ReplicationState");
        int health = table.column("ReplicationHealth");
        int id = table.column("VMId", "Id");
        int host = table.column("ComputerName", "PSComputerName");
        int state = table.column("State");
        int clustered = table.column("IsClustered");
        int processors = table.column("ProcessorCount");
        int replication = table.column("ReplicationMode");
        int path = table.column("Path", "ConfigurationLocation");
        SizeColumn startup = vmMemory(rows, "MemoryStartup");
        SizeColumn assigned = vmMemory(rows, "MemoryAssigned");
        SizeColumn minimum = table.sizeColumn(Measure.MEMORY, startup.unit(), startup.whole(), "MemoryMinimum");
        SizeColumn maximum = table.sizeColumn(Measure.MEMORY, startup.unit(), startup.whole(), "MemoryMaximum");
        Set<String> inEarlierTables = Set.copyOf(identities);
        rows.read(
                table.column("VMName", "Name"),
                name -> {
                    // A replica has the ID of its primary VM, on another host.
                    String identity = table.word(id) + "@" + key(table.text(host)) + "@" + name;
                    identities.add(identity);
                    if (!table.text(id).isEmpty() && inEarlierTables.contains(identity)) {
                        table.noteTable("VMs that are listed twice with the same ID and host are read only once.");
                        return Optional.empty();
                    }
                    if (name.contains("?")) {
                        table.noteTable(
                                "Some names contain question marks. Export-Csv writes them for non-ASCII letters "
                                        + "unless you add -Encoding UTF8.");
                    }
                    String mode = table.word(replication);
                    boolean primary = mode.equals("primary") || mode.equals("1");
                    if (primary) {
                        table.noteTable(
                                "Some VMs are replicated, but Get-VM does not name the Replica server or the frequency. "
                                        + "The collector script reads both.");
                    }
                    Matcher volume = SHARED_VOLUME.matcher(table.text(path));
                    Long startupBytes = table.bytes(startup);
                    return Optional.of(new InventoryVm(
                            name,
                            table.reference(host),
                            "",
                            REPLICA_MODES.contains(mode) ? Status.REPLICA : status(table, state),
                            SizeTotal.firstKnown(table.bytes(assigned), startupBytes),
                            table.count(processors),
                            new InventoryVm.Disks(null, null, null, volume.lookingAt() ? volume.group(1) : ""),
                            null,
                            "",
                            new InventoryVm.Settings(table.flag(clustered), null, null, List.of(), List.of(), "", null),
                            table.reference(id),
                            table.isTrue(dynamic)
                                    ? InventoryVm.DynamicMemory.of(
                                            startupBytes, table.bytes(minimum), table.bytes(maximum))
                                    : null,
                            primary || REPLICA_MODES.contains(mode)
                                    ? replication(table, replicationState, health)
                                    : null,
                            null));
                },
                _ -> {});
        rows.mergeById();
        vms.addAll(rows.vms());
    }

    /// A state that JSON gives as a number stays unknown.
    private static InventoryVm.Replication replication(TableCursor table, int state, int health) {
        String healthName = switch (table.word(health)) {
            case "1", "normal" -> "Normal";
            case "2", "warning" -> "Warning";
            case "3", "critical" -> "Critical";
            default -> "";
        };
        return new InventoryVm.Replication(
                table.word(state).matches("\\p{L}+") ? table.text(state) : "", healthName, null, "");
    }

    private static Status status(TableCursor table, int column) {
        return switch (table.word(column)) {
            case "2", "9" -> Status.RUNNING;
            case "3", "6" -> Status.POWERED_OFF;
            default -> PowerStates.read(table, column);
        };
    }

    private void readHosts(TableCursor table) {
        int threads = table.column("LogicalProcessorCount");
        SizeColumn memory = memory(table, table.header().hasAny("TotalMemory") ? "TotalMemory" : "MemoryCapacity");
        table.forEachRow(
                table.column("Name", "ComputerName"),
                name -> hosts.putIfAbsent(
                        key(name),
                        new InventoryHost(
                                name, "", "", table.bytes(memory), "", null, null, table.count(threads), true)));
    }

    private void readNodes(TableCursor table) {
        int cluster = table.column("Cluster");
        int weight = table.column("NodeWeight");
        int state = table.column("State");
        table.forEachRow(table.column("Name", "NodeName"), name -> {
            if (!Set.of("", "up", "0").contains(table.word(state))) {
                table.note(state, "The node is not up, but is simulated as available.");
            }
            String clusterName = table.text(cluster).isEmpty() ? "Cluster" : table.text(cluster);
            nodes.putIfAbsent(
                    key(name), new Node(name, clusterName, !table.word(weight).equals("0")));
        });
    }

    /// The cmdlets differ in case, and in whether a host name has its domain.
    static String key(String host) {
        return host.toLowerCase(Locale.ROOT).replaceFirst("^([^.]*[^.\\d][^.]*)\\..*", "$1");
    }

    @Override
    public Inventory inventory(ImportNotes notes) {
        Map<String, InventoryHost> all = new LinkedHashMap<>(hosts);
        nodes.forEach((key, node) -> {
            InventoryHost host = hosts.getOrDefault(key, InventoryHost.named(node.name(), ""));
            all.put(
                    key,
                    new InventoryHost(
                            host.name(),
                            node.cluster(),
                            "",
                            host.memoryBytes(),
                            "",
                            null,
                            null,
                            host.logicalProcessors(),
                            node.votes()));
        });
        return new Inventory(
                InventorySource.HYPER_V_EXPORT, List.of(), List.copyOf(all.values()), vms, List.of(), List.of());
    }
}
