package io.faultline.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.Accounts;
import io.faultline.account.Admission;
import io.faultline.account.Door;
import io.faultline.account.EnrolResult;
import io.faultline.account.ExternalAccounts;
import io.faultline.account.FirstInstructor;
import io.faultline.account.GuestAccounts;
import io.faultline.account.person.Person;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.store.CourseTables;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/// What a valid token does to the HTTP session.
class SignInCallbackTest extends OidcFlow {

    @Autowired
    private Door door;

    @Autowired
    private Accounts accounts;

    @Autowired
    private GuestAccounts guests;

    @Autowired
    private ExternalAccounts external;

    @Autowired
    private OrganizationAccounts organization;

    @Autowired
    private CourseTables classes;

    @Autowired
    private FirstInstructor administrator;

    @Autowired
    private JdbcClient sql;

    @ParameterizedTest
    @CsvSource({"/teach", "/teach/invitation/aB3_x-9", "/staff-invitation/aB3_x-9/accept"})
    void anInstructorArrivesAtTheRequestedPageInANewSession(String page) {
        assertThat(browser.open(page)).isEqualTo("/sign-in");
        var sessionId = browser.cookie("JSESSIONID").orElseThrow();
        assertThat(signIn(OidcPaths.START, "ines", OidcFlow::asInstructor)).isEqualTo(page);
        assertThat(browser.cookie("JSESSIONID").orElseThrow()).isNotEqualTo(sessionId);
        assertThat(browser.person().orElseThrow().isInstructor()).isTrue();
        assertThat(browser.get("/teach").statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "/?lab=first&mode=guided, /?lab=first&mode=guided",
        "//other.example, /",
        "/\\other.example, /",
        "https://other.example, /"
    })
    void onlyAPathOfThisServerIsOpenedAfterward(String next, String opened) {
        String start = OidcPaths.start(Optional.empty(), Optional.of(next));
        assertThat(signIn(start, "ines", OidcFlow::asInstructor)).isEqualTo(opened);
    }

    @Test
    void twoPeopleWithTheSameNameAndEmailGetSeparateAccounts() {
        Person first = signInAgain("twin-1");
        assertThat(signInAgain("twin-2").id()).isNotEqualTo(first.id());
        assertThat(signInAgain("twin-1")).isEqualTo(first);
    }

    @Test
    void aHalfFinishedSignInHasNoRightsAndExpires() {
        String request = browser.open(OidcPaths.START);
        var sessionId = browser.cookie("JSESSIONID").orElseThrow();
        assertThat(browser.open(provider.authorize(request, "newcomer", TestProvider::sign)))
                .isEqualTo(CHOOSE);
        assertThat(browser.cookie("JSESSIONID").orElseThrow()).isNotEqualTo(sessionId);
        assertThat(browser.person()).isEmpty();
        assertThat(browser.open("/change-password")).isEqualTo("/sign-in");
        assertThat(pending()).isPresent();
        clock.skip(SignInSession.TIME_TO_CHOOSE);
        assertThat(pending()).isEmpty();
    }

    @Test
    void aLearnerWithOneClassIsAskedOnlyForAnotherClassCode() {
        signIn(OidcPaths.START, "ada", TestProvider::sign);
        String code = firstClass().code().printed();
        organization.join(pending().orElseThrow().user(), code, "10.0.0.1");
        String otherClass = OidcPaths.start(Optional.of(""), Optional.empty());
        assertThat(signIn(otherClass, "ada", TestProvider::sign)).isEqualTo(CHOOSE);
        String sameClass = OidcPaths.start(Optional.of(code), Optional.empty());
        assertThat(signIn(sameClass, "ada", TestProvider::sign)).isEqualTo("/");
        assertThat(browser.person().orElseThrow().isInstructor()).isFalse();
    }

