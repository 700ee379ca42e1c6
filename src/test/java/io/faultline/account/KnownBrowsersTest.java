package io.faultline.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.SignInResult.SignedIn;
import io.faultline.account.SignInResult.TooSoon;
import io.faultline.account.SignInResult.WrongNameOrSecret;
import io.faultline.account.person.Person;
import io.faultline.coordination.ChangeFeed;
import jakarta.servlet.http.Cookie;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@Tag("long")
class KnownBrowsersTest {

    private static final String ADDRESS = "192.0.2.7";
    private static final String PASSWORD = "the password of Ines";

    private final TwoServers servers = new TwoServers();
    private final AccountRoom server = servers.first;
    private final Person ines = server.instructor("Ines");

    @Test
    void aKnownBrowserSignsInOnAnotherServerWhileOthersMustWait() {
        CookieBrowser known = knownBrowser().restart();
        String log = FirstStartLog.during(
                () -> assertThat(wrongTries(new CookieBrowser())).isEqualTo(5));
        assertThat(log.lines())
                .singleElement()
                .asString()
                .contains("instructor account " + ines.id().value())
                .doesNotContain(ADDRESS);

        AccountRoom restarted = servers.start(ChangeFeed.NONE);
        assertThat(signIn(known, restarted, "Ines", PASSWORD)).isInstanceOf(SignedIn.class);
        assertThat(signIn(new CookieBrowser(), restarted, "Ines", PASSWORD)).isInstanceOf(TooSoon.class);
    }

    @Test
    void aKnownBrowserIsLimitedTooAndCannotBlockAnother() {
        CookieBrowser home = knownBrowser();
        assertThat(wrongTries(knownBrowser())).isEqualTo(10);
        assertThat(signIn(home, server, "Ines", PASSWORD)).isInstanceOf(SignedIn.class);
    }

    @Test
    void aSharedBrowserIsKnownOnlyForItsLatestAccounts() {
        CookieBrowser shared = knownBrowser();
        wrongTries(new CookieBrowser());
        for (int i = 0; i < KnownBrowsers.MAX_ACCOUNTS; i++) {
            assertThat(signIn(shared.copy(), server, "Ines", PASSWORD)).isInstanceOf(SignedIn.class);
            String name = server.instructor("Colleague " + i).name();
            signIn(shared, server, name, "the password of " + name);
            signIn(shared, server, name, "the password of " + name);
        }
        assertThat(signIn(shared, server, "Ines", PASSWORD)).isInstanceOf(TooSoon.class);
    }

    @Test
    void aDamagedCookieIsIgnored() {
        wrongTries(new CookieBrowser());
        for (String value : List.of("", "..-", "00000000-0-" + "0".repeat(24), "00000000-" + "9".repeat(99))) {
            var browser = new CookieBrowser();
            browser.send(server, (_, response) -> response.addCookie(new Cookie("faultline-browser", value)));
            assertThat(signIn(browser, server, "Ines", PASSWORD)).isInstanceOf(TooSoon.class);
        }
    }

    @Test
    void browsersFromBeforeAPasswordResetStayKnownButCannotBlockLaterOnes() {
        CookieBrowser own = knownBrowser();
        List<CookieBrowser> earlier =
                Stream.generate(this::knownBrowser).limit(12).toList();
        server.secrets.reset(ines.id(), "a new password");
        wrongTries(new CookieBrowser());
        assertThat(signIn(own, server, "Ines", "a new password")).isInstanceOf(SignedIn.class);

        assertThat(earlier.stream().mapToLong(this::wrongTries).sum()).isEqualTo(50);
        assertThat(signIn(own, server, "Ines", "a new password")).isInstanceOf(SignedIn.class);
    }

    private CookieBrowser knownBrowser() {
        var browser = new CookieBrowser();
        assertThat(signIn(browser, server, "Ines", PASSWORD)).isInstanceOf(SignedIn.class);
        return browser;
    }

    /// Enters wrong passwords beyond the limit, and returns how many of them were compared.
    private long wrongTries(CookieBrowser browser) {
        return Stream.generate(() -> signIn(browser, server, "Ines", "wrong"))
                .limit(12)
                .filter(WrongNameOrSecret.class::isInstance)
                .count();
    }

    /// Signs in, and out again if that succeeded.
    private static SignInResult signIn(CookieBrowser browser, AccountRoom server, String name, String password) {
        var results = new ArrayList<SignInResult>();
        browser.send(server, (request, response) -> {
            results.add(server.accounts.signInInstructor(name, password, ADDRESS));
            if (results.getFirst() instanceof SignedIn(var admission)) {
                server.door.enter(admission, request, response);
                server.door.signOut(request, response);
                request.getSession().invalidate();
            }
        });
        return results.getFirst();
    }
}
