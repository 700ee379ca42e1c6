package io.faultline.planning.inventory.reader;

import io.faultline.source.table.SourceTable;
import io.faultline.source.table.TableRow;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A table with its header, its first rows and the mapping that they suggest.
record MappedTable(SourceTable source, TableHeader header, TablePreview preview, ColumnMapping proposal) {

    /// Finds the header below any title rows. Returns empty for a table without entries.
    static Optional<MappedTable> of(SourceTable source, List<TableRow> head) {
        TableRow best = null;
        long bestRank = -1;
        for (TableRow row : head) {
            if (row.number() < 0) {
                // The property names of JSON objects.
                return Optional.of(below(new TableHeader(row.number(), row.texts()), source, head));
            }
            List<String> texts = row.texts();
            long filled = texts.stream().filter(text -> !text.isEmpty()).count();
            int known = VmField.countIn(texts);
            // One known word may be a value or a title, so it only counts in the first row.
            long rank =
                    (known > 1 ? known * 10_000L : 0) + filled + (known == 1 && best == null && filled > 1 ? 5_000 : 0);
            if (rank > bestRank) {
                best = row;
                bestRank = rank;
            }
        }
        if (best == null) {
            return Optional.empty();
        }
        int score = VmField.countIn(best.texts());
        boolean headless = score < 2
                && best.texts().stream()
                        .anyMatch(text -> !CellNumber.parse(text).meanings().isEmpty());
        var header = headless
                ? new TableHeader(0, Collections.nCopies(best.texts().size(), ""))
                : new TableHeader(best.number(), best.texts());
        return Optional.of(below(header, source, head))
                .filter(table -> !table.preview.rows().isEmpty());
    }

    static MappedTable below(TableHeader header, SourceTable source, List<TableRow> head) {
        List<List<String>> rows = head.stream()
                .filter(row -> row.number() > header.row() && !TableCursor.isRule(row))
                .map(row -> IntStream.range(0, header.titles().size())
                        .mapToObj(row::text)
                        .toList())
                .toList();
        var preview = new TablePreview(source.label(), List.copyOf(header.titles()), rows);
        return new MappedTable(source, header, preview, preview.proposal());
    }

    /// Returns the name of the sheet or array, or of the file without its folder.
    String name() {
        return InventoryFile.withoutFolder(source.name());
    }

    boolean seemsToListVms() {
        return proposal.identifiesVms() && TableDoubts.of(this, proposal, false).isEmpty();
    }

    /// Returns a higher number for a table that is more likely the list of VMs.
    int rank() {
        long sizes = Stream.of(VmField.MEMORY, VmField.PROCESSORS)
                .filter(proposal::has)
                .count();
        boolean named = name().matches("(?i)(all)?[ _-]?(vms?|virtual[ _-]?machines?|servers?)[ _-]?(list|inventory)?");
        return (int) sizes * 300
                + (seemsToListVms() ? 400 : 0)
                + (source.hidden() ? 0 : 100)
                + (proposal.has(VmField.NAME) ? 50 : 0)
                + (named ? 20 : 0)
                + proposal.columns().size();
    }

    /// Returns whether another table continues this list.
    boolean isContinuedBy(MappedTable other) {
        boolean alike = preview.headings().equals(other.preview.headings())
                || (proposal.has(VmField.MEMORY) && proposal.equals(other.proposal));
        return alike && source.hidden() == other.source.hidden() && seemsToListVms() == other.seemsToListVms();
    }
}
