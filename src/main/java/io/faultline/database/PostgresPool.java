package io.faultline.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.jdbc.datasource.AbstractDataSource;

/// The pooled connections from one outage to the next. Each is opened only while the monitor holds the version
/// lock on the same PostgreSQL server.
final class PostgresPool {
    /// One of them is kept by the change feed. The monitor's connection is additional.
    static final int MAX_CONNECTIONS = 16;

    private static final int MIN_IDLE = 4;

    /// Short, so that a waiting caller notices an outage.
    private static final Duration BORROW_TIMEOUT = Duration.ofMillis(500);

    /// The monitor detects an outage much sooner. This covers the loss of a single connection.
    private static final Duration STATEMENT_TIMEOUT = Duration.ofMinutes(5);

    private final PostgresSessions sessions;
    private final HikariDataSource pool;
    private final List<Connection> opened = new ArrayList<>();
    private boolean closed;

    PostgresPool(PostgresSessions sessions) {
        this.sessions = sessions;
        var config = new HikariConfig();
        config.setDataSource(new Source());
        config.setMaximumPoolSize(MAX_CONNECTIONS);
        config.setMinimumIdle(MIN_IDLE);
        config.setConnectionTimeout(BORROW_TIMEOUT.toMillis());
        config.setValidationTimeout(sessions.responseTime().toMillis());
        config.setInitializationFailTimeout(-1);
        pool = new HikariDataSource(config);
    }

    /// @throws java.sql.SQLTransientConnectionException if no connection became free within half a second
    Connection borrow() throws SQLException {
        return pool.getConnection();
    }

    HikariDataSource hikari() {
        return pool;
    }

    /// Closes every connection at once, including those in use, whose callers get an exception.
    synchronized void abort() {
        closed = true;
        opened.forEach(PostgresSessions::abort);
        // Closing the pool waits for a connection attempt to end.
        Thread.ofPlatform().daemon().name("database-pool-close").start(pool::close);
    }

    private synchronized void register(Connection connection) throws SQLException {
        if (closed) {
            throw new SQLException("The pool is closed.");
        }
        for (var each = opened.iterator(); each.hasNext(); ) {
            if (each.next().isClosed()) {
                each.remove();
            }
        }
        opened.add(connection);
    }

    private void requireVersionLock(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("""
                select from pg_locks join pg_stat_activity using (pid)
                where locktype = 'advisory' and objid::bigint = ? and granted and application_name = ?""")) {
            query.setLong(1, VersionGuard.VERSION_LOCK);
            query.setString(2, sessions.monitorName());
            try (ResultSet locks = query.executeQuery()) {
                if (!locks.next()) {
                    throw new SQLException("This server has lost its version lock.");
                }
            }
        }
    }

    private final class Source extends AbstractDataSource {
        @Override
        public Connection getConnection() throws SQLException {
            Connection connection = sessions.open(sessions.workerName(), STATEMENT_TIMEOUT);
            try {
                register(connection);
                requireVersionLock(connection);
                return connection;
            } catch (SQLException failure) {
                PostgresSessions.abort(connection);
                throw failure;
            }
        }

        @Override
        public Connection getConnection(String user, String password) throws SQLException {
            return getConnection();
        }

        @Override
        public int getLoginTimeout() {
            return (int) sessions.responseTime().toSeconds();
        }

        @Override
        public void setLoginTimeout(int seconds) {
            // The pool derives this from its short timeout for borrowing. Sessions have their own.
        }
    }
}
