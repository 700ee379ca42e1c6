package io.faultline.account;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.Cookie;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockHttpSession;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.context.HttpSessionSecurityContextRepository;

/// A learner signs in without "Remember me", and the browser returns to a server that has no session for it.
class StoredSignInsTest {

    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(60);

    private final AccountRoom room = new AccountRoom();
    private final Admission zoe =
            ((EnrolResult.Enrolled) room.accounts.enrol(NameScope.of("class", 1), "Zoë")).admission();
    private final MockHttpSession session = newSession();
    private final Cookie cookie = signIn();

    @AfterEach
    void signOut() {
        room.actAsNobody();
    }

    @Test
    void aSignInSurvivesACrashButNotTheBrowser() {
        assertThat(cookie.getMaxAge()).isNegative();
        assertThat(cookie.isHttpOnly()).isTrue();
        assertThat(returnAfterRestart()).contains(zoe.person());
    }

    @Test
    void aSignInSurvivesAGracefulStop() {
        room.visits.keepStoredSignIns();
        session.invalidate();

        assertThat(returnAfterRestart()).contains(zoe.person());
    }

    @Test
    void aSessionThatTimedOutOrSignedOutIsNotResumed() {
        session.invalidate();

        assertThat(returnAfterRestart()).isEmpty();
    }

    @Test
    void aRevocationAfterTheRestartEndsIt() {
        new AccountRoom(room.database).secrets.endAll(zoe.person().id(), Optional.empty());

        assertThat(returnAfterRestart()).isEmpty();
    }

    @Test
    void itLastsForTheIdleTimeoutAfterTheServerLastExtendedIt() {
        room.clock.pass(Duration.ofMinutes(50));
        room.visits.extendStoredSignIns();
        room.clock.pass(IDLE_TIMEOUT.minusSeconds(1));
        assertThat(returnAfterRestart()).isPresent();

        room.clock.pass(Duration.ofSeconds(1));

        assertThat(returnAfterRestart()).isEmpty();
    }

    @Test
    void aUsedTokenWorksOnlyLongEnoughForTheOtherTabs() {
        returnAfterRestart();
        assertThat(returnAfterRestart()).isPresent();

        room.clock.pass(StoredSignIns.GRACE);

        assertThat(returnAfterRestart()).isEmpty();
    }

    private Cookie signIn() {
        var request = new MockHttpServletRequest();
        request.setSession(session);
        var response = new MockHttpServletResponse();
        door(room.visits).enter(zoe, request, response);
        return Objects.requireNonNull(response.getCookie("faultline-sign-in"));
    }

    private Optional<Person> returnAfterRestart() {
        room.actAsNobody();
        var request = new MockHttpServletRequest();
        request.setSession(newSession());
        request.setCookies(cookie);
        door(new Visits(Runnable::run, new StoredSignIns(room.database.sql(), room.clock)))
                .open(request, new MockHttpServletResponse());
        return room.current.get();
    }

    private Door door(Visits visits) {
        return new Door(
                SecurityContextHolder.getContextHolderStrategy(),
                new HttpSessionSecurityContextRepository(),
                visits,
                room.people,
                room.remembrance);
    }

    private static MockHttpSession newSession() {
        var created = new MockHttpSession();
        created.setMaxInactiveInterval((int) IDLE_TIMEOUT.toSeconds());
        return created;
    }
}
