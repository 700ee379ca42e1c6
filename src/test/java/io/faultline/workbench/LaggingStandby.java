package io.faultline.workbench;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.core.JdbcTemplate;

/// A copy of what is stored about the running attempts. Promoting it loses every later change of those rows.
@NullMarked
final class LaggingStandby {
    private static final List<String> TABLES =
            List.of("attempt_line", "attempt_mark", "attempt_typed", "attempt_check", "attempt_lease");

    private final JdbcTemplate sql;

    LaggingStandby(JdbcTemplate sql) {
        this.sql = sql;
        TABLES.forEach(table -> sql.execute("create table standby_" + table + " as select * from " + table));
    }

    void promote() {
        for (String table : TABLES) {
            sql.update("delete from " + table);
            sql.update("insert into " + table + " select * from standby_" + table);
            sql.execute("drop table standby_" + table);
        }
        sql.update("update attempt set handed_in_at = null, handed_in_micros = null, receipt = null, replaced = false");
    }
}
