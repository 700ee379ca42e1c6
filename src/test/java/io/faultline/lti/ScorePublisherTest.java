package io.faultline.lti;

import static io.faultline.testing.TestLtiServices.respond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.account.AccountRoom;
import io.faultline.account.ExternalAccounts;
import io.faultline.account.person.ExternalIdentity;
import io.faultline.account.person.Person;
import io.faultline.course.CourseRoom;
import io.faultline.course.access.Audit;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.grades.CheckResult;
import io.faultline.grading.Verdict;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.lti.grades.QueuedScore;
import io.faultline.lti.grades.ScoreState;
import io.faultline.testing.TestLtiPlatform;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class ScorePublisherTest extends ScoreTestBase {

    @Test
    void releasedGradesAndTheirChangesAreSentOnce() {
        lti.addActivity(assignment);
        lti.launch("3", assignment.title());
        award(ada, "7.5");
        publish();
        assertThat(lti.services.requests()).containsExactly("/token", "/lineitems");

        room.gradebook.release(assignment.id());
        assertThat(status().count(ScoreState.PENDING)).isEqualTo(1);
        publish();
        publish();
        assertThat(lti.services.requests())
                .containsExactly("/token", "/lineitems", "/token", "/lineitems/1/lineitem/scores");
        assertThat(lti.services.scores().getFirst().maximum())
                .isEqualTo(assignment.lab().possible());

        // The clock stands still, so all of this happens within one second.
        award(ada, "9");
        lti.services.revokeTokens();
        publish();
        int possible = assignment.lab().possible();
        room.judged(assignment, bo, 1, List.of(new CheckResult("moved", Verdict.State.PARTLY, 4, possible)));
        publish();
        room.awards.takeBack(assignment.id(), ada.id(), "Given by mistake");
        publish();
        assertThat(received()).containsExactly("3: 7.5", "3: 9", "4: 4", "3: cleared");
        assertThat(status().count(ScoreState.SENT)).isEqualTo(2);
    }

    @Test
    void nothingIsSentForHiddenGradesRemovedAssignmentsOrWithdrawnLearners() {
        releaseBoth();
        assertThat(status().count(ScoreState.PENDING)).isEqualTo(2);
        room.gradebook.takeBackRelease(assignment.id(), "Released too early");
        publish();
        assertThat(status().scores()).isEmpty();

        room.gradebook.release(assignment.id());
        assertThat(status().count(ScoreState.PENDING)).isEqualTo(2);
        // Without an audit entry, as if it had happened between reconciling and sending.
        room.enrolments.leave(classId, bo.id(), room.accounts.clock.instant());
        publish();
        award(ada, "3");
        assertThat(status().count(ScoreState.PENDING)).isEqualTo(1);
        room.assignmentTables.setRemoved(assignment.id(), Optional.of(room.accounts.clock.instant()));
        publish();
        assertThat(received()).containsExactly("3: 1");
    }

    @Test
    void anOutageIsRetriedWithGrowingDelaysAndOneRequestEach() {
        releaseBoth();
        lti.platform.setDown(true);
        publish();
        assertThat(status().scores()).hasSize(2).allSatisfy(score -> {
            assertThat(score.state()).isEqualTo(ScoreState.PENDING);
            assertThat(score.reason()).contains("could not be reached");
        });
        lti.platform.setDown(false);
        lti.services.intercept(exchange -> respond(exchange, 503, "text/html", "Maintenance"));
        publishAfter(9);
        assertThat(lti.services.requests()).isEmpty();
        publishAfter(1);
        publishAfter(19);
        assertThat(lti.services.requests()).hasSize(1);

        lti.services.intercept(_ -> false);
        publishAfter(1);
        assertThat(received()).containsExactly("3: 1", "4: 2");
    }

    @Test
    void aConflictIsRetriedAndARejectionWaitsForRetryNow() {
        lti.addActivity(assignment);
        releaseBoth();
        lti.services.touchGrade("3", assignment.title());
        lti.services.removeUser("4");
        publish();
        assertThat(status().scores())
                .extracting(
                        PlatformStatus.Score::learner,
                        PlatformStatus.Score::state,
                        score -> score.reason().replaceAll(".*HTTP (\\d+).*", "$1"))
                .containsExactly(tuple("Bo", ScoreState.FAILED, "400"), tuple("Ada", ScoreState.PENDING, "409"));

        lti.platform.addUser("4", "Bo", TestLtiPlatform.LEARNER);
        publishAfter(10);
        assertThat(received()).containsExactly("3: 1");
        assertThat(lti.courses.retryNow(classId)).isEqualTo(1);
        publish();
        assertThat(received()).containsExactly("3: 1", "4: 2");
        assertThat(lti.services.columnLabels()).hasSize(1);
    }

    @Test
    void aScoreWhoseSenderDiedIsSentByTheNextServer() {
        releaseBoth();
        status();
        ScoreQueue queue = room.get(ScoreQueue.class);
        QueuedScore first = queue.findDue(
                        room.get(CourseLinkRepository.class)
                                .findByClass(classId)
                                .orElseThrow(),
                        1)
                .getFirst();
        assertThat(queue.claim(first, room.accounts.clock.instant())).isPresent();
        assertThat(queue.claim(first, room.accounts.clock.instant())).isEmpty();
        award(bo, "5");

        var restarted = new CourseRoom(LabLibrary.shipped(), new AccountRoom(room.accounts.database));
        restarted.accounts.clock.set(room.accounts.clock.instant().plusSeconds(121));
        restarted.get(ScorePublisher.class).publish();
        restarted.get(PlatformHttp.class).destroy();
        assertThat(received()).containsExactly("3: 1", "4: 5");
    }

    @Test
    void aMissingColumnIsCreatedAndANewActivityGetsTheGradesToo() {
        releaseBoth();
        publish();
        assertThat(lti.services.columnLabels()).containsExactly(assignment.title());

        lti.services.removeColumns();
        award(bo, "5");
        publish();
        assertThat(received()).containsExactly("3: 1", "4: 2", "3: 1", "4: 5");

        lti.addActivity(assignment);
        lti.launch("3", assignment.title());
        publish();
        lti.launch("4", assignment.title());
        publish();
        assertThat(received()).hasSize(6);
    }

    @Test
    void aColumnThatIsNeverFoundOrOnAnotherSiteFails() {
        releaseBoth();
        lti.services.intercept(exchange ->
                exchange.getRequestURI().getPath().endsWith("/scores") && respond(exchange, 404, "text/plain", ""));
        publish();
        assertThat(status().scores())
                .extracting(PlatformStatus.Score::state)
                .containsExactly(ScoreState.FAILED, ScoreState.FAILED);

        try (var other = new TestLtiPlatform(LtiFixture.TOOL)) {
            CourseLink link =
                    room.get(CourseLinkRepository.class).findByClass(classId).orElseThrow();
            room.get(LineItems.class).remember(link, assignment.id(), other.url() + "/lineitems/1/lineitem");
            publish();
            assertThat(other.services().requests()).isEmpty();
        }
        assertThat(status().scores())
                .hasSize(2)
                .allMatch(score -> score.reason().contains("not in its registration"));
    }

    @Test
    void aLocalLearnersGradeIsSentOnceTheyHaveThePlatformAccount() {
        Person local = room.learners("Ada L.").getFirst();
        room.gradebook.release(assignment.id());
        award(local, "6");
        publish();
        assertThat(status().localLearners()).containsExactly("Ada L.");
        assertThat(received()).isEmpty();

        // What merging two learners does.
        var identity = new ExternalIdentity(lti.platform.url(), "3");
        room.audit.change(lti.courseClass.course(), () -> {
            room.get(ExternalAccounts.class).unlink(identity, ada.id());
            room.audit.append(
                    lti.courseClass,
                    new Audit.Note(AuditKind.LEARNERS_MERGED, AuditSubject.of(local.id()), "", "", ""));
            return room.get(ExternalAccounts.class).link(identity, local.id());
        });
        publish();
        assertThat(received()).containsExactly("3: 6");
    }
}
