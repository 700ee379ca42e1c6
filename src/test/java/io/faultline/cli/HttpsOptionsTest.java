package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testing.TestCertificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.ssl.SslBundle;
import picocli.CommandLine;

@Tag("long")
class HttpsOptionsTest {
    private static final String PASSWORD = "s3cret ${ü}";

    private final Path folder;
    private final TestCertificate authority = TestCertificate.authority();
    private final TestCertificate site = authority.issue("labs.example.org");

    HttpsOptionsTest(@TempDir Path folder) throws GeneralSecurityException {
        this.folder = folder;
    }

    @Test
    void aPfxNeedsItsPasswordFromAFileOrTheEnvironment() throws Exception {
        String pfx = "--https-certificate=" + site.writePfx(folder.resolve("site.pfx"), PASSWORD);
        Path file = Files.writeString(folder.resolve("password"), PASSWORD + " \r\n", StandardCharsets.UTF_16);

        assertThat(chain(PASSWORD, pfx)).containsExactly(site.certificate());
        assertThat(chain("other", pfx, "--https-password-file=" + file)).containsExactly(site.certificate());
        assertRefused("site.pfx' is missing", pfx);
        assertRefused("site.pfx' is wrong", pfx, write("password-file", "s3cret"));
        assertRefused("on the command line", pfx, "--https-password=s3cret");
        assertRefused("does not exist", pfx, "--https-password-file=s3cret");
    }

    @Test
    void aPemChainCanHaveAnyOrderAndASeparateKey() throws Exception {
        String reversed = authority.certificatePem() + site.certificatePem();

        assertThat(chain("", write("certificate", "\uFEFF" + site.keyPem() + reversed)))
                .containsExactly(site.certificate(), authority.certificate());
        assertThat(chain("unused", write("certificate", reversed), write("key", site.keyPem())))
                .containsExactly(site.certificate(), authority.certificate());
    }

    @Test
    void aMissingOrMismatchedKeyIsNamed() throws Exception {
        String certificate = write("certificate", site.certificatePem());

        assertRefused("contains no private key", certificate);
        assertRefused("does not match", certificate, write("key", authority.keyPem()));
        assertRefused("need a certificate", write("key", site.keyPem()));
        assertRefused("no readable certificate", write("certificate", site.keyPem()));
        assertRefused("no readable certificate", write("certificate", ""));
    }

    @ParameterizedTest
    @CsvSource({"2020, 2021, expired on 2021-01-01 00:00 UTC", "2119, 2120, not valid until 2119-01-01"})
    void aCertificateOutsideItsDatesIsRefused(int from, int until, String message) throws Exception {
        TestCertificate invalid = authority.issue("labs.example.org", from, until);

        assertRefused(message, write("certificate", invalid.certificatePem() + invalid.keyPem()));
    }

    @ParameterizedTest
    @CsvSource({
        "labs.example.org, 0.0.0.0, labs.example.org",
        "labs.example.org, 192.0.2.7, labs.example.org",
        "labs.example.org, 127.0.0.1, ''",
        "*.example.org, 0.0.0.0, ''"
    })
    void linksUseTheNameInTheCertificate(String name, String host, String expected) throws Exception {
        TestCertificate issued = authority.issue(name);
        var loaded = ServerCertificate.of(folder, issued.key(), List.of(issued.certificate()));

        assertThat(loaded.hostName(host).orElse("")).isEqualTo(expected);
    }

    private String write(String option, String content) throws IOException {
        return "--https-" + option + "=" + Files.writeString(folder.resolve(option), content);
    }

    private static Certificate[] chain(String variable, String... arguments) throws KeyStoreException {
        SslBundle bundle = CommandLine.populateCommand(new HttpsOptions(), arguments)
                .settings("localhost", SettingsFile.none(), Map.of(HttpsOptions.PASSWORD_VARIABLE, variable))
                .orElseThrow()
                .bundle();
        return Objects.requireNonNull(bundle.getStores().getKeyStore())
                .getCertificateChain(bundle.getKey().getAlias());
    }

    private void assertRefused(String message, String... options) {
        Ran ran = Ran.by(Stream.concat(Stream.of("run", "--port=0", "--data=" + folder), Stream.of(options))
                .toArray(String[]::new));

        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.said()).contains(message).doesNotContain("s3cret").hasLineCount(2);
    }
}
