package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.reader.RvToolsDisks.VmKey;
import io.faultline.source.table.SourceTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The sheets vMemory and vCPU, which are read only if vInfo lacks a VM's memory or processors.
final class RvToolsSizes {
    private static final Pattern TAB = Pattern.compile("(?i)(?:.*(?:tab|[/\\\\]))?v(CPU|Memory)(?:\\.csv)?");
    private static final String[] VM = {"VM", "vMemoryVMName", "vCPUVMName"};

    private final List<SourceTable> memorySheets = new ArrayList<>();
    private final List<SourceTable> processorSheets = new ArrayList<>();
    private final Map<VmKey, List<Long>> memory = new HashMap<>();
    private final Map<VmKey, List<Integer>> processors = new HashMap<>();

    /// Keeps a sheet for later if it is one of the two.
    void offer(SourceTable sheet) {
        Matcher tab = TAB.matcher(sheet.name());
        if (tab.matches()) {
            (tab.group(1).equalsIgnoreCase("CPU") ? processorSheets : memorySheets).add(sheet);
        }
    }

    void readMissing(List<VmwareVms.VmRow> rows, ImportNotes notes) {
        Map<VmKey, Long> sizes = new LinkedHashMap<>();
        Map<VmKey, Integer> counts = new LinkedHashMap<>();
        if (rows.stream().anyMatch(row -> row.vm().memoryBytes() == null)) {
            for (TableCursor table : open(memorySheets, notes)) {
                var size =
                        table.sizeColumn(TableCursor.Measure.MEMORY, SizeUnit.MB, true, "Size MiB", "vMemorySizeMiB");
                Function<String, VmKey> keys = VmwareVms.keys(table);
                table.forEachRow(table.column(VM), name -> put(sizes, keys.apply(name), table.bytes(size)));
            }
        }
        if (rows.stream().anyMatch(row -> row.vm().processors() == null)) {
            for (TableCursor table : open(processorSheets, notes)) {
                int count = table.column("CPUs", "vCPUCPUs");
                Function<String, VmKey> keys = VmwareVms.keys(table);
                table.forEachRow(table.column(VM), name -> put(counts, keys.apply(name), table.count(count)));
            }
        }
        List<VmKey> vms = rows.stream().map(VmwareVms.VmRow::key).toList();
        memory.putAll(RvToolsDisks.join(vms, sizes, _ -> {}));
        processors.putAll(RvToolsDisks.join(vms, counts, _ -> {}));
    }

    private static List<TableCursor> open(List<SourceTable> sheets, ImportNotes notes) {
        return sheets.stream()
                .flatMap(sheet -> sheet.head().stream()
                        .map(row -> new TableHeader(row.number(), row.texts()))
                        .filter(header -> header.hasAny(VM))
                        .limit(1)
                        .map(header -> new TableCursor(sheet, header, notes, InventoryLimits.ROWS)))
                .toList();
    }

    private static <T> void put(Map<VmKey, T> values, VmKey vm, @Nullable T value) {
        if (value != null) {
            values.putIfAbsent(vm, value);
        }
    }

    @Nullable
    Long memory(VmKey vm) {
        List<Long> values = memory.get(vm);
        return values == null ? null : values.getFirst();
    }

    @Nullable
    Integer processors(VmKey vm) {
        List<Integer> values = processors.get(vm);
        return values == null ? null : values.getFirst();
    }
}
