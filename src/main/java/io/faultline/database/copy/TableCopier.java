package io.faultline.database.copy;

import io.faultline.units.Units;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/// Copies all rows between an H2 and a PostgreSQL database that have the same tables. It streams them, so its
/// memory does not grow with the data, and it leaves transactions to the caller.
public final class TableCopier {
    private static final int ROWS_PER_PROGRESS_LINE = 100_000;

    private final Connection source;
    private final Connection target;
    private final boolean toH2;
    private final List<Table> tables;
    private final Consumer<String> progress;
    private final Set<String> widened = new HashSet<>();
    private final SortedSet<String> tablesWithReplacedText = new TreeSet<>();

    /// Reads the layout of the tables from whichever side is H2.
    ///
    /// @param excluded tables that are not copied, in lower case
    /// @param progress receives lines for the user, including one for each value that had to be changed
    public TableCopier(Connection source, Connection target, Set<String> excluded, Consumer<String> progress)
            throws SQLException {
        this.source = source;
        this.target = target;
        this.toH2 = "H2".equals(target.getMetaData().getDatabaseProductName());
        this.tables = TableLayout.read(toH2 ? target : source, excluded);
        this.progress = progress;
    }

    /// Returns the tables that are copied, each after those that it requires.
    public List<String> tableNames() {
        return tables.stream().map(Table::name).toList();
    }

    /// Returns the tables in which [#copy] has replaced characters that PostgreSQL cannot store.
    public List<String> tablesWithReplacedText() {
        return List.copyOf(tablesWithReplacedText);
    }

    /// Copies the rows into empty tables, and lets each identity column continue where it was in the source.
    public void copy() throws SQLException {
        for (Table table : tables) {
            insertRows(table);
        }
        for (Table table : tables) {
            if (!table.deferred().isEmpty()) {
                setDeferredColumns(table);
            }
            for (Column column : table.columns()) {
                if (column.identity()) {
                    restartIdentity(table, column);
                }
            }
        }
    }

    /// Reads both databases again, and compares the row count and a checksum of all values of each table.
    ///
    /// @return the number of rows
    /// @throws SQLException naming the first table that differs
    public long verify() throws SQLException {
        long rows = 0;
        for (Table table : tables) {
            var expected = TableChecksum.of(table, source);
            var actual = TableChecksum.of(table, target);
            if (!actual.equals(expected)) {
                throw new SQLException("Verification failed: the copy of the table " + table.name() + " has "
                        + (actual.rows() == expected.rows()
                                ? "different values"
                                : actual.rows() + " rows instead of " + expected.rows()));
            }
            rows += expected.rows();
        }
        return rows;
    }

    private void insertRows(Table table) throws SQLException {
        List<Column> columns = table.columns();
        String sql = "insert into " + table.name() + " (" + Table.join(columns, "", ", ") + ") values ("
                + String.join(", ", Collections.nCopies(columns.size(), "?")) + ")";
        try (var batch = new RowBatch(target, sql, columns)) {
            table.scan(source, columns, values -> {
                for (int index = 0; index < columns.size(); index++) {
                    Column column = columns.get(index);
                    if (values.get(index) instanceof String text) {
                        values.set(index, fit(table, column, text, values));
                    }
                    if (table.deferred().contains(column)) {
                        values.set(index, null);
                    }
                }
                batch.add(values);
                if (batch.rows() % ROWS_PER_PROGRESS_LINE == 0) {
                    progress.accept("  " + table.name() + ": " + Units.count(batch.rows()) + " rows so far");
                }
            });
            batch.flush();
            if (batch.rows() > 0) {
                progress.accept("  " + table.name() + ": " + Units.count(batch.rows())
                        + (batch.rows() == 1 ? " row" : " rows"));
            }
        }
    }

    /// Returns the text as the target can store it.
    private String fit(Table table, Column column, String text, List<@Nullable Object> row) {
        // PostgreSQL measures text in code points and H2 in UTF-16 units, so H2 may need up to twice the length.
        if (toH2 && text.length() > column.size() && widened.add(table.name() + "." + column.name())) {
            sql(target)
                    .execute("alter table " + table.name() + " alter column " + column.name()
                            + " set data type varchar(" + 2 * column.size() + ")");
        }
        String storable = Column.storable(text);
        if (!storable.equals(text)) {
            tablesWithReplacedText.add(table.name());
            String key = table.key().stream()
                    .map(part -> part.name() + " = " + row.get(table.columns().indexOf(part)))
                    .collect(Collectors.joining(", "));
            progress.accept("Warning: Replaced characters that PostgreSQL cannot store with U+FFFD in table "
                    + table.name() + ", column " + column.name() + ", row " + Column.storable(key) + ".");
        }
        return storable;
    }

    private void setDeferredColumns(Table table) throws SQLException {
        List<Column> columns =
                Stream.concat(table.deferred().stream(), table.key().stream()).toList();
        String sql = "update " + table.name() + " set " + Table.join(table.deferred(), " = ?", ", ") + " where "
                + Table.join(table.key(), " = ?", " and ");
        try (var batch = new RowBatch(target, sql, columns)) {
            table.scan(source, columns, values -> {
                if (values.subList(0, table.deferred().size()).stream().anyMatch(Objects::nonNull)) {
                    List<@Nullable Object> storable = new ArrayList<>();
                    for (Object value : values) {
                        storable.add(value instanceof String text ? Column.storable(text) : value);
                    }
                    batch.add(storable);
                }
            });
            batch.flush();
        }
    }

    /// The highest ID is not enough: the ID of a deleted row may still be in an audit log or a bookmark.
    private void restartIdentity(Table table, Column column) {
        String counter = toH2
                ? "select last_value + case when is_called then 1 else 0 end from "
                        + sql(source)
                                .queryForObject(
                                        "select pg_get_serial_sequence(?, ?)",
                                        String.class,
                                        table.name(),
                                        column.name())
                : "select identity_base from information_schema.columns where table_schema = 'PUBLIC'"
                        + " and lower(table_name) = '" + table.name() + "' and lower(column_name) = '" + column.name()
                        + "'";
        Long next = sql(source)
                .queryForObject(
                        "select greatest((" + counter + "), coalesce(max(" + column.name() + "), 0) + 1) from "
                                + table.name(),
                        Long.class);
        // Unlike setval, this is undone by a rollback.
        sql(target).execute("alter table " + table.name() + " alter column " + column.name() + " restart with " + next);
    }

    private static JdbcTemplate sql(Connection database) {
        return new JdbcTemplate(new SingleConnectionDataSource(database, true));
    }
}
