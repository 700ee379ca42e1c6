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
import org.postgresql.util.PSQLException;

/// Classifies and explains the failures of PostgreSQL and its driver.
public final class PostgresErrors {
    /// Disk full, too many connections, read-only transaction and I/O error.
    private static final Set<String> CANNOT_WRITE = Set.of("53100", "53300", "25006", "58030");

    /// A prepared statement exists already or is unknown, because the connection has changed its session.
    private static final Set<String> SESSION_CHANGED = Set.of("42P05", "26000");

    private PostgresErrors() {}

    /// Returns what prevents a connection and what to do about it, as a two-line error. With several hosts, it may
    /// connect to each of them.
    public static ProblemException explain(PostgresSettings settings, Throwable failure) {
        return ProblemException.of(
                PostgresHostList.findHiddenCause(settings, failure).orElseGet(() -> diagnose(settings, failure)));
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
        } else if (root instanceof PostgresProbes.StalledWriteException) {
            return at(
                    settings,
                    "The server answers queries, but writes hang on a synchronous standby, a table lock or the disk.",
                    "Check pg_stat_replication and the wait events in pg_stat_activity.");
        } else if (root instanceof PostgresProbes.SharedSessionException || SESSION_CHANGED.contains(state)) {
            return at(
                    settings,
                    "The connection goes through a pooler in transaction mode, such as PgBouncer.",
                    "Connect to PostgreSQL directly, or set pool_mode = session.");
        }
        Problem general = at(settings, "The database cannot be used: " + reason + ".", advice(state));
        // A refusal by pg_hba.conf mentions SSL, although TLS has worked.
        return state.equals("28000")
                ? general
                : PostgresTls.diagnose(settings, causes, reason).orElse(general);
    }

    private static String advice(String state) {
        return switch (state) {
            case "28000" -> "Check the user name and pg_hba.conf.";
            case "42501" -> "Make the user the owner of the database and its tables, or grant the privilege.";
            case "53300" -> "Raise max_connections, or the connection limit of the user or the database.";
            case "57P03" -> "Try again when PostgreSQL has finished starting or recovering.";
            default -> "Check the URL and the log of PostgreSQL.";
        };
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
