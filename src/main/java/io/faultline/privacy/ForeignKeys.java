package io.faultline.privacy;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/// Reads from the database which columns refer to a table. The schema does not change while the server runs.
@Component
final class ForeignKeys {

    /// A foreign key of one column.
    ///
    /// @param target the column that it refers to
    /// @param dependent whether the referring row is deleted with its target; otherwise the column becomes null
    record Reference(String table, String column, String target, boolean dependent) {}

    private final JdbcTemplate jdbc;
    private final Map<String, List<Reference>> byTable = new ConcurrentHashMap<>();

    ForeignKeys(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the references to a table. Keys of several columns are left out; they must cascade.
    List<Reference> to(String table) {
        ConnectionCallback<List<Reference>> read = connection -> read(connection, table);
        return byTable.computeIfAbsent(table, _ -> Objects.requireNonNull(jdbc.execute(read)));
    }

    private static List<Reference> read(Connection connection, String table) throws SQLException {
        DatabaseMetaData schema = connection.getMetaData();
        String name = schema.storesUpperCaseIdentifiers() ? table.toUpperCase(Locale.ROOT) : table;
        var byKey = new TreeMap<String, List<Reference>>();
        try (ResultSet keys = schema.getExportedKeys(connection.getCatalog(), connection.getSchema(), name)) {
            while (keys.next()) {
                String from = keys.getString("FKTABLE_NAME");
                String column = keys.getString("FKCOLUMN_NAME");
                boolean dependent = keys.getInt("DELETE_RULE") == DatabaseMetaData.importedKeyCascade
                        || !isNullable(connection, from, column);
                byKey.computeIfAbsent(lower(from + " " + keys.getString("FK_NAME")), _ -> new ArrayList<>())
                        .add(new Reference(
                                lower(from), lower(column), lower(keys.getString("PKCOLUMN_NAME")), dependent));
            }
        }
        return byKey.values().stream()
                .filter(columns -> columns.size() == 1)
                .map(List::getFirst)
                .toList();
    }

    private static boolean isNullable(Connection connection, String table, String column) throws SQLException {
        try (ResultSet found =
                connection.getMetaData().getColumns(connection.getCatalog(), connection.getSchema(), table, column)) {
            return found.next() && found.getInt("NULLABLE") == DatabaseMetaData.columnNullable;
        }
    }

    private static String lower(String identifier) {
        return identifier.toLowerCase(Locale.ROOT);
    }
}
