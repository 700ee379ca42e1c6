package io.faultline.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.TestClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenIdProviderTest {

    private final TestClock clock = new TestClock();

    @AutoClose
    private final TestProvider server = new TestProvider();

    @AutoClose
    private final OpenIdProvider provider = new OpenIdProvider(server.settings(), clock, Duration.ofMinutes(1));

    @Test
    void discoveryIsLazyAndItsResultIsReusedBriefly() {
        assertThat(server.discoveries).hasValue(0);
        assertThat(provider.isAvailable()).isTrue();
        assertThat(provider.isAvailable()).isTrue();
        assertThat(server.discoveries).hasValue(1);
        server.down = true;
        clock.pass(OpenIdProvider.RECHECK_AFTER);
        assertThat(provider.isAvailable()).isFalse();
        assertThat(provider.registration()).as("for sign-ins in progress").isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "issuer, https://sso.example.org/other",
        "authorization_endpoint, javascript:void(0)",
        "token_endpoint, http://sso.example.org/token",
        "jwks_uri, http://sso.example.org/keys",
        "subject_types_supported, not a list"
    })
    void unusableMetadataIsRefused(String name, String value) {
        server.metadata.put(name, value);
        assertThat(provider.isAvailable()).isFalse();
        assertThat(provider.registration()).isEmpty();
    }

    @Test
    @Timeout(60)
    void aProviderThatNeverAnswersTimesOut() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                var waiting = new OpenIdProvider(
                        TestProvider.settings("http://127.0.0.1:" + silent.getLocalPort()),
                        clock,
                        Duration.ofMillis(100))) {
            assertThat(waiting.isAvailable()).isFalse();
        }
    }

    @Test
    void logTextHasNeitherTheSecretNorLineBreaks() {
        assertThat(provider.forLog("Wrong: " + TestProvider.SECRET + "\r\nWARN"))
                .isEqualTo("Wrong: (secret) WARN");
        assertThat(server.settings().toString()).doesNotContain(TestProvider.SECRET);
    }
}
