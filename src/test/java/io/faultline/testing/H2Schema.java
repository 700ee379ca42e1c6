package io.faultline.testing;

import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.h2.jdbcx.JdbcDataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/// Creates the current schema in an empty H2 database. Repeating its statements is much faster than migrating.
public final class H2Schema {

    /// Kept apart, because H2 tokenizes the rest of a script again after each of its statements.
    private static final String[] STATEMENTS = migrateOnce();

    private H2Schema() {}

    public static <T extends DataSource> T create(T empty) {
        new JdbcTemplate(empty).batchUpdate(STATEMENTS);
        return empty;
    }

    private static String[] migrateOnce() {
        var source = new JdbcDataSource();
        source.setURL("jdbc:h2:mem:schema-template;DB_CLOSE_DELAY=-1");
        Flyway.configure().dataSource(source).load().migrate();
        return new JdbcTemplate(source)
                .queryForList("script nopasswords nosettings", String.class).stream()
                        .filter(statement -> statement != null && !statement.startsWith("CREATE USER"))
                        .toArray(String[]::new);
    }
}
