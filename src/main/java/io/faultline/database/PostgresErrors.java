package io.faultline.database;

import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.io.EOFException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLException;
import org.postgresql.util.PSQLException;

/// Classifies and explains the failures of PostgreSQL and its driver.
public final class PostgresErrors {
    /// Disk full, too many connections, read-only transaction and I/O error.
    private static final Set<String> CANNOT_WRITE = Set.of("53100", "53300", "25006", "58030");

    private PostgresErrors() {}

    /// Returns what prevents a connection and what to do about it, as a two-line error.
    public static ProblemException explain(PostgresSettings settings, Throwable failure) {
        return ProblemException.of(diagnose(settings, failure));
    }

    static Problem diagnose(PostgresSettings settings, Throwable failure) {
        List<Throwable> causes = DiskErrors.causes(failure);
        Throwable root = causes.getLast();
        String state = root instanceof SQLException sql ? state(sql) : "";
        String reason = DiskErrors.describe(failure).replaceFirst("^(FATAL|ERROR): ", "");
        String user = "'" + settings.user().orElseGet(() -> System.getProperty("user.name")) + "'";
        String credentials = "Check " + PostgresSettings.USER_VARIABLE + " and " + PostgresSettings.PASSWORD_VARIABLE
                + ", or the file given with --database-password-file.";
        if (root instanceof UnknownHostException) {
            return at(settings, "The host name cannot be resolved.", "Check its spelling and this computer's DNS.");
        } else if (root instanceof ConnectException) {
            return at(
                    settings,
                    "The connection was refused.",
                    "Check that PostgreSQL is running, and check its port and listen_addresses.");
        } else if (root instanceof SocketTimeoutException) {
            return at(settings, "The server does not respond.", "Check the host, the port and any firewall.");
        } else if (root instanceof EOFException) {
            return at(settings, "The server closed the connection.", "Check the port and the log of PostgreSQL.");
        } else if (state.equals("28P01")) {
            return at(settings, "The password of the user " + user + " was not accepted.", credentials);
        } else if (state.equals("08004") && settings.password().isEmpty() && reason.contains("password")) {
            return at(settings, "The user " + user + " needs a password.", credentials);
        } else if (state.equals("3D000")) {
            return at(
                    settings,
                    "The database does not exist.",
                    "Create it with CREATE DATABASE name OWNER user ENCODING 'UTF8' TEMPLATE template0.");
        } else if (reason.contains("targetServerType")) {
            return readOnly(settings);
        } else if (reason.contains("SSL") || causes.stream().anyMatch(SSLException.class::isInstance)) {
            return at(settings, "TLS failed: " + reason + ".", "Check sslmode, sslrootcert and the certificates.");
        }
        return at(
                settings,
                "The database cannot be used: " + reason + ".",
                state.equals("28000")
                        ? "Check the user name and pg_hba.conf."
                        : "Check the URL and the log of PostgreSQL.");
    }

    static Problem readOnly(PostgresSettings settings) {
        return at(
                settings,
                "The database is read-only or on a standby server.",
                "Connect to the primary server, or list all hosts in the URL, separated by commas.");
    }

    static Problem at(PostgresSettings settings, String message, String advice) {
        return Problem.at(settings.toString(), 0, "", message).maybe(advice);
    }

    /// Returns whether the session ended, which leaves the outcome of a commit unknown.
    static boolean isConnectionLoss(Throwable failure) {
        if (!(failure instanceof PSQLException sql)) {
            return false;
        }
        String state = state(sql);
        return (state.startsWith("08") && !state.equals("08P01")) || state.startsWith("57P") || state.equals("25P03");
    }

    static boolean isOutage(Throwable failure) {
        return isConnectionLoss(failure) || (failure instanceof PSQLException sql && CANNOT_WRITE.contains(state(sql)));
    }

    private static String state(SQLException failure) {
        return Objects.requireNonNullElse(failure.getSQLState(), "");
    }
}
