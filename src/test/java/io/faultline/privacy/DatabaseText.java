package io.faultline.privacy;

import java.sql.Types;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Searches every text column of a database.
final class DatabaseText {

    private DatabaseText() {}

    /// Returns `table.column` for each column that contains one of the texts, ignoring case.
    static Set<String> columnsWith(JdbcClient sql, String... texts) {
        var found = new TreeSet<String>();
        for (String table : tables(sql)) {
            sql.sql("select * from " + table).query(row -> {
                var columns = row.getMetaData();
                for (int i = 1; i <= columns.getColumnCount(); i++) {
                    int type = columns.getColumnType(i);
                    String value = type == Types.VARCHAR || type == Types.CLOB ? row.getString(i) : null;
                    if (value != null
                            && Stream.of(texts).map(DatabaseText::lower).anyMatch(lower(value)::contains)) {
                        found.add(table + "." + lower(columns.getColumnLabel(i)));
                    }
                }
            });
        }
        return found;
    }

    static Map<String, Long> rowCounts(JdbcClient sql) {
        var counts = new TreeMap<String, Long>();
        for (String table : tables(sql)) {
            counts.put(
                    table,
                    sql.sql("select count(*) from " + table).query(Long.class).single());
        }
        return counts;
    }

    private static List<String> tables(JdbcClient sql) {
        return sql.sql("""
                        select lower(table_name) from information_schema.tables
                        where table_schema = current_schema and lower(table_name) <> 'flyway_schema_history'""").query((row, _) -> row.getString(1)).list();
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
