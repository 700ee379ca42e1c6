package io.faultline.database.copy;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A table that has the same columns in both databases. Names are in lower case and are used without quotes.
///
/// @param key the columns of the primary key
/// @param deferred columns that refer to this table or to a later one, and are set after all rows are inserted
record Table(String name, List<Column> columns, List<Column> key, List<Column> deferred) {
    /// Limits the rows that are fetched at once, assuming that every value has its declared length.
    private static final long CHARACTERS_PER_FETCH = 32_000_000;

    private static final int MAX_ROWS_PER_FETCH = 1000;

    /// Receives the values of one row.
    interface RowHandler {
        void accept(List<@Nullable Object> values) throws SQLException;
    }

    /// Streams the given columns of every row. On PostgreSQL, streaming needs an open transaction.
    void scan(Connection database, List<Column> selected, RowHandler handler) throws SQLException {
        long width = selected.stream()
                .mapToLong(column -> column.isText() || column.type() == Types.VARBINARY ? column.size() : 8)
                .sum();
        try (Statement select = database.createStatement()) {
            select.setFetchSize(Math.clamp(CHARACTERS_PER_FETCH / width, 1, MAX_ROWS_PER_FETCH));
            try (ResultSet rows = select.executeQuery("select " + join(selected, "", ", ") + " from " + name)) {
                while (rows.next()) {
                    List<@Nullable Object> values = new ArrayList<>(selected.size());
                    for (Column column : selected) {
                        values.add(column.read(rows, values.size() + 1));
                    }
                    handler.accept(values);
                }
            }
        }
    }

    /// Lists the names of columns for an SQL statement, each followed by `suffix`.
    static String join(List<Column> columns, String suffix, String separator) {
        return columns.stream().map(column -> column.name() + suffix).collect(Collectors.joining(separator));
    }
}
