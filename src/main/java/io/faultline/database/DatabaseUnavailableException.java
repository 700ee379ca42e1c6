package io.faultline.database;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Optional;
import org.springframework.transaction.TransactionSystemException;

/// Thrown instead of a connection while H2 is closed after a failed write, or PostgreSQL cannot be used. The
/// server reconnects by itself.
public final class DatabaseUnavailableException extends SQLTransientConnectionException {
    private static final long serialVersionUID = 1;
    private static final String CONNECTION_FAILURE = "08006";

    private final OutageNotice notice;

    DatabaseUnavailableException(String reason) {
        this(reason, OutageNotice.DISK);
    }

    DatabaseUnavailableException(String reason, OutageNotice notice) {
        super("The database is unavailable: " + reason, CONNECTION_FAILURE);
        this.notice = notice;
    }

    /// Returns whether a failure is due to an outage of the database, including the write that started it.
    public static boolean caused(Throwable failure) {
        return notice(failure).isPresent();
    }

    /// Returns what to tell the user about a failure; empty if it is not due to an outage.
    public static Optional<OutageNotice> notice(Throwable failure) {
        List<Throwable> causes = DiskErrors.causes(failure);
        if (causes.stream()
                .anyMatch(cause -> PostgresErrors.isConnectionLoss(cause) || isRollbackAfterConnectionLoss(cause))) {
            return Optional.of(OutageNotice.INTERRUPTED);
        }
        for (Throwable cause : causes) {
            if (cause instanceof DatabaseUnavailableException unavailable) {
                return Optional.of(unavailable.notice);
            } else if (PostgresErrors.isOutage(cause)) {
                return Optional.of(OutageNotice.UNREACHABLE);
            }
        }
        return causes.stream().anyMatch(DatabaseUnavailableException::isH2Failure)
                ? Optional.of(OutageNotice.DISK)
                : Optional.empty();
    }

    /// After a statement or commit has broken its connection, Spring tries a rollback and throws only that
    /// failure, which the pool gives no SQL state.
    private static boolean isRollbackAfterConnectionLoss(Throwable cause) {
        return cause instanceof TransactionSystemException
                && cause.getCause() instanceof SQLException sql
                && "Connection is closed".equals(sql.getMessage());
    }

    private static boolean isH2Failure(Throwable cause) {
        return cause instanceof SQLException sql
                && (sql.getErrorCode() == org.h2.api.ErrorCode.DATABASE_IS_CLOSED || DiskErrors.isSystemFailure(sql));
    }
}
