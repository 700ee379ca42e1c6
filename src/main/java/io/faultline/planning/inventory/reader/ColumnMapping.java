package io.faultline.planning.inventory.reader;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Which column of a VM table supplies each value. Values without a column are unknown.
public record ColumnMapping(Map<VmField, MappedColumn> columns) {

    /// The column from which a field is read.
    ///
    /// @param unit        ignored for a field without a unit, and for a cell that states its own
    /// @param unitGuessed whether the unit was inferred from the size of the values, which the import then notes
    public record MappedColumn(String heading, SizeUnit unit, boolean unitGuessed) {

        /// Among the changes to a mapping, makes a field unknown.
        public static final MappedColumn NONE = new MappedColumn("", SizeUnit.BYTES, false);
    }

    public static final ColumnMapping EMPTY = new ColumnMapping(Map.of());

    public ColumnMapping {
        columns = Collections.unmodifiableMap(new TreeMap<>(columns));
    }

    /// Returns this mapping with the changes. A column that they use no longer supplies its earlier field.
    ColumnMapping changedBy(ColumnMapping changes) {
        Map<VmField, MappedColumn> changed = new TreeMap<>(columns);
        changed.values().removeIf(column -> changes.headings().contains(column.heading()));
        changed.putAll(changes.columns);
        return new ColumnMapping(changed);
    }

    /// Returns the heading of a field; empty if it has no column.
    String heading(VmField field) {
        return columns.getOrDefault(field, MappedColumn.NONE).heading();
    }

    boolean has(VmField field) {
        return !heading(field).isEmpty();
    }

    List<String> headings() {
        return columns.values().stream().map(MappedColumn::heading).toList();
    }

    /// Returns whether the rows have names, or else enough other values of a VM to be numbered instead.
    public boolean identifiesVms() {
        return has(VmField.NAME) || (has(VmField.MEMORY) && has(VmField.PROCESSORS));
    }

    /// Returns a text such as `VM name from 'Server', Memory from 'RAM' in GB`.
    String describe() {
        return columns.entrySet().stream()
                .filter(entry -> has(entry.getKey()))
                .map(entry -> entry.getKey().title() + " from "
                        + ImportNotes.quote(entry.getValue().heading())
                        + (entry.getKey().hasUnit()
                                ? " in " + entry.getValue().unit().title()
                                : "")
                        + (entry.getKey() == VmField.WRITES ? "/s" : ""))
                .collect(Collectors.joining(", "));
    }
}
