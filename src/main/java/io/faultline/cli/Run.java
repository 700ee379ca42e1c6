package io.faultline.cli;

import io.faultline.Application;
import io.faultline.ServerSettings;
import io.faultline.database.DataFolder;
import io.faultline.database.DiskErrors;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Serves the application. It binds to localhost unless told otherwise, because the first page that a stranger
/// opens must not be open to the whole network.
@Command(name = "run", description = "Serve the application.", mixinStandardHelpOptions = true)
final class Run implements Callable<Integer> {

    @Option(names = "--port", paramLabel = "N", defaultValue = "8080", description = "default: ${DEFAULT-VALUE}")
    private int port;

    @Option(
            names = "--host",
            paramLabel = "NAME",
            defaultValue = "localhost",
            description = "the address to listen on; default: ${DEFAULT-VALUE}")
    private String host = "localhost";

    @Mixin
    private DataOption data = new DataOption();

    @Option(
            names = "--backups",
            paramLabel = "DIR",
            description = "where the daily backups go, preferably another disk; default: backups in the data folder")
    private @Nullable Path backups;

    @Option(
            names = "--idle-timeout",
            paramLabel = "TIME",
            converter = SimulateCommand.Length.class,
            defaultValue = "60m",
            description = "ends a sign-in after this time without any action; default: ${DEFAULT-VALUE}")
    private Duration idleTimeout = Duration.ZERO;

    @Option(
            names = "--labs",
            paramLabel = "DIR",
            description = "a folder of labs that are being written: each is proved when it changes, and offered when it"
                    + " passes; default: the labs that come with the program")
    private @Nullable Path labs;

    @Option(
            names = "--rules",
            paramLabel = "DIR",
            description =
                    "a folder of rules of your own: they take over when they compile and their suites pass, whenever"
                            + " the folder changes; see rules/README.md")
    private @Nullable Path rules;

    @Option(
            names = "--proxy",
            paramLabel = "ADDRESS",
            description = "the https proxy that stands before this server: an address, a name or a network; what others"
                    + " say in X-Forwarded headers is ignored; see proxy.md in the manual")
    private @Nullable String proxy;

    /// Starts, shows the first pages to nobody and ends: the launcher's way to fill the JVM's start-up cache.
    @Option(names = "--once", hidden = true)
    private boolean once;

    @Override
    public Integer call() throws Exception {
        if (labs != null && !Files.isRegularFile(labs.resolve("catalog.yaml"))) {
            System.err.printf("There is no catalog.yaml in %s.%nMaybe the labs lie in another folder.%n", labs);
            return 2;
        }
        if (rules != null && !Files.isDirectory(rules)) {
            System.err.printf("There is no folder %s.%nMaybe the rules lie in another one.%n", rules);
            return 2;
        }
        if (proxy != null && !isAddress(proxy)) {
            System.err.printf("There is no proxy %s.%nMaybe give its address, such as --proxy 127.0.0.1.%n", proxy);
            return 2;
        }
        if (port < 0 || port > 65_535) {
            System.err.printf("There is no port %d.%nMaybe --port 8080.%n", port);
            return 2;
        }
        if (idleTimeout.compareTo(Duration.ofMinutes(1)) < 0 || idleTimeout.toDays() > 365) {
            System.err.printf("The idle timeout must be between 1 minute and 365 days.%nMaybe --idle-timeout 2h.%n");
            return 2;
        }
        if (backups != null && Files.exists(backups) && !Files.isDirectory(backups)) {
            System.err.printf("--backups: (%s) is a file.%nMaybe name a folder.%n", backups);
            return 2;
        }
        requireFreePort();
        var address = Application.start(new ServerSettings(
                backups == null ? new DataFolder(data.path()) : new DataFolder(data.path(), backups),
                host,
                port,
                Optional.ofNullable(labs),
                Optional.ofNullable(rules),
                Optional.ofNullable(proxy),
                idleTimeout));
        System.out.printf("Faultline is ready: %s%n", address);
        if (once) {
            FirstVisit.to(address);
            System.exit(0);
        }
        return 0;
    }

    private static boolean isAddress(String proxy) {
        try {
            int slash = proxy.indexOf('/');
            var address = InetAddress.getByName(slash < 0 ? proxy : proxy.substring(0, slash));
            int bits = 8 * address.getAddress().length;
            return !proxy.isBlank() && (slash < 0 || Integer.parseInt(proxy.substring(slash + 1)) <= bits);
        } catch (UnknownHostException | NumberFormatException unknown) {
            return false;
        }
    }

    private void requireFreePort() {
        try {
            new ServerSocket(port, 1, InetAddress.getByName(host)).close();
        } catch (UnknownHostException unknown) {
            throw ProblemException.of(Problem.at("--host", 0, host, "The name (" + host + ") is not known.")
                    .maybe("--host 0.0.0.0, which listens on every address of this computer."));
        } catch (IOException refused) {
            String reason = DiskErrors.describe(refused);
            throw ProblemException.of(
                    reason.contains("in use")
                            ? Problem.at("--port", 0, "", "Port " + port + " on " + host + " is in use.")
                                    .maybe("another Faultline runs there; or try --port " + (port + 1) + ".")
                            : Problem.at(
                                            "--port",
                                            0,
                                            "",
                                            "Cannot listen on port " + port + " of " + host + ": " + reason + ".")
                                    .maybe("the address is not one of this computer, or the port is reserved."));
        }
    }
}
