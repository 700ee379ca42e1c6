package io.faultline.testing;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/// Our tables on PostgreSQL, empty for each test that asks: one test has them at a time. The tests of tables run on H2,
/// and once more with `-Dfaultline.database=postgresql`.
public final class Postgres {
    /// Faster than `truncate`, which creates new files for every table and index. The role turns foreign keys off.
    private static final String EMPTY_TABLES = """
            do $$
            declare name text;
            begin
                set local session_replication_role = replica;
                for name in select tablename from pg_tables
                        where schemaname = 'public' and tablename <> 'flyway_schema_history' loop
                    execute format('delete from %I', name);
                end loop;
                perform setval(seqrelid, seqstart, false) from pg_sequence;
            end $$""";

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
        new JdbcTemplate(ours).execute(EMPTY_TABLES);
        return ours;
    }
}
