package io.faultline.lti;

import static io.faultline.testing.TestLtiPlatform.CLAIM;
import static io.faultline.testing.TestLtiPlatform.CLIENT_ID;
import static io.faultline.testing.TestLtiPlatform.PLAIN_LAUNCH;
import static io.faultline.testing.TestLtiPlatform.SELECT_CONTENT;
import static io.faultline.testing.TestLtiPlatform.sign;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.faultline.testing.TestRsaKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

class LaunchesTest {

    private final LtiFixture lti = new LtiFixture();

    @AfterEach
    void stop() {
        lti.close();
    }

    @Test
    void invalidClaimsAreRefusedWithTheirReason() {
        Instant now = lti.room.accounts.clock.instant();
        assertRefused(
                "expired",
                claims -> claims.issueTime(Date.from(now.minusSeconds(200)))
                        .expirationTime(Date.from(now.minusSeconds(140))));
        assertRefused("expired", claims -> claims.expirationTime(null));
        assertRefused("expired", claims -> claims.issueTime(null));
        assertRefused("expired", claims -> claims.issueTime(Date.from(now.minusSeconds(3_600))));
        assertRefused(
                "not valid yet",
                claims -> claims.issueTime(Date.from(now.plusSeconds(300)))
                        .expirationTime(Date.from(now.plusSeconds(360))));
        assertRefused("another issuer", claims -> claims.issuer("https://other.example"));
        assertRefused("another tool", claims -> claims.audience("other"));
        assertRefused("another tool", claims -> claims.audience(List.of(CLIENT_ID, "other")));
        assertRefused("another tool", claims -> claims.claim("azp", "other"));
        assertRefused("nonce", claims -> claims.claim("nonce", "other"));
        assertRefused(
                "client ID \"" + CLIENT_ID + "\", deployment ID \"7:8865aa\"",
                claims -> claims.claim(CLAIM + "deployment_id", "7:8865aa"));
        assertRefused("deployment ID", claims -> claims.claim(CLAIM + "deployment_id", null));
        assertRefused("version 1.3.0", claims -> claims.claim(CLAIM + "version", "1.1"));
        assertRefused("not supported", claims -> claims.claim(CLAIM + "message_type", "LtiSubmissionReviewRequest"));
        assertRefused("resource link", claims -> claims.claim(CLAIM + "resource_link", "text"));
        assertRefused("name a course", claims -> claims.claim(CLAIM + "context", null));
        assertRefused("Anonymous", claims -> claims.subject(null));
    }

    @Test
    void onlyTheSignatureOfThePlatformIsAccepted() throws JOSEException {
        Launches.Login login = lti.login("3", PLAIN_LAUNCH);
        JWTClaimsSet claims = lti.claims("3", PLAIN_LAUNCH, login)
                .audience(List.of(CLIENT_ID, "other"))
                .claim("azp", CLIENT_ID)
                .build();
        var symmetric = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims);
        symmetric.sign(new MACSigner(new byte[32]));

        for (String token : List.of(
                sign(claims, TestRsaKeys.OTHER.withId("platform-key")),
                new PlainJWT(claims).serialize(),
                symmetric.serialize(),
                "a.b.c")) {
            assertThatThrownBy(() -> accept(login, token))
                    .isInstanceOf(LtiException.class)
                    .hasMessageContaining("signature");
        }
        assertThat(accept(login, sign(claims)).deepLinking()).isFalse();
    }

    @Test
    void aTokenWorksOnceEvenAfterItsNonceHasBeenDeleted() {
        Launches.Login login = lti.login("3", PLAIN_LAUNCH);
        Date nextYear = Date.from(lti.room.accounts.clock.instant().plus(Duration.ofDays(365)));
        String token = sign(
                lti.claims("3", PLAIN_LAUNCH, login).expirationTime(nextYear).build());
        accept(login, token);

        assertThatThrownBy(() -> accept(login, token)).hasMessage("This launch has already been used.");
        lti.room.accounts.clock.pass(LaunchState.LIFETIME);
        lti.room.get(LaunchRepository.class).deleteExpired();
        assertThatThrownBy(() -> accept(login, token)).hasMessageContaining("expired");
    }

    @Test
    void onlyDeepLinkingInAFrameWorksWithoutTheCookie() {
        Launches.Login login = lti.login("2", PLAIN_LAUNCH);
        String activity = sign(lti.claims("2", PLAIN_LAUNCH, login).build());
        String selection = sign(lti.claims("2", SELECT_CONTENT, login).build());
        String otherSecret = lti.login("2", PLAIN_LAUNCH).secret();

        assertThatThrownBy(() -> lti.launches.accept(login.state(), "", activity, true))
                .hasMessageContaining("cookie");
        assertThatThrownBy(() -> lti.launches.accept(login.state(), otherSecret, activity, false))
                .hasMessageContaining("cookie");
        assertThatThrownBy(() -> lti.launches.accept(login.state(), "", selection, false))
                .hasMessageContaining("cookie");
        assertThat(lti.launches.accept(login.state(), "", selection, true).deepLinking())
                .isTrue();
    }

    @Test
    void unknownDisabledAndUnreachablePlatformsAreNamedAsSuch() {
        assertThatThrownBy(() -> lti.launches.login(
                        Map.of("iss", "https://other.example", "login_hint", "3"), LtiFixture.LAUNCH_URL))
                .hasMessageContaining("not registered");
        lti.platform.setDown(true);
        assertRefused("could not load the platform's public keys", claims -> claims);
        Platforms platforms = lti.room.get(Platforms.class);
        platforms.setEnabled(platforms.list().getFirst().platform().id(), false);
        assertThatThrownBy(() -> lti.login("3", PLAIN_LAUNCH)).hasMessageContaining("disabled");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aRegistrationMismatchShowsAndLogsTheCleanedValues(CapturedOutput log) {
        var login = Map.of("iss", "https://lms.example/", "client_id", "a\nb" + "c".repeat(500), "login_hint", "u-93");
        String received = "issuer \"https://lms.example/\", client ID \"a?b" + "c".repeat(117) + "...\"";
        assertThatThrownBy(() -> lti.launches.login(login, LtiFixture.LAUNCH_URL))
                .hasMessageContaining(received + ", deployment ID (none)");
        assertRefused("deployment ID \"7:8865aa\"", claims -> claims.claim(CLAIM + "deployment_id", "7:8865aa"));
        assertThat(log.getAll()).contains(received, "7:8865aa").doesNotContain("u-93");
    }

    private void assertRefused(String reason, UnaryOperator<JWTClaimsSet.Builder> change) {
        Launches.Login login = lti.login("3", PLAIN_LAUNCH);
        String token = sign(change.apply(lti.claims("3", PLAIN_LAUNCH, login)).build());
        assertThatThrownBy(() -> accept(login, token))
                .isInstanceOf(LtiException.class)
                .hasMessageContaining(reason);
    }

    private Launches.Accepted accept(Launches.Login login, String token) {
        return lti.launches.accept(login.state(), login.secret(), token, false);
    }
}
