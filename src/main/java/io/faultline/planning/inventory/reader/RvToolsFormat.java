package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVolume;
import io.faultline.source.table.SourceTable;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// The sheets or CSV files of RVTools, with the old, the new or the second set of headers. All sizes are MiB.
final class RvToolsFormat implements TableFormat {

    private static final Pattern OTHER_TAB = Pattern.compile(
            "(?i)(?:.*(?:tab|[/\\\\]))?(?:v(?:CPU|Memory|Network|Floppy|CD|USB|Snapshot|Tools|Source|RP|Cluster|HBA|Switch|Port"
                    + "|SC[_+]VMK|MultiPath|License|FileInfo|Health)|dvSwitch|dvPort)(?:\\.csv)?");
    private static final String[] VM = {"VM", "vInfoVMName", "vDiskVMName", "vPartitionVMName"};
    private static final String[] CAPACITY = {"Capacity MiB", "vDiskCapacityMiB", "vDiskCapacity", "vDatastoreCapacity"
    };
    private static final String CREATED = "xlsx creation datetime";

    private final VmwareTables tables = new VmwareTables();

    /// Returns whether a sheet or file has the name of a tab that is not normally needed.
    static boolean isOtherTab(String name) {
        return OTHER_TAB.matcher(name).matches();
    }

    void keepAsFallback(SourceTable otherTab) {
        tables.vms().sizes().offer(otherTab);
    }

    private static String tab(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("^.*(tab|[/\\\\])(?=v)|\\.csv$", "");
    }

    @Override
    public Optional<Consumer<VmRows>> recognizeVms(String name, TableHeader header) {
        // Anybody's table may have the columns VM and Memory, in any unit.
        boolean typical = header.hasAny(
                        "Provisioned MiB",
                        "vInfoProvisioned",
                        "In Use MiB",
                        "vInfoInUse",
                        "OS according to the configuration file",
                        "vInfoOS",
                        "vInfoVMName",
                        "SRM Placeholder",
                        "VI SDK Server")
                || (header.hasAny("Powerstate") && header.hasAny("Template"));
        boolean vInfo = tab(name).equals("vinfo");
        return header.hasAny("Memory", "Memory MiB", "vInfoMemory")
                        && (header.hasAny(VM) ? (typical || vInfo) : (typical && vInfo))
                ? Optional.of(tables.vms()::read)
                : Optional.empty();
    }

    @Override
    public Optional<Consumer<TableCursor>> recognize(String name, TableHeader header) {
        String tab = tab(name);
        if (header.hasAny(VM)) {
            if (header.hasAny("Consumed MiB", "vPartitionConsumedMiB")
                    && header.hasAny("Disk", "vPartitionDisk", "VM UUID")) {
                return Optional.of(tables.vms()::readPartitions);
            } else if (header.hasAny(CAPACITY)
                    && (tab.equals("vdisk") || header.hasAny("Disk Mode", "Thin", "vDiskVMName"))) {
                return Optional.of(tables.vms()::readVirtualDisks);
            }
        } else if (header.hasAny("Host", "vHostName")
                && (tab.equals("vhost")
                        || header.hasAny("# Memory", "vHostMemorySize", "vHostCpuModel", "ESX Version"))) {
            return Optional.of(tables.hosts()::read);
        } else if (header.hasAny("Name", "vDatastoreName")
                && header.hasAny(CAPACITY)
                && (tab.equals("vdatastore") || header.hasAny("Free MiB", "# Hosts", "vDatastoreName"))) {
            return Optional.of(this::readDatastores);
        } else if (header.hasAny("Host")
                && header.hasAny("Speed")
                && (tab.equals("vnic") || header.hasAny("Network Device"))) {
            return Optional.of(tables.hosts()::readAdapters);
        } else if (header.hasAny(CREATED)) {
            return Optional.of(table -> table.forEachRow(table.column(CREATED), tables::addDate));
        }
        return Optional.empty();
    }

    private void readDatastores(TableCursor table) {
        int type = table.column("Type", "vDatastoreType");
        int hostCount = table.column("# Hosts");
        var capacity = table.sizeColumn(TableCursor.Measure.DISK, SizeUnit.MB, true, CAPACITY);
        table.forEachRow(table.column("Name", "vDatastoreName"), name -> {
            Integer hosts = table.count(hostCount);
            InventoryVolume.Kind kind = null;
            if (table.word(type).equals("vsan") || (table.word(type).isEmpty() && tables.isNamedVsan(name))) {
                kind = InventoryVolume.Kind.POOLED;
            } else if (hosts != null) {
                kind = hosts > 1 ? InventoryVolume.Kind.SHARED : InventoryVolume.Kind.LOCAL;
            }
            tables.addVolume(new InventoryVolume(name, "", table.bytes(capacity), null, kind));
        });
    }

    @Override
    public Inventory inventory(ImportNotes notes) {
        return tables.inventory(InventorySource.RVTOOLS, notes);
    }
}
