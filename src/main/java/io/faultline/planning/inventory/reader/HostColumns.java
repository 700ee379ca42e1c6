package io.faultline.planning.inventory.reader;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the columns of a host table by a tool's own headings, or else by those of [HostField].
final class HostColumns {
    /// The most memory that a host is taken to have, in GB, when the unit is guessed.
    private static final int MOST_GIGABYTES = 8_000;

    private final TableCursor table;
    private final TablePreview preview;
    private final List<String> guesses = new ArrayList<>();

    HostColumns(TableCursor table) {
        this.table = table;
        preview = table.preview();
    }

    int find(HostField field, String... headings) {
        if (table.header().hasAny(headings)) {
            return table.column(headings);
        }
        Optional<String> found = field.findIn(preview);
        found.ifPresent(heading -> guesses.add(field.title() + " from " + ImportNotes.quote(heading)));
        return found.map(table::column).orElse(TableHeader.ABSENT);
    }

    int cluster() {
        ColumnMapping proposal = preview.proposal();
        return proposal.has(VmField.CLUSTER) ? table.column(proposal.heading(VmField.CLUSTER)) : TableHeader.ABSENT;
    }

    TableCursor.SizeColumn memory() {
        String[] megabytes = {"# Memory", "vHostMemorySize", "Memory MiB"};
        int index = find(HostField.MEMORY, "Memory (KiB)", "# Memory", "vHostMemorySize", "Memory MiB");
        if (index == TableHeader.ABSENT || index == table.column(megabytes)) {
            return table.sizeColumn(TableCursor.Measure.MEMORY, SizeUnit.MB, true, megabytes);
        }
        String heading = preview.headings().get(index);
        ColumnMapping.MappedColumn column = preview.column(VmField.MEMORY, heading);
        if (column.unitGuessed()) {
            double largest = preview.values(heading).stream()
                    .flatMap(text -> CellNumber.parse(text).meanings().stream())
                    .mapToDouble(BigDecimal::doubleValue)
                    .max()
                    .orElse(0);
            SizeUnit unit = Stream.of(SizeUnit.GB, SizeUnit.MB, SizeUnit.KB)
                    .filter(one -> largest * one.bytes() / SizeUnit.GB.bytes() <= MOST_GIGABYTES)
                    .findFirst()
                    .orElse(SizeUnit.BYTES);
            column = new ColumnMapping.MappedColumn(heading, unit, true);
        }
        return MappedValues.sizeColumn(table, VmField.MEMORY, column);
    }

    void noteGuesses() {
        if (!guesses.isEmpty()) {
            table.noteTable("Read the hosts' " + String.join(", ", guesses) + ".");
        }
    }
}
