package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVm.Status;
import io.faultline.planning.inventory.reader.ColumnMapping.MappedColumn;
import io.faultline.planning.inventory.reader.SizeExpression.UsedOfTotal;
import io.faultline.planning.inventory.reader.TableCursor.Measure;
import io.faultline.planning.inventory.reader.TableCursor.SizeColumn;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the mapped columns of the current row into a VM.
final class MappedValues {

    /// Headings that give another meaning to a cell with two sizes, such as `Free / total` or `Disk (OS / data)`.
    private static final Pattern OTHER_PAIR = Pattern.compile("(?i)\\b(free|avail\\w*|os|system|data)\\b.*/");

    private final TableCursor table;
    private final Set<Integer> otherPairs = new HashSet<>();
    private final Map<VmField, Integer> indexes = new EnumMap<>(VmField.class);
    private final Map<VmField, List<SizeColumn>> sizes = new EnumMap<>(VmField.class);
    private final List<MappedColumn> memoryInUse;
    private int coresEach = TableHeader.ABSENT;

    MappedValues(TableCursor table, TablePreview preview, ColumnMapping mapping) {
        this.table = table;
        memoryInUse = preview.memoryInUse();
        if (!mapping.describe().isEmpty()) {
            table.noteTable("Read " + mapping.describe() + ".");
        }
        mapping.columns().forEach((field, column) -> {
            indexes.put(
                    field,
                    mapping.has(field)
                            ? table.column(
                                    preview.column(field, column.heading()).heading())
                            : TableHeader.ABSENT);
            if (field.hasUnit() && mapping.has(field)) {
                addSize(field, column);
            }
        });
        MappedColumn disk = mapping.columns().getOrDefault(VmField.DISK, MappedColumn.NONE);
        List<String> further = ColumnProposal.furtherDisks(preview, disk.heading()).stream()
                .filter(heading -> !mapping.headings().contains(heading))
                .toList();
        if (!further.isEmpty() && VmField.countIn(List.of(disk.heading())) > 0) {
            further.forEach(heading -> addSize(
                    VmField.DISK,
                    new MappedColumn(heading, TablePreview.statedUnit(heading).orElse(disk.unit()), false)));
            table.noteTable("The disks in " + ImportNotes.quoteAll(further, 10) + " are added to "
                    + ImportNotes.quote(disk.heading()) + ".");
        }
        if (mapping.has(VmField.PROCESSORS)) {
            ColumnProposal.coresEach(preview, mapping.heading(VmField.PROCESSORS))
                    .ifPresent(heading -> {
                        coresEach = table.column(heading);
                        table.noteTable("The processors are multiplied by " + ImportNotes.quote(heading) + ".");
                    });
        }
    }

    private void addSize(VmField field, MappedColumn column) {
        if (field == VmField.WRITES || OTHER_PAIR.matcher(column.heading()).find()) {
            otherPairs.add(table.column(column.heading()));
        }
        sizes.computeIfAbsent(field, _ -> new ArrayList<>()).add(sizeColumn(table, field, column));
    }

    static SizeColumn sizeColumn(TableCursor table, VmField field, MappedColumn column) {
        if (column.unitGuessed()) {
            table.noteTable("Column " + ImportNotes.quote(column.heading()) + " states no unit. "
                    + (column.unit() == SizeUnit.BYTES
                            ? "Bytes are"
                            : column.unit().title() + " is") + " assumed from the size of its values.");
        }
        // Nobody writes a VM's memory or disk as a few MB with three decimals.
        boolean whole = field != VmField.WRITES && column.unit().bytes() <= SizeUnit.MB.bytes();
        Measure measure =
                field == VmField.MEMORY ? Measure.MEMORY : field == VmField.WRITES ? Measure.WRITE_RATE : Measure.DISK;
        return table.sizeColumn(measure, column.unit(), whole, column.heading());
    }

