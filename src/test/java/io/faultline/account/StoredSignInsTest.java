package io.faultline.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.person.ExternalIdentity;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.Person;
import jakarta.servlet.http.Cookie;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/// A browser signs in on the first server, and later reaches one that has no session for it.
@Tag("database")
class StoredSignInsTest {

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(CookieBrowser.IDLE_SECONDS);
    private static final Duration AFTER_GRACE = StoredSignIns.GRACE.plusSeconds(1);

    private final TwoServers servers = new TwoServers();
    private final AccountRoom first = servers.first;
    private final AccountRoom second = servers.second;
    private final Admission admission =
            ((EnrolResult.Enrolled) first.accounts.enrol(NameScope.of("class", 1), "Zoë")).admission();
    private final Person zoe = admission.person();
    private final CookieBrowser browser = signIn(admission);

    @AfterEach
    void signOut() {
        first.actAsNobody();
    }

    @Test
    void everyKindOfAccountStaysSignedInButNotBeyondTheBrowser() {
        Admission external = first.wiring()
                .get(ExternalAccounts.class)
                .create(new ExternalIdentity("https://provider.example", "ines"), NameScope.STAFF, "Ines");
        for (Admission one : List.of(admission, first.guests.create(), external)) {
            CookieBrowser signedIn = signIn(one);
            assertThat(signedIn.load(second)).contains(one.person());
            assertThat(signedIn.restart().load(second)).isEmpty();
        }
        var response = new MockHttpServletResponse();
        first.door.enter(admission, new MockHttpServletRequest(), response);
        Cookie cookie = Objects.requireNonNull(response.getCookie("faultline-sign-in"));
        assertThat(cookie.isHttpOnly()).isTrue();
    }

    @Test
    void aSignInSurvivesAGracefulStopUntilTheIdleTimeoutAfterItsLastExtension() {
        pass(Duration.ofMinutes(50));
        first.visits.extendStoredSignIns();
        first.visits.keepStoredSignIns();
        browser.session(first).invalidate();

        pass(IDLE_TIMEOUT.minusSeconds(1));
        assertThat(browser.copy().send(second, (_, _) -> {})).contains(zoe);
        pass(Duration.ofSeconds(1));
        assertThat(browser.load(second)).isEmpty();
    }

    @Test
    void theSessionLeftBehindEndsWithoutHarmAndATimeoutHoldsEverywhere() {
        CookieBrowser oldCookies = browser.copy();
        var left = browser.session(first);
        browser.load(second);
        first.visits.extendStoredSignIns();
        first.visits.synchronize();
        assertThat(left.isInvalid()).isTrue();

        assertThat(oldCookies.copy().load(second)).as("another tab").contains(zoe);
        pass(AFTER_GRACE);
        assertThat(oldCookies.load(second)).isEmpty();
        second.visits.synchronize();
        assertThat(browser.session(second).isInvalid()).isFalse();
        assertThat(browser.load(first))
                .as("back with the ID of the ended session")
                .contains(zoe);

        browser.session(first).invalidate();
        assertThat(browser.copy().load(second)).isEmpty();
    }

    @Test
    void aResponseThatNeverArrivesCostsNeitherTheSignInNorTheRememberedComputer() {
        browser.send(first, (request, response) -> first.door.remember(admission, request, response));
        browser.copy().send(second, (_, _) -> {});
        browser.restart().send(second, (_, _) -> {});
        second.visits.synchronize();
        pass(AFTER_GRACE);

        first.visits.synchronize();
        assertThat(browser.session(first).isInvalid()).isFalse();
        CookieBrowser nextDay = browser.restart();
        assertThat(nextDay.load(first)).contains(zoe);

        pass(AFTER_GRACE);
        assertThat(browser.restart().load(second)).as("a copy of the old token").isEmpty();
    }

    @Test
    void ofTwoServersThatSeeOneRememberedTokenBothAdmitAndOneReplacesIt() {
        String held = first.remembrance.begin(admission);

        var returns =
                servers.atOnce(4, server -> server.remembrance.comeBack(held).orElseThrow());

        List<String> issued =
                returns.stream().flatMap(back -> back.next().stream()).toList();
        assertThat(issued).hasSize(1);
        pass(AFTER_GRACE);
        assertThat(second.remembrance.comeBack(issued.getFirst())).isPresent();
    }