    @Test
    void aGuestsWorkMovesToTheAccountOnlyWhenTheSignInIsComplete() {
        Admission guest = guests.create();
        sql.sql("""
                        insert into attempt (owner_id, lab_id, content_hash, title, blueprint, seed, model_version,
                        opened_at, last_seen_at, mode)
                        values (?, 'guest-lab', '', '', '', 1, 1, current_timestamp, current_timestamp, 'ASSISTED')""").param(guest.person().id().value()).update();
        browser.inRequest((request, response) -> door.remember(guest, request, response));
        assertThat(signIn(OidcPaths.START, "former-guest", TestProvider::sign)).isEqualTo(CHOOSE);
        assertThat(browser.person()).contains(guest.person());
        assertThat(signIn(OidcPaths.START, "former-guest", OidcFlow::asInstructor))
                .isEqualTo("/");
        assertThat(sql.sql("select owner_id from attempt where lab_id = 'guest-lab'")
                        .query(Long.class)
                        .single())
                .isEqualTo(browser.person().orElseThrow().id().value());
        assertThat(browser.cookie("faultline-computer")).isEmpty();
    }

    @Test
    void aLinkedAccountSignsInWithTheOrganizationAccount() {
        Person local = signInLocally("Linked learner");
        String start = prepareLink(local);
        String request = browser.open(start);
        assertThat(TestProvider.query(request)).containsEntry("prompt", "login");
        assertThat(browser.open(provider.authorize(request, "linked", TestProvider::sign)))
                .isEqualTo("/account");
        assertThat(browser.open(start)).as("the used ticket").isEqualTo(SignInFailure.EXPIRED.path());
        browser.deleteCookies();
        assertThat(signIn(OidcPaths.START, "linked", TestProvider::sign)).isEqualTo("/");
        assertThat(browser.person()).contains(local);
    }

    @Test
    void anotherSiteCanNeitherLinkNorSwitchAnAccount() {
        String foreignTicket = prepareLink(signInLocally("Other learner"));
        browser.deleteCookies();
        String foreignResponse = provider.authorize(browser.open(OidcPaths.START), "other", OidcFlow::asInstructor);
        browser.deleteCookies();
        Person local = signInLocally("Targeted learner");
        prepareLink(local);
        assertThat(browser.open(OidcPaths.START)).isEqualTo("/");
        assertThat(browser.open(foreignTicket)).isEqualTo(SignInFailure.EXPIRED.path());
        browser.open(prepareLink(local));
        assertThat(browser.open(foreignResponse)).isEqualTo(SignInFailure.EXPIRED.path());
        assertThat(browser.person()).contains(local);
        assertThat(external.identitiesOf(local.id())).isEmpty();
    }

    @Test
    void aLinkIsDroppedIfSomebodyElseHasSignedInMeanwhile() {
        String request = browser.open(prepareLink(signInLocally("Earlier learner")));
        Person later = signInLocally("Later learner");
        assertThat(browser.open(provider.authorize(request, "earlier", TestProvider::sign)))
                .isEqualTo(SignInFailure.EXPIRED.path());
        assertThat(external.identitiesOf(later.id())).isEmpty();
    }

    @Test
    void afterASignOutTheProviderIsAskedToAuthenticateAgain() {
        browser.inRequest(SignedOutCookie::set);
        String request = browser.open(OidcPaths.START);
        assertThat(TestProvider.query(request)).containsEntry("prompt", "login");
        assertThat(browser.open(provider.authorize(request, "ines", OidcFlow::asInstructor)))
                .isEqualTo("/");
        assertThat(browser.cookie(SignedOutCookie.NAME)).isEmpty();
    }

    private Person signInAgain(String subject) {
        browser.deleteCookies();
        signIn(OidcPaths.START, subject, OidcFlow::asInstructor);
        return browser.person().orElseThrow();
    }

    private Person signInLocally(String name) {
        Admission admission =
                ((EnrolResult.Enrolled) accounts.enrol(firstClass().scope(), name)).admission();
        classes.enrol(firstClass().id(), admission.person().id(), clock.instant());
        browser.inRequest((request, response) -> door.enter(admission, request, response));
        return admission.person();
    }

    private String prepareLink(Person person) {
        return browser.fromRequest(request -> SignInSession.of(request).prepare(new SignInIntent.Link(person.id())));
    }

    private CourseClass firstClass() {
        return classes.classesTaughtBy(administrator.id()).getFirst();
    }
}
