package io.faultline.lti;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.JWTClaimsSet;
import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.account.person.Person;
import io.faultline.course.CourseRoom;
import io.faultline.course.administration.Undo;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.marks.GradeOverride;
import io.faultline.course.marks.MarkResult;
import io.faultline.course.marks.OverrideGiven;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.lti.grades.QueuedScore;
import io.faultline.testing.Interleaving;
import io.faultline.testing.TestLtiPlatform;
import io.faultline.testing.TestLtiServices;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The slow server can be held up after a statement while the server of the fixture acts.
@Tag("database")
@Tag("long")
class LtiOnTwoServersTest {

    private static final String CLAIM = "claimed_until = ?";
    private static final String LAST_CHECK = "select 1 from lti_score";

    private final LtiFixture lti = new LtiFixture();
    private final CourseRoom room = lti.room;
    private final Interleaving race = new Interleaving(room.accounts.database.source());
    private final CourseRoom slow = new CourseRoom(LabLibrary.shipped(), new AccountRoom(new Database(race.source())));
    private final Assignment assignment = room.assign(room.plan());
    private final long platformId =
            room.get(PlatformRepository.class).findAll().getFirst().id();

    @BeforeEach
    void separateTheSecrets() {
        slow.accounts.random.setSeed(8);
    }

    @AfterEach
    void stop() {
        slow.get(PlatformHttp.class).destroy();
        lti.close();
    }

    @Test
    void aChangedScoreWaitsForTheRequestThatIsUnderWay() {
        Person ada = releaseScore();

        var change = race.after(LAST_CHECK, () -> {
            award(ada, 2);
            publish(room);
            assertThat(received()).isEmpty();
        });
        publish(slow);
        change.join();
        assertThat(room.get(ScoreBacklog.class).length()).isOne();
        publish(room);

        assertThat(received()).containsExactly(1, 2);
        assertThat(room.get(ScoreBacklog.class).length()).isZero();
    }

