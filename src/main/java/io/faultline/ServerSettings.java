package io.faultline;

import io.faultline.advisor.format.OrganizationPolicyReader.PolicyFile;
import io.faultline.coordination.Deployment;
import io.faultline.database.DataFolder;
import io.faultline.database.PostgresSettings;
import io.faultline.monitoring.Monitoring;
import io.faultline.oidc.OidcSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/// How the server is started.
///
/// @param postgres the database; empty for H2 in the data folder
/// @param port 0 takes any free one
/// @param labs a folder of the user's labs; empty for the shipped ones
/// @param rules a folder of the user's rules; empty for the shipped ones
/// @param policy the organization's standard for the advisor
/// @param proxy the proxy whose `X-Forwarded` headers are trusted
/// @param idleTimeout how long a sign-in lasts without any action
/// @param oidc the OpenID provider; it becomes a bean and not an argument, because it contains a secret
/// @param https the certificate; empty for HTTP
public record ServerSettings(
        DataFolder data,
        Optional<PostgresSettings> postgres,
        Deployment deployment,
        String host,
        int port,
        Optional<Path> labs,
        Optional<Path> rules,
        Optional<PolicyFile> policy,
        Optional<String> proxy,
        Duration idleTimeout,
        Optional<OidcSettings> oidc,
        Monitoring monitoring,
        Optional<HttpsSettings> https) {

    /// Returns the address to open in a browser.
    String address() {
        String name = https.flatMap(HttpsSettings::hostName)
                .orElse(host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host);
        return (https.isPresent() ? "https://" : "http://") + name + ":" + port;
    }

    ServerSettings withPort(int other) {
        return new ServerSettings(
                data,
                postgres,
                deployment,
                host,
                other,
                labs,
                rules,
                policy,
                proxy,
                idleTimeout,
                oidc,
                monitoring,
                https);
    }

    /// Returns the settings as Spring Boot arguments.
    String[] arguments() {
        String[] common = {
            "--faultline.labs=" + absolute(labs),
            "--faultline.rules=" + absolute(rules),
            "--faultline.proxy=" + proxy.orElse(""),
            "--faultline.upkeep=true",
            "--faultline.storage=" + (postgres.isPresent() ? "postgresql" : "h2"),
            "--server.address=" + host,
            "--server.port=" + port,
            "--server.servlet.session.timeout=" + idleTimeout.toSeconds() + "s",
            // RecoveringDataSource migrates the database when it opens it.
            "--spring.flyway.enabled=false",
            "--management.endpoint.health.group.readiness.include=readinessState,storage,journal"
        };
        return Stream.concat(Stream.of(common), https.stream().flatMap(HttpsSettings::arguments))
                .toArray(String[]::new);
    }

    private static String absolute(Optional<Path> folder) {
        return folder.map(Path::toAbsolutePath).map(Path::toString).orElse("");
    }
}
