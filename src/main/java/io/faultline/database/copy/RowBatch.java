package io.faultline.database.copy;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Executes one statement for many rows, in batches of limited size.
final class RowBatch implements AutoCloseable {
    private static final int MAX_ROWS = 512;
    private static final long MAX_CHARACTERS = 4_000_000;

    private final PreparedStatement statement;
    private final List<Column> parameters;
    private long rows;
    private long characters;

    RowBatch(Connection database, String sql, List<Column> parameters) throws SQLException {
        this.statement = database.prepareStatement(sql);
        this.parameters = parameters;
    }

    void add(List<@Nullable Object> values) throws SQLException {
        for (int index = 0; index < values.size(); index++) {
            Object value = values.get(index);
            if (value == null) {
                statement.setNull(index + 1, parameters.get(index).type());
                continue;
            }
            statement.setObject(index + 1, value);
            characters += switch (value) {
                case String text -> text.length();
                case byte[] bytes -> bytes.length;
                default -> 0;
            };
        }
        statement.addBatch();
        if (++rows % MAX_ROWS == 0 || characters >= MAX_CHARACTERS) {
            flush();
        }
    }

    /// Returns how many rows have been added.
    long rows() {
        return rows;
    }

    void flush() throws SQLException {
        statement.executeBatch();
        characters = 0;
    }

    @Override
    public void close() throws SQLException {
        statement.close();
    }
}