    @Test
    void aFrozenSenderNeverLeavesAnOlderScoreInThePlatform() {
        Person ada = releaseScore();

        var takeover = race.after(CLAIM, () -> takeOver(ada, 2));
        publish(slow);
        takeover.join();
        assertThat(scoreRequests()).as("the first score is not sent").isOne();

        award(ada, 3);
        takeover = race.after(LAST_CHECK, () -> takeOver(ada, 4));
        publish(slow);
        takeover.join();
        publish(room);
        assertThat(scoreRequests()).isEqualTo(3);
        assertThat(received()).as("the platform refuses the earlier timestamp").containsExactly(2, 4);

        award(ada, 5);
        takeover = race.after(LAST_CHECK, () -> {
            takeOver(ada, 6);
            lti.services.intercept(exchange -> TestLtiServices.respond(exchange, 200, "text/plain", ""));
        });
        publish(slow);
        takeover.join();
        lti.services.intercept(_ -> false);
        publish(room);
        assertThat(received()).as("a platform that accepts it is corrected").containsExactly(2, 4, 6, 6);
        assertThat(room.get(JdbcClient.class)
                        .sql("select count(*) from lti_score where state = 'FAILED'")
                        .query(Long.class)
                        .single())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 2"})
    void aServerThatFreezesBeforeItCreatesAColumnDeletesItsDuplicate(boolean mayDelete, int columns) {
        Person ada = releaseScore();
        CourseLink link = room.get(CourseLinkRepository.class)
                .findByClass(lti.courseClass.id())
                .orElseThrow();
        Platform platform = room.get(PlatformRepository.class).find(platformId).orElseThrow();
        lti.services.intercept(exchange -> !mayDelete
                && exchange.getRequestMethod().equals("DELETE")
                && TestLtiServices.respond(exchange, 403, "text/plain", ""));

        var takeover = race.after("from lti_line_item", () -> publish(room));
        slow.get(LineItems.class).discover(platform, link, assignment, BigDecimal.valueOf(100));
        takeover.join();
        award(ada, 2);
        publish(room);

        assertThat(lti.services.columnLabels()).hasSize(columns);
        assertThat(room.get(LineItems.class).findAll(link)).hasSize(1);
        assertThat(received()).containsExactly(1, 2);
    }

    @Test
    void aScoreThatIsTakenBackDuringItsFirstRequestIsCleared() {
        Person ada = releaseScore();
        lti.courses.status(lti.courseClass.id());
        ScoreQueue queue = room.get(ScoreQueue.class);
        CourseLink link = room.get(CourseLinkRepository.class)
                .findByClass(lti.courseClass.id())
                .orElseThrow();
        QueuedScore due = queue.findDue(link, 1).getFirst();
        room.awards.takeBack(assignment.id(), ada.id(), "Given by mistake");

        var sender = race.after(
                "from lti_score where link_id = ? order by id",
                () -> queue.markSent(
                        queue.claim(due, room.accounts.clock.instant()).orElseThrow()));
        publish(slow);
        sender.join();
        publish(room);

        assertThat(lti.services.scores())
                .singleElement()
                .matches(score -> score.points().isEmpty());
    }

    @Test
    void aBatchEndsWhenAnotherServerDisablesThePlatform() {
        releaseScore();
        award(lti.launch("4"), 2);

        var disabling = race.after(LAST_CHECK, () -> room.get(Platforms.class).setEnabled(platformId, false));
        publish(slow);
        disabling.join();

        assertThat(received()).containsExactly(1);
    }

    @Test
    void serversThatStartTogetherShareOneKey() {
        JdbcClient sql = room.accounts.database.sql();
        String key = room.get(ToolKeys.class).signingKey().toJSONString();
        sql.sql("delete from lti_key").update();

        var quicker = race.after(
                "from lti_key",
                () -> sql.sql("insert into lti_key (id, jwk) values (1, ?)")
                        .param(key)
                        .update());

        assertThat(slow.get(ToolKeys.class).signingKey().toJSONString()).isEqualTo(key);
        quicker.join();
    }

    @Test
    void eachStepOfALaunchMayReachAnotherServerAndHappensOnce() {
        lti.linked();
        Launches.Login login = lti.login("2", TestLtiPlatform.SELECT_CONTENT);
        String token = TestLtiPlatform.sign(
                lti.claims("2", TestLtiPlatform.SELECT_CONTENT, login).build());
        String ticket =
                slow.get(Launches.class).accept(login.state(), "", token, true).ticket();
        assertThatThrownBy(() -> lti.launches.accept(login.state(), "", token, true))
                .hasMessage("This launch has already been used.");

        var quicker = race.after(
                "from lti_launch",
                () -> lti.platform.acceptContent(room.get(DeepLinking.class)
                        .reply(ticket, List.of(assignment.id()), LtiFixture.LAUNCH_URL)
                        .token()));
        assertThatThrownBy(() -> slow.get(DeepLinking.class).reply(ticket, List.of(), LtiFixture.LAUNCH_URL))
                .hasMessageContaining("already been used");

        quicker.join();
        assertThat(lti.services.columnLabels()).containsExactly(assignment.title());
    }

    @Test
    void aPlatformIsNotRemovedWhileAClassIsBeingLinkedToIt() {
        String ticket = lti.ticket("2", TestLtiPlatform.PLAIN_LAUNCH);

        var removal = race.after(
                "insert into lti_course",
                () -> assertThat(room.get(Platforms.class).remove(platformId)).isFalse());
        slow.get(CourseLinking.class).linkClass(ticket, Optional.of(lti.owner), lti.courseClass.id());
        removal.join();

        long unlinked = lti.courses.unlink(lti.courseClass.id());
        lti.linked();
        assertThat(slow.get(Undo.class).undo(unlinked))
                .contains("The course or the class has been linked in the meantime.");
    }

    @Test
    void claimsThatPostgresqlCannotStoreAreCleanedOrRefused() {
        lti.linked();
        String context = TestLtiPlatform.CLAIM + "context";

        assertThatThrownBy(() -> enter(claims -> claims.subject("3\0"))).hasMessageContaining("valid ID");
        assertThatThrownBy(() -> enter(claims -> claims.claim(context, Map.of("id", "7\0"))))
                .hasMessageContaining("name a course");
        Person ada = enter(claims -> claims.claim("name", "Ada\0L.")
                .claim("email", "\0")
                .claim(LtiNames.GRADE_SERVICE, Map.of("lineitems", lti.platform.url() + "/\0")));
        assertThat(ada.name()).isEqualTo("Ada L.");
        String url = lti.platform.url();
        assertThat(room.get(Platforms.class)
                        .register(
                                new PlatformSettings("a\0b", url, "other", List.of("1"), url, url, url, List.of(), "")))
                .containsOnlyKeys(PlatformSettings.Field.NAME);
    }

    private Person enter(UnaryOperator<JWTClaimsSet.Builder> change) {
        Launches.Login login = lti.login("3", TestLtiPlatform.PLAIN_LAUNCH);
        String token = TestLtiPlatform.sign(change.apply(lti.claims("3", TestLtiPlatform.PLAIN_LAUNCH, login))
                .build());
        String ticket =
                lti.launches.accept(login.state(), login.secret(), token, false).ticket();
        return slow.get(LaunchAdmission.class)
                .enter(ticket)
                .orElseThrow()
                .admission()
                .person();
    }

    private Person releaseScore() {
        Person ada = lti.linked().launch("3");
        award(ada, 1);
        room.gradebook.release(assignment.id());
        return ada;
    }

    /// Sends a newer score after the claim of the slow server has expired.
    private void takeOver(Person learner, int points) {
        room.accounts.clock.pass(Duration.ofMinutes(3));
        slow.accounts.clock.pass(Duration.ofMinutes(3));
        award(learner, points);
        publish(room);
    }

    private void award(Person learner, int points) {
        long version = room.awardTable
                .of(assignment.id(), learner.id())
                .map(GradeOverride::version)
                .orElse(0L);
        var given = OverrideGiven.total(BigDecimal.valueOf(points), "Oral exam", version);
        assertThat(room.awards.give(assignment.id(), learner.id(), given)).isInstanceOf(MarkResult.Done.class);
    }

    private static void publish(CourseRoom server) {
        server.get(ScorePublisher.class).publish();
    }

    private long scoreRequests() {
        return lti.services.requests().stream()
                .filter(path -> path.endsWith("/scores"))
                .count();
    }

    private List<Integer> received() {
        return lti.services.scores().stream()
                .map(score -> score.points().orElseThrow().intValue())
                .toList();
    }
}
