package io.faultline.lti;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.Extensions;
import io.faultline.course.administration.Undo;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.grades.CheckResult;
import io.faultline.grading.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@Tag("long")
class ScoreSubmissionTest extends ScoreTestBase {

    private static final int DAY = 86_400;

    @Test
    void onlyANewAttemptIsASubmissionAndItHasItsOwnTime() {
        Instant first = submit(1, 4);
        publishAfter(60);
        room.gradebook.release(assignment.id());
        publish();
        Instant second = submit(2, 10);
        publishAfter(2 * DAY);
        award(ada, "9");
        award(bo, "2");
        publish();
        assertThat(received()).containsExactly("3: 4", "3: 8", "4: 0", "3: 9", "4: 2");
        assertThat(lti.services.submissions("3")).containsExactly(first, second);
        assertThat(lti.services.submissions("4")).isEmpty();

        lti.addActivity(assignment);
        lti.launch("3", assignment.title());
        publish();
        assertThat(lti.services.submissions("3")).as("with a new column").containsExactly(first, second, second);
    }

    @Test
    void aGradeArrivesEvenIfThePlatformAllowsNoFurtherAttempt() {
        lti.services.setAllowedAttempts(1);
        Instant first = submit(1, 4);
        room.gradebook.release(assignment.id());
        publishAfter(60);
        submit(2, 10);
        publish();
        assertThat(received()).containsExactly("3: 4", "3: 8");
        assertThat(lti.services.submissions("3")).containsExactly(first);
    }

    @Test
    void anAutomaticSubmissionHasTheTimeOfItsDeadline() {
        publishAfter(7 * DAY + 15);
        Instant collected = submit(1, 4);
        room.gradebook.release(assignment.id());
        publish();
        assertThat(lti.services.submissions("3")).containsExactly(collected.minusSeconds(15));
    }

    @Test
    void aGradeThatAnEarlierReleaseSentIsNotSentAgain() {
        submit(1, 4);
        room.gradebook.release(assignment.id());
        publishAfter(60);
        var sql = room.accounts.database.sql();
        sql.sql("update lti_score set submitted_at = null, reported_submitted_at = last_attempt_at")
                .update();
        sql.sql("update lti_course set grade_revision = ''").update();
        publish();
        award(ada, "9");
        publish();
        assertThat(received()).containsExactly("3: 4", "3: 9");
        assertThat(lti.services.submissions("3")).hasSize(1);
    }

    @Test
    void aZeroFollowsTheLearnersDueDateAndIsNoSubmission() {
        room.gradebook.release(assignment.id());
        publishAfter(DAY);
        assertThat(received()).isEmpty();
        publishAfter(300);
        assertThat(received()).containsExactly("3: 0", "4: 0");

        var extension = new Allowance(ada.id(), 60, Optional.empty(), "Illness");
        assertThat(room.get(Extensions.class).grant(assignment.id(), List.of(extension)))
                .isEmpty();
        publish();
        publishAfter(3_600);
        Instant late = submit(1, 0);
        publish();
        assertThat(received()).containsExactly("3: 0", "4: 0", "3: cleared", "3: 0", "3: 0");
        assertThat(lti.services.submissions("3")).containsExactly(late);
        assertThat(lti.services.submissions("4")).isEmpty();
    }

    @Test
    void zerosNeedAReleaseAndContinueAfterAnUnlinkingIsUndone() {
        publishAfter(2 * DAY);
        assertThat(received()).isEmpty();

        assertThat(room.get(Undo.class).undo(lti.courses.unlink(classId))).isEmpty();
        room.gradebook.release(assignment.id());
        publish();

        assertThat(received()).containsExactly("3: 0", "4: 0");
        assertThat(status().total().pendingSwitch()).isEmpty();
    }

    @Test
    void anUnlinkingThatAnEarlierReleaseStoredIsReadable() {
        assertThat(PlatformJson.MAPPER
                        .readValue("{\"lineItems\":[]}", CourseUnlinking.Removed.class)
                        .sendsZeros())
                .isNull();
    }

    private Instant submit(int number, int points) {
        var result = new CheckResult(
                "moved", Verdict.State.PARTLY, points, assignment.lab().possible());
        room.judged(assignment, ada, number, List.of(result));
        return room.accounts.clock.instant();
    }
}
