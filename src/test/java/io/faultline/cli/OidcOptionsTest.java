package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.oidc.InstructorRule;
import io.faultline.oidc.OidcSettings;
import io.faultline.source.ProblemException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class OidcOptionsTest {

    private static final Map<String, String> ENVIRONMENT = Map.of(OidcOptions.SECRET_VARIABLE, "s3cret~");
    private static final String ISSUER = "--oidc-issuer=https://sso.example.org";
    private static final String CLIENT = "--oidc-client-id=labs";

    @Test
    void withoutOptionsThereIsNoProvider() {
        assertThat(parse(ENVIRONMENT)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://login.microsoftonline.com/aaaabbbb-0000-cccc-1111-dddd2222eeee/v2.0",
                "https://sso.example.org/realms/school",
                "http://localhost:8180/realms/school",
                "http://127.0.0.1:8180",
                "http://[::1]:8180"
            })
    void acceptsAnIssuer(String issuer) {
        var rule = new InstructorRule("roles", List.of("A", "B"));
        assertThat(parse(
                        ENVIRONMENT,
                        "--oidc-issuer=" + issuer,
                        CLIENT,
                        "--oidc-label=Contoso",
                        "--oidc-instructor-value=A",
                        "--oidc-instructor-value=B"))
                .contains(new OidcSettings(issuer, "labs", "s3cret~", "Contoso", rule));
    }

    @ParameterizedTest
    @CsvSource({
        "http://sso.example.org, must use HTTPS",
        "http://127.0.0.1.example.org, must use HTTPS",
        "sso.example.org, not a valid issuer",
        "https://sso example.org, not a valid issuer",
        "https://labs:s3cret@sso.example.org, not a valid issuer",
        "https://sso.example.org/.well-known/openid-configuration, not a valid issuer",
        "https://login.microsoftonline.com/common/v2.0, one tenant",
        "https://login.microsoftonline.com/contoso.onmicrosoft.com/v2.0, one tenant"
    })
    void refusesAnIssuer(String issuer, String message) {
        assertRefused(message, ENVIRONMENT, "--oidc-issuer=" + issuer, CLIENT);
    }

    @ParameterizedTest
    @CsvSource({
        "--oidc-client-secret=s3cret, on the command line",
        "--oidc-secret-file=s3cret, does not exist",
        "--oidc-label=, 1 to 60 characters",
        "--oidc-instructor-claim=groups, role or group of instructors is missing"
    })
    void refusesAnOption(String option, String message) {
        assertRefused(message, ENVIRONMENT, ISSUER, CLIENT, option);
    }

    @Test
    void namesWhatIsMissing() {
        assertRefused("need an issuer", ENVIRONMENT, CLIENT);
        assertRefused("client ID is missing", ENVIRONMENT, ISSUER);
        assertRefused("client secret is missing", Map.of(), ISSUER, CLIENT);
    }

    @Test
    void readsTheSecretFromAFileWrittenOnWindows(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("secret.txt"), "\uFEFFfrom-file\r\n");
        assertThat(parse(ENVIRONMENT, ISSUER, CLIENT, "--oidc-secret-file=" + file))
                .map(OidcSettings::clientSecret)
                .contains("from-file");
        Files.writeString(file, "s3cret", StandardCharsets.UTF_16);
        assertRefused("ASCII or UTF-8", ENVIRONMENT, ISSUER, CLIENT, "--oidc-secret-file=" + file);
    }

    private static void assertRefused(String message, Map<String, String> environment, String... arguments) {
        assertThatThrownBy(() -> parse(environment, arguments))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cret");
    }

    private static Optional<OidcSettings> parse(Map<String, String> environment, String... arguments) {
        return CommandLine.populateCommand(new OidcOptions(), arguments).settings(environment);
    }
}
