package io.faultline.lti;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.JWTClaimsSet;
import io.faultline.account.person.Person;
import io.faultline.course.CourseRoom;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.CourseClass;
import io.faultline.testing.TestLtiPlatform;
import io.faultline.testing.TestLtiServices;
import io.faultline.testing.TestRsaKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The first class, and a registered platform whose course has the instructor `2` and the learners `3` and `4`.
final class LtiFixture implements AutoCloseable {

    static final String TOOL = "https://faultline.example";
    static final String LAUNCH_URL = TOOL + "/lti/launch";

    /// Generating a key for each test would take most of their time.
    private static final String TOOL_KEY =
            TestRsaKeys.OTHER.withId("platform-key").toJSONString();

    final CourseRoom room = new CourseRoom().started();
    final CourseClass courseClass = room.theClass();
    final Person owner = room.accounts.firstInstructor();
    final TestLtiPlatform platform =
            new TestLtiPlatform(TOOL, room.accounts.clock, room.get(ToolKeys.class)::publicKeySet);
    final TestLtiServices services = platform.services();
    final Launches launches = room.get(Launches.class);
    final PlatformCourses courses = room.get(PlatformCourses.class);

    LtiFixture() {
        room.accounts
                .database
                .sql()
                .sql("insert into lti_key (id, jwk) values (1, ?)")
                .param(TOOL_KEY)
                .update();
        assertThat(room.get(Platforms.class).register(platform.settings())).isEmpty();
        platform.addUser("2", "Ines Roth", TestLtiPlatform.INSTRUCTOR);
        platform.addUser("3", "Ada", TestLtiPlatform.LEARNER);
        platform.addUser("4", "Bo", TestLtiPlatform.LEARNER);
    }

    /// Links the course to the first class, whose owner is user `2` from then on.
    LtiFixture linked() {
        link(courseClass);
        return this;
    }

    void link(CourseClass target) {
        room.get(CourseLinking.class)
                .linkClass(ticket("2", TestLtiPlatform.PLAIN_LAUNCH), Optional.of(owner), target.id());
    }

    Launches.Login login(String user, String activity) {
        return launches.login(platform.loginParameters(user, activity), LAUNCH_URL);
    }

    JWTClaimsSet.Builder claims(String user, String activity, Launches.Login login) {
        return platform.claims(user, activity, login.state().nonce());
    }

    String ticket(String user, String activity) {
        Launches.Login login = login(user, activity);
        String token = TestLtiPlatform.sign(claims(user, activity, login).build());
        return launches.accept(login.state(), login.secret(), token, false).ticket();
    }

    LaunchAdmission.Entry launch(String user, String activity) {
        return room.get(LaunchAdmission.class).enter(ticket(user, activity)).orElseThrow();
    }

    Person launch(String user) {
        return launch(user, TestLtiPlatform.PLAIN_LAUNCH).admission().person();
    }

    /// Adds an assignment to the course by deep linking, and returns the content items.
    List<Map<String, Object>> addActivity(Assignment assignment) {
        String ticket = ticket("2", TestLtiPlatform.SELECT_CONTENT);
        return platform.acceptContent(room.get(DeepLinking.class)
                .reply(ticket, List.of(assignment.id()), LAUNCH_URL)
                .token());
    }

    @Override
    public void close() {
        platform.close();
        room.get(PlatformHttp.class).destroy();
        room.accounts.actAsNobody();
    }
}
