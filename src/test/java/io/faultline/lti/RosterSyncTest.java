package io.faultline.lti;

import static io.faultline.testing.TestLtiPlatform.LEARNER;
import static io.faultline.testing.TestLtiServices.respond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import io.faultline.course.administration.Undo;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.Member;
import io.faultline.course.enrollment.RosterMembers;
import io.faultline.course.membership.LearnerStatus;
import io.faultline.testing.TestLtiPlatform;
import io.faultline.testing.TestLtiServices;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RosterSyncTest {

    private static final String JSON = "application/json";

    private final LtiFixture lti = new LtiFixture().linked();
    private final ClassId id = lti.courseClass.id();

    @AfterEach
    void stop() {
        lti.close();
    }

    @Test
    void aPagedRosterIsShownFirstAndItsWithdrawalsCanBeUndone() {
        lti.room.learners("Local");
        lti.launch("3");
        lti.launch("4");
        lti.services.put(new TestLtiServices.User("3", "Ada", LEARNER, "Inactive"));
        lti.services.removeUser("4");
        lti.platform.addUser("5", "Cy", LEARNER);
        lti.platform.addUser("6", "Tom", TestLtiPlatform.ASSISTANT);
        lti.platform.addUser("7", "Di", "http://purl.imsglobal.org/vocab/lis/v2/membership#Learner");

        RosterChanges changes = lti.courses.previewRoster(id);
        assertThat(lti.services.requests()).containsExactly("/token", "/members", "/members", "/members");
        assertThat(changes.addedNames()).containsExactly("Cy", "Di");
        assertThat(changes.leaving())
                .extracting(member -> member.person().name())
                .containsExactly("Ada", "Bo");
        assertThat(enrolled()).containsExactlyInAnyOrder("Local", "Ada", "Bo");

        lti.room.accounts.remember(changes.leaving().getFirst().person());
        long action = lti.courses.applyRoster(id, changes, true, false).orElseThrow();
        assertThat(lti.room
                        .accounts
                        .database
                        .sql()
                        .sql("select * from sign_in")
                        .query()
                        .listOfRows())
                .isEmpty();
        assertThat(enrolled()).containsExactlyInAnyOrder("Local", "Cy", "Di");
        assertThat(lti.room.get(RosterMembers.class).list(id))
                .filteredOn(row -> row.status() == LearnerStatus.PLATFORM)
                .extracting(row -> row.person().name())
                .containsExactlyInAnyOrder("Cy", "Di");
        assertThat(lti.courses.applyRoster(id, changes, true, false)).isEmpty();
        assertThat(lti.room.get(Undo.class).undo(action)).isEmpty();
        assertThat(lti.launch("5").name()).isEqualTo("Cy");
        assertThat(enrolled()).containsExactlyInAnyOrder("Local", "Ada", "Bo", "Cy", "Di");
    }

    @Test
    void withdrawnLearnersReturnOnlyOnRequestAndARefusalChangesNothing() {
        lti.room.enrolments.leave(id, lti.launch("3").id(), lti.room.accounts.clock.instant());
        lti.courses.applyRoster(id, lti.courses.previewRoster(id), true, false);
        assertThat(enrolled()).containsExactly("Bo");
        lti.courses.applyRoster(id, lti.courses.previewRoster(id), true, true);
        assertThat(enrolled()).containsExactlyInAnyOrder("Ada", "Bo");

        lti.services.removeUser("4");
        lti.platform.addUser("5", "Cy", LEARNER);
        lti.room.courses.close(id);
        RosterChanges changes = lti.courses.previewRoster(id);
        assertThatThrownBy(() -> lti.courses.applyRoster(id, changes, true, true))
                .hasMessageContaining("closed");
        assertThat(enrolled()).containsExactlyInAnyOrder("Ada", "Bo");
    }

    @Test
    void aTestUserIsNeitherAddedNorWithdrawnAndUnnamedMembersDiffer() {
        lti.launch("3");
        String roster = """
                {"members": [
                  {"user_id": "3", "name": "Ada", "roles": ["Learner", "TEST"]},
                  {"user_id": "5", "name": "Test Student", "roles": ["Learner", "TEST"]},
                  {"user_id": "6", "roles": ["Learner"]},
                  {"user_id": "7", "roles": ["Learner"], "lis_person_sourcedid": "S-1042"}]}
                """.replace("TEST", "http://purl.imsglobal.org/vocab/lti/system/person#TestUser");
        lti.services.intercept(exchange ->
                exchange.getRequestURI().getPath().equals("/members") && respond(exchange, 200, JSON, roster));

        lti.courses.applyRoster(id, lti.courses.previewRoster(id), true, true);
        assertThat(enrolled()).containsExactlyInAnyOrder("Ada", "Unnamed (user 6)", "Unnamed (S-1042)");
    }

    @Test
    void aBadSecondPageFailsTheWholeRoster() {
        lti.launch("4");
        assertSecondPageFails("HTTP 500", exchange -> respond(exchange, 500, JSON, ""));
        assertSecondPageFails("not valid JSON", exchange -> respond(exchange, 200, JSON, "<html>"));
        assertSecondPageFails("not the roster", exchange -> respond(exchange, 200, JSON, "{}"));
        assertSecondPageFails(
                "not the roster",
                exchange -> respond(exchange, 200, JSON, "{\"context\":{\"id\":\"8\"},\"members\":[]}"));
        assertSecondPageFails("valid ID", exchange -> respond(exchange, 200, JSON, "{\"members\":[{}]}"));
        assertSecondPageFails(
                "larger than",
                exchange -> respond(exchange, 200, JSON, " ".repeat(PlatformHttp.MAX_RESPONSE_BYTES + 1)));
        assertSecondPageFails("repeats a page", exchange -> linkTo(exchange, "?from=2"));
        assertSecondPageFails("more than 200 pages", exchange -> linkTo(exchange, exchange.getRequestURI() + "0"));
        lti.platform.setDown(true);
        assertThatThrownBy(() -> lti.courses.previewRoster(id)).hasMessageContaining("could not be reached");
        assertThat(enrolled()).containsExactly("Bo");
    }

    @Test
    void anotherSiteGetsNoRequestByLinkOrRedirect() {
        try (var other = new TestLtiPlatform(LtiFixture.TOOL)) {
            assertSecondPageFails("not in its registration", exchange -> linkTo(exchange, other.url() + "/members"));
            assertSecondPageFails("redirect", exchange -> {
                exchange.getResponseHeaders().add("Location", other.url() + "/members");
                return respond(exchange, 302, JSON, "");
            });
            assertThat(other.services().requests()).isEmpty();
        }
    }

    private void assertSecondPageFails(String reason, TestLtiServices.Interceptor secondPage) {
        lti.services.intercept(
                exchange -> exchange.getRequestURI().getQuery() != null && secondPage.intercept(exchange));
        assertThatThrownBy(() -> lti.courses.previewRoster(id))
                .isInstanceOf(LtiException.class)
                .hasMessageContaining(reason);
    }

    private static boolean linkTo(HttpExchange exchange, String next) throws IOException {
        exchange.getResponseHeaders().add("Link", "<" + next + ">; rel=next");
        return respond(exchange, 200, JSON, "{\"members\":[]}");
    }

    private List<String> enrolled() {
        return lti.room.roll.of(id).stream()
                .filter(Member::isIn)
                .map(member -> member.person().name())
                .toList();
    }
}
