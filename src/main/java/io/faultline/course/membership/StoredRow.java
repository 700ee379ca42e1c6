package io.faultline.course.membership;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Columns of a database row as text, so that the undo log can hold them as JSON.
record StoredRow(List<Value> values) {

    /// The value of one column.
    ///
    /// @param type a constant of [Types]
    record Value(String column, int type, @Nullable String text) {

        @Nullable
        Object parameter() {
            if (text == null) {
                return null;
            }
            return switch (type) {
                case Types.BIGINT, Types.INTEGER, Types.SMALLINT -> Long.valueOf(text);
                case Types.NUMERIC, Types.DECIMAL, Types.DOUBLE -> new BigDecimal(text);
                case Types.BOOLEAN, Types.BIT -> Boolean.valueOf(text);
                case Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE -> OffsetDateTime.parse(text);
                default -> text;
            };
        }
    }

    static StoredRow read(ResultSet row) throws SQLException {
        var columns = row.getMetaData();
        var values = new ArrayList<Value>();
        for (int i = 1; i <= columns.getColumnCount(); i++) {
            int type = columns.getColumnType(i);
            Object value = type == Types.TIMESTAMP || type == Types.TIMESTAMP_WITH_TIMEZONE
                    ? row.getObject(i, OffsetDateTime.class)
                    : row.getObject(i);
            String name = columns.getColumnLabel(i).toLowerCase(Locale.ROOT);
            values.add(new Value(name, type, value == null ? null : value.toString()));
        }
        return new StoredRow(List.copyOf(values));
    }

    static StoredRow ofId(String column, long id) {
        return new StoredRow(List.of(new Value(column, Types.BIGINT, String.valueOf(id))));
    }

    StoredRow only(List<String> columns) {
        return new StoredRow(values.stream()
                .filter(value -> columns.contains(value.column()))
                .toList());
    }

    StoredRow with(String column, long id) {
        return new StoredRow(Stream.concat(values.stream(), ofId(column, id).values().stream())
                .toList());
    }

    Optional<Long> number(String column) {
        return only(List.of(column)).values().stream()
                .flatMap(value -> Stream.ofNullable(value.text()))
                .map(Long::valueOf)
                .findFirst();
    }

    /// Returns `a = ? and b = ?`, for [#parameters].
    String condition() {
        return values.stream().map(value -> value.column() + " = ?").collect(Collectors.joining(" and "));
    }

    String insertInto(String table) {
        return "insert into " + table + " ("
                + values.stream().map(Value::column).collect(Collectors.joining(", "))
                + ") values (" + String.join(", ", Collections.nCopies(values.size(), "?")) + ")";
    }

    List<@Nullable Object> parameters() {
        List<@Nullable Object> parameters = new ArrayList<>();
        values.forEach(value -> parameters.add(value.parameter()));
        return parameters;
    }
}
