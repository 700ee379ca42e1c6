package io.faultline.database;

import io.faultline.coordination.Deployment;
import io.faultline.source.Problem;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds out why a URL with several hosts does not connect. The driver reports only the last host, so a standby
/// that is down would hide a wrong password on the primary.
final class PostgresHostList {
    private static final Pattern SEVERAL_HOSTS = Pattern.compile("(jdbc:postgresql://)([^/]+,[^/]+)(/.*)");

    private PostgresHostList() {}

    /// Tries each host alone, and returns the first refusal that says more than the given failure.
    static Optional<Problem> findHiddenCause(PostgresSettings settings, Throwable failure) {
        Matcher url = SEVERAL_HOSTS.matcher(settings.url());
        if (!url.matches() || !isDownOrStandby(failure)) {
            return Optional.empty();
        }
        for (String host : url.group(2).split(",", -1)) {
            var single = new PostgresSettings(
                    url.group(1) + host + url.group(3), settings.user(), settings.password(), settings.keyPassword());
            var sessions = new PostgresSessions(single, Deployment.SINGLE);
            try {
                sessions.open("faultline-check", sessions.responseTime()).close();
                return Optional.empty();
            } catch (SQLException refusal) {
                if (!isDownOrStandby(refusal)) {
                    return Optional.of(PostgresErrors.diagnose(single, refusal));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isDownOrStandby(Throwable failure) {
        Throwable root = DiskErrors.causes(failure).getLast();
        return root instanceof SocketException
                || root instanceof SocketTimeoutException
                || root instanceof UnknownHostException
                || DiskErrors.describe(failure).contains("targetServerType");
    }
}
