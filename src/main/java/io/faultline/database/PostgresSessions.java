package io.faultline.database;

import io.faultline.coordination.Deployment;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/// Opens the sessions of one server, and ends sessions that a frozen or disconnected server has left behind.
///
/// Sessions that do work are named `faultline SERVER-ID`, and the monitor's is `faultline-monitor SERVER-ID`.
final class PostgresSessions {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresSessions.class);
    private static final Duration MAX_RESPONSE_TIME = Duration.ofSeconds(5);
    private static final String SERVER_SESSION = "^faultline [0-9a-f]{16}$";

    /// Setting `synchronous_commit` even to its current value keeps a reloaded configuration from turning it
    /// off. The keepalives free the sessions of a dead machine after a minute.
    private static final String SESSION_SETTINGS = """
            select set_config('synchronous_commit',
                    coalesce(nullif(current_setting('synchronous_commit'), 'off'), 'on'), false),
                set_config('default_transaction_isolation', 'read committed', false),
                set_config('tcp_keepalives_idle', '30', false),
                set_config('tcp_keepalives_interval', '10', false),
                set_config('tcp_keepalives_count', '3', false)""";

    private static final String END_FROZEN_BLOCKERS = """
            with recursive blocker (pid) as (
                select unnest(pg_blocking_pids(pid)) from pg_stat_activity
                where application_name = :own and wait_event_type = 'Lock'
                union
                select unnest(pg_blocking_pids(pid)) from blocker)
            select pid, application_name, pg_terminate_backend(pid) as ended
            from pg_stat_activity join blocker using (pid)
            where datname = current_database() and usename = session_user
                and application_name ~ :server and application_name <> :own
                and (state like 'idle in transaction%' or wait_event in ('ClientRead', 'ClientWrite'))
                and state_change < clock_timestamp() - :millis * interval '1 millisecond'""";

    private final PostgresSettings settings;
    private final Deployment deployment;

    PostgresSessions(PostgresSettings settings, Deployment deployment) {
        this.settings = settings;
        this.deployment = deployment;
    }

    static JdbcClient sql(Connection connection) {
        return JdbcClient.create(new SingleConnectionDataSource(connection, true));
    }

    static void setTimeout(Connection connection, Duration timeout) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, (int) timeout.toMillis());
    }

    String workerName() {
        return "faultline " + deployment.serverId();
    }

    String monitorName() {
        return "faultline-monitor " + deployment.serverId();
    }

    /// Returns how long the database may take to answer a probe or a step of the sign-in.
    Duration responseTime() {
        return deployment.lease().compareTo(MAX_RESPONSE_TIME) < 0 ? deployment.lease() : MAX_RESPONSE_TIME;
    }

    /// Returns how long the monitor's session, and with it the version lock, outlives a silent server.
    Duration lockExpiry() {
        return deployment.lease().multipliedBy(3);
    }

    /// @param timeout how long to wait for the answer to a statement; zero for no limit
    Connection open(String name, Duration timeout) throws SQLException {
        Properties properties = settings.properties();
        properties.setProperty("ApplicationName", name);
        properties.setProperty("socketTimeout", Long.toString(responseTime().toSeconds()));
        Connection connection = DriverManager.getConnection(settings.url(), properties);
        try (Statement statement = connection.createStatement()) {
            statement.execute(SESSION_SETTINGS);
            setTimeout(connection, timeout);
            return connection;
        } catch (SQLException failure) {
            abort(connection);
            throw failure;
        }
    }

    /// Closes the socket without waiting for the database, which also wakes a thread that is reading from it.
    static void abort(Connection connection) {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException failure) {
            LOG.debug("A connection could not be aborted", failure);
        }
    }

    /// Ends the sessions of other servers that block ours and have waited for their client for half a lease.
    void endFrozenBlockers(JdbcClient monitor) {
        monitor.sql(END_FROZEN_BLOCKERS)
                .param("own", workerName())
                .param("server", SERVER_SESSION)
                .param("millis", deployment.lease().toMillis() / 2)
                .query(row -> {
                    if (row.getBoolean("ended")) {
                        LOG.warn(
                                "Ended database session {} of '{}': it blocked this server, and its own server had "
                                        + "not responded for half a lease. Its transaction was rolled back.",
                                row.getInt("pid"),
                                row.getString("application_name"));
                    }
                });
    }

    /// Ends this server's sessions from before an outage. PostgreSQL may not know that they are closed, and
    /// they may hold locks.
    void endOwnEarlierSessions(JdbcClient monitor) {
        monitor.sql("""
                        select pg_terminate_backend(pid) from pg_stat_activity
                        where application_name in (?, ?) and pid <> pg_backend_pid()""").params(workerName(), monitorName()).query(_ -> {});
    }

    /// Ends the sessions of servers that have lost the version lock, so that none can write when it resumes.
    /// The caller holds that lock exclusively.
    void endOtherServers(JdbcClient monitor) {
        monitor.sql("""
                        select pg_terminate_backend(pid) from pg_stat_activity
                        where datname = current_database() and usename = session_user
                            and application_name ~ ? and application_name <> ?""").params(SERVER_SESSION, workerName()).query(_ -> {});
    }
}
