package io.faultline.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import io.faultline.oidc.SignInSession.Pending;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/// A new browser for each test, and the steps of a sign-in over HTTP.
@OidcServerTest
abstract class OidcFlow {

    static final String CHOOSE = "/" + OidcPaths.PAGE;

    @Autowired
    TestProvider provider;

    @Autowired
    SkippingClock clock;

    TestBrowser browser;

    @LocalServerPort
    private int port;

    @Autowired
    private TestBrowser.SessionAccess access;

    @BeforeEach
    void openBrowser() {
        browser = new TestBrowser(port, access);
    }

    @AfterEach
    void closeBrowser() {
        browser.close();
    }

    /// Runs the flow from a start path, and returns the path at which it ends.
    String signIn(String start, String subject, Function<JWTClaimsSet.Builder, String> idToken) {
        return browser.open(provider.authorize(browser.open(start), subject, idToken));
    }

    /// Signs a token that makes its subject an instructor.
    static String asInstructor(JWTClaimsSet.Builder claims) {
        return TestProvider.sign(claims.claim("name", "Ines Okafor")
                .claim("email", "ines@example.org")
                .claim("roles", List.of("Reader", "Instructor")));
    }

    Optional<Pending> pending() {
        return browser.fromRequest(request -> SignInSession.of(request).pending(clock.instant()));
    }
}