    @Test
    void aRevocationReachesTheOtherServerByNotificationCatchUpOrPeriodicCheck() {
        var bystander = signIn(first.guests.create()).session(first);
        for (Runnable news : List.<Runnable>of(
                servers.firstFeed::deliver, servers.firstFeed::reconnect, first.visits::synchronize)) {
            CookieBrowser signedIn =
                    signIn(Admission.of(first.people.find(zoe.id()).orElseThrow()));
            var session = signedIn.session(first);
            second.secrets.endAll(zoe.id(), Optional.empty());
            assertThat(session.isInvalid()).isFalse();

            news.run();

            assertThat(session.isInvalid()).isTrue();
            assertThat(signedIn.load(second)).isEmpty();
        }
        assertThat(bystander.isInvalid()).isFalse();
    }

    @Test
    void thePasswordCommandEndsSessionsAndLiftsTheLimitFromAnotherProcess() {
        var ines = Admission.of(first.people.find(first.instructor("Ines").id()).orElseThrow());
        var session = signIn(ines).session(first);
        for (int i = 0; i < 5; i++) {
            first.accounts.signInInstructor("Ines", "wrong", "10.0.0.1");
        }

        String password =
                LostPassword.in(servers.database.source()).replace("Ines").orElseThrow();
        first.visits.synchronize();

        assertThat(session.isInvalid()).isTrue();
        assertThat(first.accounts.signInInstructor("Ines", password, "10.0.0.1"))
                .isInstanceOf(SignInResult.SignedIn.class);
    }

    @Test
    void anAdmissionFromBeforeARevocationOpensNothing() {
        second.secrets.endAll(zoe.id(), Optional.empty());

        CookieBrowser late = signIn(admission);
        late.send(first, (request, response) -> first.door.remember(admission, request, response));

        assertThat(late.load(first)).isEmpty();
    }

    @Test
    void signingOutEndsTheSessionsOfThisBrowserOnly() {
        var left = browser.session(first);
        var otherComputer = signIn(admission).session(first);
        browser.send(second, (_, _) -> {});

        browser.send(second, second.door::signOut);
        servers.firstFeed.deliver();

        assertThat(left.isInvalid()).isTrue();
        assertThat(otherComputer.isInvalid()).isFalse();
    }

    @Test
    void anOutageSignsNobodyOutAndASignOutDuringItIsStoredAfterward() {
        CookieBrowser leaving = signIn(admission);
        leaving.send(first, (request, response) -> first.door.remember(admission, request, response));
        CookieBrowser oldCookies = leaving.copy();

        servers.outage = true;
        assertThatThrownBy(first.visits::synchronize).isInstanceOf(DataAccessException.class);
        servers.firstFeed.reconnect();
        leaving.send(first, first.door::signOut);
        leaving.session(first).invalidate();
        assertThatThrownBy(() -> browser.load(second)).isInstanceOf(DataAccessException.class);
        servers.outage = false;

        first.visits.synchronize();
        assertThat(oldCookies.load(second)).isEmpty();
        pass(IDLE_TIMEOUT.multipliedBy(2));
        second.visits.extendStoredSignIns();
        first.visits.synchronize();
        first.visits.extendStoredSignIns();
        assertThat(browser.session(first).isInvalid()).isFalse();
        assertThat(browser.load(second)).contains(zoe);
    }

    @Test
    void aGuestWhoIsDeletedWhileSigningInKeepsTheSession() {
        Admission guest = first.guests.create();
        CookieBrowser guests = signIn(guest);

        guests.send(first, (request, response) -> {
            first.guests.delete(guest.person().id());
            first.visits.synchronize();
            assertThat(guests.session(first).isInvalid()).isFalse();
            first.door.enter(admission, request, response);
        });

        assertThat(guests.load(second)).contains(zoe);
    }

    private CookieBrowser signIn(Admission who) {
        var opened = new CookieBrowser();
        opened.send(first, (request, response) -> first.door.enter(who, request, response));
        return opened;
    }

    private void pass(Duration time) {
        first.clock.pass(time);
        second.clock.pass(time);
    }
}
