package io.faultline.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.faultline.testing.TestRsaKeys;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The protocol: what is sent to the provider, and which of its responses sign nobody in.
class TokenValidationTest extends OidcFlow {

    @Test
    void theRequestHasStateNonceAndPkceButNoSecret() {
        String address = browser.open(OidcPaths.START);
        assertThat(address).startsWith(provider.issuer() + "/authorize?").doesNotContain(TestProvider.SECRET);
        assertThat(TestProvider.query(address))
                .containsKeys("state", "nonce", "code_challenge")
                .containsEntry("code_challenge_method", "S256")
                .containsEntry("response_type", "code")
                .containsEntry("scope", "openid profile")
                .doesNotContainKeys("prompt", "response_mode", "code_verifier");
    }

    @Test
    void behindAProxyTheRedirectUriIsThePublicAddress() {
        String address =
                browser.open(OidcPaths.START, "X-Forwarded-Proto", "https", "X-Forwarded-Host", "labs.example.org");
        assertThat(TestProvider.query(address)).containsEntry("redirect_uri", "https://labs.example.org/oidc/callback");
    }

    static Stream<Named<Function<JWTClaimsSet.Builder, String>>> invalidTokens() {
        long now = Instant.now().getEpochSecond();
        var otherKey = TestRsaKeys.OTHER.withId(TestProvider.KEY.getKeyID());
        return Stream.of(
                token("expired", claims -> asInstructor(claims.claim("exp", now - 120))),
                token("without expiry", claims -> asInstructor(claims.claim("exp", null))),
                token("not valid yet", claims -> asInstructor(claims.claim("nbf", now + 3_600))),
                token("for another client", claims -> asInstructor(claims.audience("other"))),
                token(
                        "authorized for another client",
                        claims -> asInstructor(claims.audience(List.of(TestProvider.CLIENT_ID, "other"))
                                .claim("azp", "other"))),
                token("from another issuer", claims -> asInstructor(claims.issuer("http://127.0.0.1/other-tenant"))),
                token("without nonce", claims -> asInstructor(claims.claim("nonce", null))),
                token("without subject", claims -> asInstructor(claims.subject(null))),
                token("with an overlong subject", claims -> asInstructor(claims.subject("x".repeat(256)))),
                token("signed with another key", claims -> TestProvider.sign(claims, otherKey)),
                token("signed with the public key as an HMAC secret", TokenValidationTest::signWithHmac),
                token("unsigned", claims -> new PlainJWT(claims.build()).serialize()),
                token("malformed", _ -> "not a token"));
    }

    @ParameterizedTest
    @MethodSource("invalidTokens")
    void anInvalidTokenIsRejected(Function<JWTClaimsSet.Builder, String> idToken) {
        assertFails(signIn(OidcPaths.START, "invalid", idToken), SignInFailure.REJECTED);
    }

    @Test
    void aTokenWithTheNonceOfAnEarlierSignInIsRejected() {
        String nonce = TestProvider.query(browser.open(OidcPaths.START)).get("nonce");
        assertFails(
                signIn(OidcPaths.START, "nonce", claims -> asInstructor(claims.claim("nonce", nonce))),
                SignInFailure.REJECTED);
    }

    @Test
    void aStateIsAcceptedOnce() {
        String request = browser.open(OidcPaths.START);
        assertThat(browser.open(provider.authorize(request, "state", TestProvider::sign)))
                .isEqualTo(CHOOSE);
        assertThat(browser.open(provider.authorize(request, "state", OidcFlow::asInstructor)))
                .isEqualTo(SignInFailure.EXPIRED.path());
        assertThat(browser.person()).isEmpty();
    }

    @Test
    void aResponseIsWorthlessInAnotherBrowser() {
        String response = provider.authorize(browser.open(OidcPaths.START), "stolen", OidcFlow::asInstructor);
        browser.deleteCookies();
        assertFails(browser.open(response), SignInFailure.EXPIRED);
        assertFails(browser.open(withStateOfNewRequest(response)), SignInFailure.REJECTED);
    }

    @Test
    void aCodeIsAcceptedOnce() {
        String response = provider.authorize(browser.open(OidcPaths.START), "code", OidcFlow::asInstructor);
        assertThat(browser.open(response)).isEqualTo("/");
        browser.deleteCookies();
        assertFails(browser.open(withStateOfNewRequest(response)), SignInFailure.REJECTED);
    }

    @Test
    void aCanceledSignInIsExplained() {
        String state = TestProvider.query(browser.open(OidcPaths.START)).get("state");
        assertFails(browser.open(OidcPaths.CALLBACK + "?error=access_denied&state=" + state), SignInFailure.DENIED);
    }

    @Test
    void aNewSigningKeyIsFetched() {
        assertThat(signIn(OidcPaths.START, "rotation", TestProvider::sign)).isEqualTo(CHOOSE);
        var next = TestRsaKeys.OTHER.withId("second");
        provider.publishedKeys = List.of(TestProvider.KEY, next);
        assertThat(signIn(OidcPaths.START, "rotation", claims -> TestProvider.sign(claims, next)))
                .isEqualTo(CHOOSE);
    }

    @Test
    void whileTheProviderIsDownLocalSignInStaysOpen() {
        String response = provider.authorize(browser.open(OidcPaths.START), "outage", OidcFlow::asInstructor);
        provider.down = true;
        try {
            assertFails(browser.open(response), SignInFailure.UNAVAILABLE);
            clock.skip(OpenIdProvider.RECHECK_AFTER);
            assertFails(browser.open(OidcPaths.START), SignInFailure.UNAVAILABLE);
            assertThat(browser.get(SignInFailure.UNAVAILABLE.path()).statusCode())
                    .isEqualTo(200);
            assertThat(browser.get("/sign-in").statusCode()).isEqualTo(200);
        } finally {
            provider.down = false;
            clock.skip(OpenIdProvider.RECHECK_AFTER);
        }
        assertThat(signIn(OidcPaths.START, "outage", OidcFlow::asInstructor)).isEqualTo("/");
    }

    private String withStateOfNewRequest(String response) {
        String state = TestProvider.query(browser.open(OidcPaths.START)).get("state");
        return response.replaceFirst("state=.*", "state=" + state);
    }

    private void assertFails(String path, SignInFailure expected) {
        assertThat(path).isEqualTo(expected.path());
        assertThat(browser.person()).isEmpty();
        assertThat(pending()).isEmpty();
    }

    private static Named<Function<JWTClaimsSet.Builder, String>> token(
            String name, Function<JWTClaimsSet.Builder, String> idToken) {
        return Named.of(name, idToken);
    }

    private static String signWithHmac(JWTClaimsSet.Builder claims) {
        try {
            var token = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims.build());
            token.sign(new MACSigner(TestProvider.KEY.toPublicKey().getEncoded()));
            return token.serialize();
        } catch (JOSEException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