    boolean reads(String heading) {
        int column = table.column(heading);
        return indexes.containsValue(column) || column == coresEach || table.isReadAsSize(heading);
    }

    int column(VmField field, int otherwise) {
        return indexes.getOrDefault(field, otherwise);
    }

    /// Replaces the mapped values. A template, placeholder or replica stays one, whatever its power state.
    InventoryVm applyTo(InventoryVm vm) {
        Integer state = indexes.get(VmField.STATE);
        boolean ordinary = vm.status() == Status.RUNNING || vm.status() == Status.POWERED_OFF;
        Long memory = bytes(VmField.MEMORY, vm.memoryBytes());
        return new InventoryVm(
                vm.name(),
                text(VmField.HOST, vm.host()),
                text(VmField.CLUSTER, vm.cluster()),
                state != null && ordinary ? PowerStates.read(table, state) : vm.status(),
                memory,
                indexes.containsKey(VmField.PROCESSORS) ? processors() : vm.processors(),
                new InventoryVm.Disks(
                        bytes(VmField.DISK, vm.disks().provisionedBytes()),
                        usedStorage(vm.disks().usedBytes()),
                        indexes.containsKey(VmField.DISK) ? null : vm.disks().largestBytes(),
                        text(VmField.VOLUME, vm.disks().volume())),
                bytes(VmField.WRITES, vm.writeBytesPerSecond()),
                text(VmField.OS, vm.operatingSystem()),
                vm.settings(),
                vm.id(),
                vm.dynamicMemory(),
                vm.replication(),
                vm.averageWriteBytesPerSecond(),
                memory == null ? usedMemory() : null,
                vm.devices(),
                vm.writeSamples());
    }

    private @Nullable Long usedMemory() {
        var used = new SizeTotal();
        memoryInUse.forEach(column -> used.add(table.bytes(sizeColumn(table, VmField.MEMORY, column))));
        return used.largest();
    }

    private @Nullable Integer processors() {
        Integer count = table.count(column(VmField.PROCESSORS, TableHeader.ABSENT));
        Integer each = table.count(coresEach);
        return count == null || each == null ? count : Integer.valueOf(count * each);
    }

    private String text(VmField field, String otherwise) {
        Integer column = indexes.get(field);
        return column == null ? otherwise : table.reference(column);
    }

    private @Nullable Long bytes(VmField field, @Nullable Long otherwise) {
        if (!indexes.containsKey(field)) {
            return otherwise;
        }
        var total = new SizeTotal();
        for (SizeColumn column : sizes.getOrDefault(field, List.of())) {
            Optional<UsedOfTotal> pair = SizeExpression.usedOfTotal(table.text(column.index()));
            if (pair.isEmpty()) {
                total.add(table.bytes(column));
            } else if (otherPairs.contains(column.index())) {
                table.noteValue(column.index(), "has two sizes, so it is unknown. Put each in a column of its own.");
            } else {
                table.noteValue(column.index(), "is read as the used and the total size.");
                total.add(table.bytes(
                        column,
                        field == VmField.USED ? pair.get().used() : pair.get().total()));
            }
        }
        return total.sum();
    }

    /// Without a column for it, the used storage is known if each disk is written as "used of total".
    private @Nullable Long usedStorage(@Nullable Long otherwise) {
        if (indexes.containsKey(VmField.USED) || otherwise != null) {
            return bytes(VmField.USED, otherwise);
        }
        var total = new SizeTotal();
        for (SizeColumn column : sizes.getOrDefault(VmField.DISK, List.of())) {
            Optional<UsedOfTotal> pair = SizeExpression.usedOfTotal(table.text(column.index()));
            if (pair.isPresent() && !otherPairs.contains(column.index())) {
                total.add(table.bytes(column, pair.get().used()));
            } else if (!table.word(column.index()).isEmpty()) {
                return null;
            }
        }
        return total.sum();
    }
}
