package io.faultline.testing;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/// Our tables on PostgreSQL, empty for each test that asks: one test has them at a time. The tests of tables run on H2,
/// and once more with `-Dfaultline.database=postgresql`.
public final class Postgres {
    private static @Nullable DataSource ours;

    private Postgres() {}

    public static boolean isWanted() {
        return "postgresql".equals(System.getProperty("faultline.database"));
    }

    public static synchronized DataSource empty() {
        if (ours == null) {
            var config = new HikariConfig();
            config.setJdbcUrl(PostgresServer.shared().newMigratedDatabase());
            ours = new HikariDataSource(config);
        }
        var sql = new JdbcTemplate(ours);
        var tables = sql.queryForList("""
                select table_name from information_schema.tables
                where table_schema = 'public' and table_name <> 'flyway_schema_history'""", String.class);
        sql.execute("truncate table " + String.join(", ", tables) + " restart identity");
        return ours;
    }
}
