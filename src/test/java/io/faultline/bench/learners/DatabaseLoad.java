package io.faultline.bench.learners;

import io.faultline.testing.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// Measures the load on a PostgreSQL database by PostgreSQL's own counters.
public final class DatabaseLoad {
    /// A version without the column `wal_sync` gives null for it, and the counter is left out.
    private static final String COUNTERS = """
            select xact_commit + xact_rollback as "transactions", tup_inserted as "rows inserted",
                   tup_updated as "rows updated", tup_deleted as "rows deleted",
                   pg_wal_lsn_diff(pg_current_wal_lsn(), '0/0') as "WAL bytes",
                   (select (to_jsonb(wal) ->> 'wal_sync')::numeric from pg_stat_wal wal) as "WAL syncs",
                   pg_database_size(datname) as "growth, bytes"
            from pg_stat_database where datname = current_database()""";

    /// Linux counts processor time in hundredths of a second.
    private static final int MILLIS_PER_TICK = 10;

    private final String url;
    private final JdbcTemplate sql;
    /// Another database of the same server, so that the measured one has no extension.
    private final JdbcTemplate administration;

    private final ProcessHandle postmaster;
    private final boolean countsStatements;
    private Map<String, Double> atStart = Map.of();
    private long startNanos;

    private DatabaseLoad(PostgresServer server, JdbcTemplate administration, boolean countsStatements)
            throws IOException {
        this.url = server.newDatabase();
        this.sql = new JdbcTemplate(new DriverManagerDataSource(url));
        this.administration = administration;
        this.postmaster = server.process();
        this.countsStatements = countsStatements;
    }

    /// Creates the database to measure. If `pg_stat_statements` is installed, the server is restarted to load it.
    public static DatabaseLoad prepare(PostgresServer server) throws IOException {
        var administration = new JdbcTemplate(new DriverManagerDataSource(server.url("postgres")));
        boolean available = !administration
                .queryForList("select 1 from pg_available_extensions where name = 'pg_stat_statements'")
                .isEmpty();
        if (available) {
            administration.execute("alter system set shared_preload_libraries = 'pg_stat_statements'");
            administration.execute("create extension pg_stat_statements");
            server.crash();
            server.resume();
        }
        return new DatabaseLoad(server, administration, available);
    }

    public String url() {
        return url;
    }

    public void start() {
        atStart = read();
        startNanos = System.nanoTime();
    }

    /// Returns the increase of each counter per second, by its name.
    public Map<String, Double> ratesSinceStart() {
        Map<String, Double> rates = read();
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        rates.replaceAll((name, value) -> (value - Objects.requireNonNull(atStart.get(name))) / seconds);
        return rates;
    }

    private Map<String, Double> read() {
        Map<String, Double> counters = new LinkedHashMap<>();
        if (countsStatements) {
            addAll(administration, "select sum(calls) as statements from pg_stat_statements", counters);
        }
        addAll(sql, COUNTERS, counters);
        counters.put("CPU, ms", (double) processorMillis());
        return counters;
    }

    private static void addAll(JdbcTemplate database, String query, Map<String, Double> counters) {
        database.queryForMap(query).forEach((name, value) -> {
            if (value instanceof Number number) {
                counters.put(name, number.doubleValue());
            }
        });
    }

    private long processorMillis() {
        return endedProcessMillis()
                + Stream.concat(Stream.of(postmaster), postmaster.children())
                        .mapToLong(process ->
                                new Footprint(process).processorTime().toMillis())
                        .sum();
    }

    /// Returns the time of autovacuum workers and connections that have ended, which only Linux reports.
    private long endedProcessMillis() {
        Path file = Path.of("/proc", Long.toString(postmaster.pid()), "stat");
        if (!Files.exists(file)) {
            return 0;
        }
        try {
            String stat = Files.readString(file);
            // The fields after the name start with number 3; cutime and cstime are numbers 16 and 17.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) * MILLIS_PER_TICK;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
