package io.faultline.database.copy;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Reads the tables of an H2 database, and orders them so that a row is inserted after those that it refers
/// to.
final class TableLayout {
    private record Reference(Column column, String table) {}

    private record Definition(String name, List<Column> columns, List<Column> key, List<Reference> references) {
        /// Returns the columns that refer to one of these tables.
        List<Column> referringTo(Set<String> tables) {
            return references.stream()
                    .filter(reference -> tables.contains(reference.table()))
                    .map(Reference::column)
                    .distinct()
                    .toList();
        }
    }

    private TableLayout() {}

    static List<Table> read(Connection h2, Set<String> excluded) throws SQLException {
        DatabaseMetaData metadata = h2.getMetaData();
        Map<String, Definition> remaining = new TreeMap<>();
        try (ResultSet tables = metadata.getTables(null, "PUBLIC", "%", new String[] {"BASE TABLE"})) {
            while (tables.next()) {
                String name = tables.getString("TABLE_NAME");
                if (!excluded.contains(lower(name))) {
                    remaining.put(lower(name), define(metadata, name));
                }
            }
        }
        List<Table> ordered = new ArrayList<>();
        while (!remaining.isEmpty()) {
            Set<String> later = remaining.keySet();
            // A self-reference or a cycle is broken at columns that may be null for a while.
            Definition next = remaining.values().stream()
                    .filter(table -> table.referringTo(later).stream()
                            .allMatch(
                                    column -> column.nullable() && !table.key().isEmpty()))
                    .min(Comparator.comparingInt(
                            table -> table.referringTo(later).size()))
                    .orElseThrow(() -> new SQLException("These tables have a cycle of required references: " + later));
            ordered.add(new Table(next.name(), next.columns(), next.key(), next.referringTo(later)));
            remaining.remove(next.name());
        }
        return ordered;
    }

    private static Definition define(DatabaseMetaData metadata, String table) throws SQLException {
        List<Column> columns = new ArrayList<>();
        String pattern = table.replace("_", metadata.getSearchStringEscape() + "_");
        try (ResultSet found = metadata.getColumns(null, "PUBLIC", pattern, "%")) {
            while (found.next()) {
                columns.add(new Column(
                        lower(found.getString("COLUMN_NAME")),
                        found.getInt("DATA_TYPE"),
                        found.getInt("COLUMN_SIZE"),
                        found.getInt("NULLABLE") == DatabaseMetaData.columnNullable,
                        "YES".equals(found.getString("IS_AUTOINCREMENT"))));
            }
        }
        List<Column> key = new ArrayList<>();
        try (ResultSet found = metadata.getPrimaryKeys(null, "PUBLIC", table)) {
            while (found.next()) {
                key.add(named(columns, found.getString("COLUMN_NAME")));
            }
        }
        List<Reference> references = new ArrayList<>();
        try (ResultSet found = metadata.getImportedKeys(null, "PUBLIC", table)) {
            while (found.next()) {
                references.add(new Reference(
                        named(columns, found.getString("FKCOLUMN_NAME")), lower(found.getString("PKTABLE_NAME"))));
            }
        }
        return new Definition(lower(table), columns, key, references);
    }

    private static Column named(List<Column> columns, String name) {
        return columns.stream()
                .filter(column -> column.name().equals(lower(name)))
                .findFirst()
                .orElseThrow();
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
