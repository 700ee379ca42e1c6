package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testing.TestCertificate;
import io.faultline.upkeep.CertificateMonitor;
import io.faultline.upkeep.RenewableCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServer;
import picocli.CommandLine;

/// Replaces the certificate files of a running Tomcat, and checks what a TLS handshake presents.
@Tag("long")
class CertificateRenewalTest {
    private static final String NAME = "labs.example.org";

    private final Path folder;
    private final TestCertificate authority = TestCertificate.authority();
    private final TestCertificate first = authority.issue(NAME, 2020, 2100);
    private final TestCertificate renewed = authority.issue("*.example.org");
    private Instant now = Instant.parse("2099-12-01T23:59:59Z");

    CertificateRenewalTest(@TempDir Path folder) throws GeneralSecurityException {
        this.folder = folder;
    }

    @Test
    void theWarningStartsThirtyDaysAheadAndEndsWithARenewedPfx() throws Exception {
        Path pfx = first.writePfx(folder.resolve("site.pfx"), "old");
        Path settings = Files.writeString(folder.resolve("faultline.conf"), "https-password = old");
        try (var server = new Server(SettingsFile.read(settings), "--https-certificate=" + pfx)) {
            server.assertAccepts(first);
            now = now.plusSeconds(1);
            assertThat(server.monitor.warnings())
                    .singleElement()
                    .asString()
                    .contains("expires on 2100-01-01 00:00 UTC");
            now = now.plus(Duration.ofDays(31));
            assertThat(server.monitor.warnings()).singleElement().asString().contains("expired on 2100-01-01");

            byte[] whole = Files.readAllBytes(renewed.writePfx(pfx, "new"));
            Files.write(pfx, Arrays.copyOf(whole, whole.length / 2));
            server.assertRefuses("no readable certificate");
            Files.write(pfx, whole);
            server.assertRefuses("site.pfx' is wrong");
            Files.writeString(settings, "https-password = new");
            server.assertAccepts(renewed);
        }
    }

    @Test
    void unusablePemFilesKeepThePreviousCertificate() throws Exception {
        Path chain = folder.resolve("chain.pem");
        Path key = folder.resolve("key.pem");
        writePem(first);
        try (var server = new Server(SettingsFile.none(), "--https-certificate=" + chain, "--https-key=" + key)) {
            Files.writeString(chain, renewed.certificatePem());
            server.assertAccepts(first); // the key may be about to follow
            server.assertRefuses("does not match");
            Files.writeString(key, renewed.keyPem());
            Files.writeString(
                    chain, renewed.certificatePem() + authority.certificatePem().substring(0, 200));
            server.assertRefuses("is incomplete");
            writePem(authority.issue(NAME, 2020, 2021));
            server.assertRefuses("expired on 2021-01-01");
            writePem(authority.issue(NAME, 2119, 2120));
            server.assertRefuses("not valid until 2119");
            writePem(authority.issue("mail.example.org"));
            server.assertRefuses("is not for " + NAME);
            Files.delete(key);
            server.assertRefuses("does not exist");

            writePem(first);
            server.assertAccepts(first);
            writePem(renewed);
            server.assertAccepts(renewed);
        }
    }

    private void writePem(TestCertificate certificate) throws IOException, GeneralSecurityException {
        Files.writeString(folder.resolve("chain.pem"), certificate.certificatePem());
        Files.writeString(folder.resolve("key.pem"), certificate.keyPem());
    }

    private final class Server implements AutoCloseable {
        private final CertificateMonitor monitor;
        private final WebServer tomcat;

        Server(SettingsFile file, String... options) {
            var https = CommandLine.populateCommand(new HttpsOptions(), options)
                    .settings("localhost", file, Map.of())
                    .orElseThrow();
            var bundles = new DefaultSslBundleRegistry(RenewableCertificate.BUNDLE_NAME, https.bundle());
            var factory = new TomcatServletWebServerFactory(0);
            factory.setAddress(InetAddress.getLoopbackAddress());
            factory.setSsl(Ssl.forBundle(RenewableCertificate.BUNDLE_NAME));
            factory.setSslBundles(bundles);
            tomcat = factory.getWebServer();
            tomcat.start();
            monitor = new CertificateMonitor(https.certificate(), bundles, () -> now);
        }

        void assertAccepts(TestCertificate expected) throws IOException, GeneralSecurityException {
            monitor.check();
            assertThat(monitor.warnings()).isEmpty();
            assertPresents(expected);
        }

        void assertRefuses(String reason) throws IOException, GeneralSecurityException {
            monitor.check();
            monitor.check();
            assertThat(monitor.warnings()).last().asString().contains("previous one stays in use", reason);
            assertPresents(first);
        }

        private void assertPresents(TestCertificate expected) throws IOException, GeneralSecurityException {
            try (var socket = (SSLSocket) authority
                    .context()
                    .getSocketFactory()
                    .createSocket(InetAddress.getLoopbackAddress(), tomcat.getPort())) {
                socket.startHandshake();
                assertThat(socket.getSession().getPeerCertificates()).startsWith(expected.certificate());
            }
        }

        @Override
        public void close() {
            tomcat.stop();
            tomcat.destroy();
        }
    }
}
