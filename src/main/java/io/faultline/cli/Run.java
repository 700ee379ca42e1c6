package io.faultline.cli;

import static io.faultline.cli.OptionInput.problem;

import io.faultline.Application;
import io.faultline.ServerSettings;
import io.faultline.advisor.format.OrganizationPolicyReader.PolicyFile;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.cli.demo.DemoServer;
import io.faultline.cli.rules.EnforcedPolicy;
import io.faultline.coordination.Deployment;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/// Serves the application. It binds to localhost unless told otherwise, because the first page that a stranger
/// opens must not be open to the whole network.
@Command(name = "run", description = "Start the web server.", mixinStandardHelpOptions = true)
final class Run implements Callable<Integer> {

    @Spec
    private @Nullable CommandSpec command;

    @Mixin
    private SettingsOption settings = new SettingsOption();

    @Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "8080",
            description = "the port to listen on; default: ${DEFAULT-VALUE}")
    private int port;

    @Option(
            names = "--host",
            paramLabel = "NAME",
            defaultValue = "localhost",
            description = "the address to listen on; default: ${DEFAULT-VALUE}")
    private String host = "localhost";

    @Mixin
    private DataOption data = new DataOption();

    @Mixin
    private DatabaseOption database = new DatabaseOption();

    @Option(
            names = "--lease",
            paramLabel = "TIME",
            converter = SimulateCommand.Length.class,
            description = "with --database: how long a server may be silent before others take over its work, "
                    + "from 3s to 5m; default: 10s")
    private @Nullable Duration lease;

    @Option(
            names = "--no-daily-backups",
            description = "write no daily backups, because you back up the data in another way")
    private boolean noDailyBackups;

    @Option(
            names = "--idle-timeout",
            paramLabel = "TIME",
            converter = SimulateCommand.Length.class,
            defaultValue = "60m",
            description = "sign users out after this period of inactivity; default: ${DEFAULT-VALUE}")
    private Duration idleTimeout = Duration.ZERO;

    @Option(
            names = "--labs",
            paramLabel = "DIR",
            description = "folder of labs under development; each is validated when it changes and made "
                    + "available if it passes (with --database: read once, at startup); default: the built-in labs")
    private @Nullable Path labs;

    @Option(
            names = "--rules",
            paramLabel = "DIR",
            description = "folder of custom rules, reloaded on each change if they compile and their test "
                    + "suites pass (with --database: read once, at startup); see rules/README.md")
    private @Nullable Path rules;

    @Option(
            names = "--policy",
            paramLabel = "FILE",
            description = "the organization's policy, which scenarios can tighten but not loosen; "
                    + "read at startup; see policies.md in the manual")
    private @Nullable Path policy;

    @Option(
            names = "--proxy",
            paramLabel = "ADDRESS",
            description = "address, host name or network of the HTTPS reverse proxy; X-Forwarded headers from "
                    + "other senders are ignored; see proxy.md in the manual")
    private @Nullable String proxy;

    @Option(
            names = "--plain-http",
            description = "serve other computers without HTTPS, so that anyone on the network can read passwords")
    private boolean plainHttp;

    @Mixin
    private HttpsOptions https = new HttpsOptions();

    @Mixin
    private OutboundOptions outbound = new OutboundOptions();

    @Mixin
    private OidcOptions oidc = new OidcOptions();

    @Mixin
    private MonitoringOptions monitoringOptions = new MonitoringOptions();

    @Option(
            names = "--demo",
            description = "serve sample data from a separate folder, on this computer only; allows only --port")
    private boolean demo;

    /// Starts, shows the first pages to nobody and ends: the launcher's way to fill the JVM's start-up cache.
    @Option(names = "--once", hidden = true)
    private boolean once;

    @Override
    public Integer call() throws Exception {
        CommandSpec parsed = Objects.requireNonNull(command);
        ParseResult given = parsed.commandLine().getParseResult();
        if (demo) {
            allowOnly(given, "--demo", List.of("--port"));
            validate();
            requireFreePort();
            DemoServer.run(port);
            BackgroundTraining.start();
            return 0;
        }
        if (once) {
            // Training must not reach the database or the backups that a settings file or the environment names.
            return serve(SettingsFile.none(), Map.of());
        }
        SettingsFile file = SettingsFile.none();
        try {
            try {
                file = settings.read();
            } finally {
                monitoringOptions.openLogFile(file);
            }
            file.applyTo(parsed);
            return serve(file, System.getenv());
        } catch (ProblemException failure) {
            throw file.locate(failure);
        }
    }

    private int serve(SettingsFile file, Map<String, String> environment) throws Exception {
        validate();
        var standard = Optional.ofNullable(policy).map(this::readPolicy);
        var httpsSettings = https.settings(host, file, environment);
        var folders = data.folder();
        var oidcSettings = oidc.settings(environment);
        var postgres = database.settings(environment);
        var deployment = deployment(postgres.isPresent());
        requireHttpsBeyondLoopback();
        outbound.install();
        requireFreePort();
        var monitoring = monitoringOptions.open(deployment, port);
        var folder = new DataFolder(folders.path(), folders.backups(), !noDailyBackups);
        var address = Application.start(new ServerSettings(
                folder,
                postgres,
                deployment,
                host,
                port,
                Optional.ofNullable(labs),
                Optional.ofNullable(rules),
                standard,
                Optional.ofNullable(proxy),
                idleTimeout,
                oidcSettings,
                monitoring,
                httpsSettings));
        monitoring.reportLocations(file.path(), folder, postgres);
        monitoring.reportReady(address);
        if (once) {
            FirstVisit.to(address);
            System.exit(0);
        }
        BackgroundTraining.start();
        return 0;
    }

    private PolicyFile readPolicy(Path file) {
        if (!Files.isRegularFile(file)) {
            throw problem("--policy", "The file '" + file + "' does not exist.", "Check the path given with --policy.");
        }
        return EnforcedPolicy.read(file, rules == null ? RuleLibrary.shipped() : RuleLibrary.in(rules))
                .content();
    }

    private static void allowOnly(ParseResult given, String mode, List<String> allowed) {
        for (OptionSpec option : given.matchedOptions()) {
            String name = option.longestName();
            if (!name.equals(mode) && !allowed.contains(name)) {
                throw problem(
                        name,
                        "This option cannot be used with " + mode + ".",
                        "Remove it; " + mode + " allows only " + String.join(", ", allowed) + ".");
            }
        }
    }

    private void validate() {
        if (labs != null && !Files.isRegularFile(labs.resolve("catalog.yaml"))) {
            throw problem(
                    "--labs",
                    "There is no catalog.yaml in '" + labs + "'.",
                    "Set --labs to the folder that contains it.");
        }
        if (rules != null && !Files.isDirectory(rules)) {
            throw problem(
                    "--rules", "The folder '" + rules + "' does not exist.", "Check the path given with --rules.");
        }
        if (proxy != null && !isAddress(proxy)) {
            throw problem(
                    "--proxy",
                    "The proxy '" + proxy + "' is not a known host, address or network.",
                    "Specify its address, such as --proxy 127.0.0.1.");
        }
        if (port < 0 || port > 65_535) {
            throw problem("--port", port + " is not a valid port number.", "Use a port such as --port 8080.");
        }
        if (idleTimeout.compareTo(Duration.ofMinutes(1)) < 0 || idleTimeout.toDays() > 365) {
            throw problem(
                    "--idle-timeout",
                    "The idle timeout must be between 1 minute and 365 days.",
                    "Use a value such as --idle-timeout 2h.");
        }
    }

    /// Refuses to send passwords and cookies over a network unencrypted, unless an option says so.
    void requireHttpsBeyondLoopback() {
        if (!https.hasCertificate()
                && proxy == null
                && !plainHttp
                && !listeningAddress().isLoopbackAddress()) {
            throw problem(
                    "--host",
                    "On " + host + ", other computers would send passwords and cookies without encryption.",
                    """
                    For HTTPS, get a certificate for the server's name as a PFX file, and add --https-certificate FILE \
                    and its password; see "HTTPS" in operations.md.
                    Behind an HTTPS reverse proxy, add --proxy ADDRESS.
                    On a network that you trust, add --plain-http. See "Update a server's settings" in the upgrade notes.""");
        }
    }

    private InetAddress listeningAddress() {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException unknown) {
            throw ProblemException.of(Problem.at("--host", 0, host, "The host name '" + host + "' cannot be resolved.")
                    .maybe("Use --host 0.0.0.0 to listen on every address of this computer."));
        }
    }

    private Deployment deployment(boolean shared) {
        if (lease == null) {
            return shared ? Deployment.shared(Deployment.DEFAULT_LEASE) : Deployment.SINGLE;
        }
        if (lease.compareTo(Deployment.MIN_LEASE) < 0
                || lease.compareTo(Deployment.MAX_LEASE) > 0
                || lease.toNanosPart() != 0) {
            throw ProblemException.of(
                    Problem.at("--lease", 0, "", "The lease must be from 3 seconds to 5 minutes, in whole seconds.")
                            .maybe("Use a value such as --lease 10s."));
        }
        if (!shared) {
            throw ProblemException.of(Problem.at("--lease", 0, "", "This option needs a PostgreSQL database.")
                    .maybe("Add --database URL, or remove --lease."));
        }
        return Deployment.shared(lease);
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
            new ServerSocket(port, 1, listeningAddress()).close();
        } catch (IOException refused) {
            String reason = DiskErrors.describe(refused);
            throw ProblemException.of(
                    reason.contains("in use")
                            ? Problem.at("--port", 0, "", "Port " + port + " on " + host + " is in use.")
                                    .maybe("Check whether Faultline is already running, or use --port " + (port + 1)
                                            + ".")
                            : Problem.at(
                                            "--port",
                                            0,
                                            "",
                                            "Cannot listen on port " + port + " of " + host + ": " + reason + ".")
                                    .maybe(OptionInput.listenHint(port, reason, System.getProperty("os.name"))));
        }
    }
}
