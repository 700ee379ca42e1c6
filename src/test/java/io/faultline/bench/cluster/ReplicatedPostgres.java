package io.faultline.bench.cluster;

import io.faultline.testing.PostgresServer;
import java.io.IOException;
import java.time.Duration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// A primary PostgreSQL server and, when a fault needs one, a standby. They swap their two ports at each failover.
final class ReplicatedPostgres implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private volatile PostgresServer primary = PostgresServer.start("fsync=on");
    private final String database = primary.newDatabase().replaceAll(".*/|\\?.*", "");
    private int standbyPort;

    ReplicatedPostgres(int standbyPort) {
        this.standbyPort = standbyPort;
    }

    PostgresServer primary() {
        return primary;
    }

    /// Returns a URL that lists both ports.
    String url() {
        return primary.url(database).replace("/" + database, ",127.0.0.1:" + standbyPort + "/" + database);
    }

    /// Returns a stopped standby, which lacks everything that is committed from now on.
    PostgresServer createStandby() throws IOException {
        return primary.copyAsStandby(standbyPort);
    }

    /// Starts the standby, and waits until commits depend on it.
    void synchronize(PostgresServer standby) throws IOException, InterruptedException {
        standby.resume();
        requireStandby(true);
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (count(primary, "pg_stat_replication where sync_state = 'sync' and state = 'streaming'") == 0) {
            if (System.nanoTime() > deadline) {
                throw new IOException("The standby did not become synchronous.");
            }
            Thread.sleep(100);
        }
    }

    /// Sets whether commits wait for a standby. They hang while there is none.
    void requireStandby(boolean required) {
        primary.configure("synchronous_standby_names", required ? "*" : "");
    }

    /// Replaces the primary, which has crashed, with a running standby.
    void promote(PostgresServer standby) {
        primary.close();
        standbyPort = primary.port();
        primary = standby;
        standby.promote();
    }

    long countCommands(PostgresServer server) {
        return count(server, "attempt_line");
    }

    private long count(PostgresServer server, String rows) {
        return JdbcClient.create(new DriverManagerDataSource(server.url(database)))
                .sql("select count(*) from " + rows)
                .query(Long.class)
                .single();
    }

    @Override
    public void close() {
        primary.close();
    }
}
