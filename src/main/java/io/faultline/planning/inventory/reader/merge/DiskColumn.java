package io.faultline.planning.inventory.reader.merge;

import io.faultline.planning.inventory.InventoryVm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A column that has either a value for each disk, or the total of the VM in each of its rows.
final class DiskColumn {
    private final String field;
    private final Function<InventoryVm, @Nullable Long> value;
    private final Function<Long, String> format;
    private final MergeNotes notes;
    private final boolean varies;

    /// Examines the rows of all VMs, because one VM may have disks of equal size.
    DiskColumn(
            String field,
            Function<InventoryVm, @Nullable Long> value,
            Function<Long, String> format,
            List<List<VmRow>> vms,
            MergeNotes notes) {
        this.field = field;
        this.value = value;
        this.format = format;
        this.notes = notes;
        varies = vms.stream().anyMatch(rows -> Set.copyOf(values(rows)).size() > 1);
    }

    /// Returns the total of one VM.
    ///
    /// @param perDisk whether the headings show that a value belongs to one disk
    @Nullable
    Long total(List<VmRow> rows, boolean perDisk) {
        VmRow.Table table = rows.getFirst().table();
        boolean named = rows.stream().anyMatch(row -> !row.disk().isEmpty());
        if (perDisk
                || (varies
                        && (named || !(table.history() || table.storageHeading().contains("total"))))) {
            return sum(rows);
        }
        List<Long> values = values(rows);
        if (values.size() > 1 && Set.copyOf(values).size() == 1) {
            notes.add(
                    "Merged rows repeat the same " + field + ". It counts once, as the total of the VM",
                    rows,
                    List.of(format.apply(values.getFirst())));
        }
        return notes.largest(field, rows, value, format);
    }

    private @Nullable Long sum(List<VmRow> rows) {
        Map<String, List<VmRow>> disks = new LinkedHashMap<>();
        // Unnamed disks are numbered within their table, so that a second export does not add them again.
        Map<VmRow.Table, Integer> unnamed = new HashMap<>();
        for (VmRow row : rows) {
            String disk = row.disk().isEmpty()
                    ? "#" + unnamed.merge(row.table(), 1, Integer::sum)
                    : row.disk() + "@" + row.vm().disks().volume();
            disks.computeIfAbsent(disk, _ -> new ArrayList<>()).add(row);
        }
        List<Long> sizes = disks.values().stream()
                .flatMap(disk -> Stream.ofNullable(notes.largest(field, disk, value, format)))
                .toList();
        if (!sizes.isEmpty() && sizes.size() < disks.size()) {
            notes.add("Some merged rows state no " + field + ", so the total may be too small", rows, List.of());
        }
        if (sizes.size() > 1) {
            notes.add(
                    "The " + field + " of merged rows is added up, as that of separate disks",
                    rows,
                    sizes.stream().map(format).toList());
        }
        return sizes.isEmpty()
                ? null
                : sizes.stream().mapToLong(Long::longValue).sum();
    }

    private List<Long> values(List<VmRow> rows) {
        return rows.stream()
                .flatMap(row -> Stream.ofNullable(value.apply(row.vm())))
                .toList();
    }
}
