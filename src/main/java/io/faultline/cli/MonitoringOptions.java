package io.faultline.cli;

import static io.faultline.cli.OptionInput.problem;

import io.faultline.coordination.Deployment;
import io.faultline.database.DiskErrors;
import io.faultline.monitoring.LogFile;
import io.faultline.monitoring.ManagementServer;
import io.faultline.monitoring.Monitoring;
import io.faultline.source.ProblemException;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `run` for metrics and the log.
final class MonitoringOptions {

    private static final String PORT = "--management-port";
    private static final String HOST = "--management-host";
    private static final String LOG_FILE = "--log-file";
    private static final String PORT_HINT = "Use a port such as " + PORT + " 9464.";

    @Option(
            names = PORT,
            paramLabel = "N",
            description = "serve Prometheus metrics and health on this port; see monitoring.md in the manual; "
                    + "default: off")
    private @Nullable Integer port;

    @Option(
            names = HOST,
            paramLabel = "ADDRESS",
            description = "the address of the management port, independent of --host; default: localhost")
    private @Nullable String host;

    @Option(
            names = "--log-format",
            paramLabel = "FORMAT",
            description = "plain, or json for one object per line without personal data; default: plain")
    private @Nullable String logFormat;

    @Option(
            names = LOG_FILE,
            paramLabel = "FILE",
            description = "also write the log to this file; it is rotated at 10 MB, and 5 old files are kept")
    private @Nullable Path logFile;

    /// Opens the log file, if there is one. This precedes applying the settings, so that their errors are logged.
    void openLogFile(SettingsFile settings) {
        Path file = logFile != null
                ? logFile
                : settings.value(LOG_FILE).map(Path::of).orElse(null);
        if (file == null) {
            return;
        }
        String format =
                logFormat != null ? logFormat : settings.value("--log-format").orElse("plain");
        try {
            LogFile.install(file, format.equalsIgnoreCase("json"));
        } catch (IOException failure) {
            throw problem(
                    LOG_FILE,
                    "Cannot write to '" + file + "': " + DiskErrors.describe(failure) + ".",
                    "Specify a file in a folder that this account can write to.");
        }
    }

    /// Checks the options, and opens the management port if there is one.
    ///
    /// @throws ProblemException if an option is invalid or the port cannot be used
    Monitoring open(Deployment deployment, int applicationPort) {
        boolean json = "json".equalsIgnoreCase(logFormat);
        if (!json && logFormat != null && !logFormat.equalsIgnoreCase("plain")) {
            throw problem("--log-format", "The format '" + logFormat + "' is not known.", "Use plain or json.");
        }
        if (port == null) {
            if (host != null) {
                throw problem(HOST, "This option needs " + PORT + ".", PORT_HINT);
            }
            return new Monitoring(deployment, json, Optional.empty());
        }
        if (port < 0 || port > 65_535) {
            throw problem(PORT, port + " is not a valid port number.", PORT_HINT);
        }
        if (port != 0 && port == applicationPort) {
            throw problem(PORT, "Port " + port + " is the port of the application.", "Use a port other than --port.");
        }
        return new Monitoring(
                deployment, json, Optional.of(listen(Objects.requireNonNullElse(host, "localhost"), port)));
    }

    private static ManagementServer listen(String host, int port) {
        try {
            return ManagementServer.open(host, port);
        } catch (UnknownHostException unknown) {
            throw problem(
                    HOST,
                    "The host name '" + host + "' cannot be resolved.",
                    "Use an address of this computer that only your monitoring system can reach.");
        } catch (IOException refused) {
            String reason = DiskErrors.describe(refused);
            throw reason.contains("in use")
                    ? problem(
                            PORT,
                            "Port " + port + " on " + host + " is in use.",
                            "Check whether Faultline is already running, or use another port.")
                    : problem(
                            PORT,
                            "Cannot listen on port " + port + " of " + host + ": " + reason + ".",
                            OptionInput.listenHint(port, reason, System.getProperty("os.name")));
        }
    }
}
