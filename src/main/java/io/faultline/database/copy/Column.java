package io.faultline.database.copy;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import org.jspecify.annotations.Nullable;

/// A column of a [Table].
///
/// @param type from [Types], as H2 reports it
/// @param size the declared length of text or binary data
record Column(String name, int type, int size, boolean nullable, boolean identity) {
    boolean isText() {
        return type == Types.VARCHAR;
    }

    /// Reads a value as the same Java type from either database, without using the JVM's time zone.
    @Nullable
    Object read(ResultSet row, int index) throws SQLException {
        Object value = switch (type) {
            case Types.VARCHAR -> row.getString(index);
            case Types.SMALLINT, Types.INTEGER, Types.BIGINT -> row.getLong(index);
            case Types.BOOLEAN -> row.getBoolean(index);
            case Types.NUMERIC, Types.DECIMAL -> row.getBigDecimal(index);
            case Types.DOUBLE -> row.getDouble(index);
            case Types.VARBINARY -> row.getBytes(index);
            case Types.DATE -> row.getObject(index, LocalDate.class);
            case Types.TIMESTAMP -> row.getObject(index, LocalDateTime.class);
            case Types.TIMESTAMP_WITH_TIMEZONE -> row.getObject(index, OffsetDateTime.class);
            default -> throw new SQLException("The column " + name + " has the unsupported JDBC type " + type);
        };
        return row.wasNull() ? null : value;
    }

    /// Encodes a value so that it has the same bytes in both databases. PostgreSQL keeps no UTC offset.
    static byte[] encode(Object value) {
        return switch (value) {
            case byte[] bytes -> bytes;
            case String text -> storable(text).getBytes(StandardCharsets.UTF_8);
            case OffsetDateTime time -> encode(time.toInstant());
            case BigDecimal number -> encode(number.stripTrailingZeros().toPlainString());
            default -> value.toString().getBytes(StandardCharsets.UTF_8);
        };
    }

    /// Replaces what PostgreSQL cannot store in text, NUL and unpaired surrogates, with U+FFFD.
    static String storable(String text) {
        int checked = 0;
        while (checked < text.length() && !isInvalid(text.charAt(checked))) {
            checked++;
        }
        if (checked == text.length()) {
            return text;
        }
        var replaced = new StringBuilder(text.length());
        text.codePoints().forEach(point -> replaced.appendCodePoint(isInvalid(point) ? 0xFFFD : point));
        return replaced.toString();
    }

    private static boolean isInvalid(int codePoint) {
        return codePoint == 0 || (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE);
    }
}
