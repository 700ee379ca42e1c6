package io.faultline.database;

import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Checks of a PostgreSQL connection that a plain query would pass.
final class PostgresProbes {
    /// A row lock is written to the WAL, so its commit waits for the disk and for synchronous standbys. It leaves no
    /// dead row, and these locks block neither other probes nor other writers.
    private static final String WRITE = """
            do $$ begin
                lock table attempt, attempt_lease, attempt_line, attempt_mark, attempt_typed, attempt_sheet,
                    attempt_check in row exclusive mode;
                perform from server_version for key share;
            end $$""";

    private PostgresProbes() {}

    /// The database answers queries, but does not finish a write in time.
    static final class StalledWriteException extends SQLException {
        private static final long serialVersionUID = 1L;
    }

    /// A connection does not have a session of its own.
    static final class SharedSessionException extends SQLException {
        private static final long serialVersionUID = 1L;
    }

    /// Commits a write on a connection that has just answered a query.
    static void requireWrite(JdbcClient sql) throws StalledWriteException {
        try {
            sql.sql(WRITE).update();
        } catch (DataAccessException failure) {
            if (failure.getMostSpecificCause() instanceof SocketTimeoutException) {
                throw new StalledWriteException();
            }
            throw failure;
        }
    }

    /// Detects a pooler in transaction mode: two open connections get the same session, or one changes its session.
    static void requireOwnSession(PostgresSessions sessions, Connection connection) throws SQLException {
        try (Connection other = sessions.open("faultline-check", sessions.responseTime())) {
            int own = backendPid(connection);
            if (backendPid(other) == own || backendPid(connection) != own) {
                throw new SharedSessionException();
            }
        }
    }

    private static int backendPid(Connection connection) {
        return PostgresSessions.sql(connection)
                .sql("select pg_backend_pid()")
                .query(Integer.class)
                .single();
    }
}
