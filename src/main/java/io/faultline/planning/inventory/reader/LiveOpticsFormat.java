package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVolume;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// The workbook of Dell Live Optics. Its sheet `VM Disks` lists guest partitions, which are not needed.
final class LiveOpticsFormat implements TableFormat {

    private static final Set<String> OTHER_SHEETS =
            Set.of("vmdisks", "vmperformance", "customattributes", "esxlicenses", "hostdisks");

    private final VmwareTables tables = new VmwareTables();

    /// Live Optics also reports on other hypervisors.
    private boolean vmware;

    @Override
    public Optional<Consumer<VmRows>> recognizeVms(String name, TableHeader header) {
        if (!header.hasAny("Virtual CPU") || !header.hasAny("Provisioned Memory (MiB)")) {
            return Optional.empty();
        }
        return Optional.of(rows -> {
            vmware |= header.hasAny("vCenter", "VMware Tools Version");
            tables.vms().read(rows);
        });
    }

    @Override
    public Optional<Consumer<TableCursor>> recognize(String name, TableHeader header) {
        String sheet = TableHeader.key(name);
        if (header.hasAll("Host Name", "CPU Sockets", "Memory (KiB)")) {
            return Optional.of(table -> {
                vmware |= sheet.contains("esx");
                tables.hosts().read(table);
            });
        } else if (header.hasAll("Host", "Peak CPU %") && sheet.contains("esxperformance")) {
            return Optional.of(tables.hosts()::readUsage);
        } else if (header.hasAll("Host", "PNIC Speed (Mb/sec)")) {
            return Optional.of(tables.hosts()::readAdapters);
        } else if (header.hasAll("Server Name", "Device Name", "Device Type")) {
            return Optional.of(this::readDevices);
        } else if (header.hasAll("VM Name", "Peak Write MB/s", "Max KB/sec")) {
            return Optional.of(tables.vms()::readWriteRates);
        } else if (sheet.equals("details")
                && header.find("Project ID") == 0
                && header.titles().size() == 2) {
            return Optional.of(table -> table.forEachRow(0, key -> {
                if (key.equals("Date")) {
                    tables.addDate(table.text(1));
                }
            }));
        }
        return OTHER_SHEETS.contains(sheet) && !tables.vms().rows().isEmpty() ? Optional.of(_ -> {}) : Optional.empty();
    }

    /// A shared datastore is listed once for each host.
    private void readDevices(TableCursor table) {
        int type = table.column("Device Type");
        var capacity = table.sizeColumn(TableCursor.Measure.DISK, SizeUnit.GB, true, "Capacity (GiB)");
        table.forEachRow(table.column("Device Name"), name -> {
            InventoryVolume.Kind kind = switch (table.word(type)) {
                case "local" -> InventoryVolume.Kind.LOCAL;
                case "cluster", "shared" ->
                    tables.isNamedVsan(name) ? InventoryVolume.Kind.POOLED : InventoryVolume.Kind.SHARED;
                default -> null;
            };
            tables.addVolume(new InventoryVolume(name, "", table.bytes(capacity), null, kind));
        });
    }

    @Override
    public Inventory inventory(ImportNotes notes) {
        return tables.inventory(vmware ? InventorySource.LIVE_OPTICS : InventorySource.TABLE, notes);
    }
}
