package io.faultline.database;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;

/// Thrown instead of a connection while the database is closed after a failed write. The server reopens it by itself.
public final class DatabaseUnavailableException extends SQLTransientConnectionException {
    private static final long serialVersionUID = 1;
    private static final String CONNECTION_FAILURE = "08006";

    DatabaseUnavailableException(String reason) {
        super("The database is unavailable: " + reason, CONNECTION_FAILURE);
    }

    /// Returns whether a failure is due to an outage of the database, including the write that started it.
    public static boolean caused(Throwable failure) {
        return DiskErrors.causes(failure).stream()
                .anyMatch(cause -> cause instanceof DatabaseUnavailableException
                        || (cause instanceof SQLException sql
                                && (sql.getErrorCode() == org.h2.api.ErrorCode.DATABASE_IS_CLOSED
                                        || DiskErrors.isSystemFailure(sql))));
    }
}
