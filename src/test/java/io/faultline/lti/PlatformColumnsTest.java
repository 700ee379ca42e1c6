package io.faultline.lti;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.course.Extensions;
import io.faultline.course.administration.Undo;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.grades.CheckResult;
import io.faultline.grading.Verdict;
import io.faultline.lti.grades.ScoreState;
import io.faultline.testing.TestLtiGradebook;
import io.faultline.testing.TestLtiServices;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("database")
@Tag("long")
class PlatformColumnsTest extends ScoreTestBase {

    private static final int DAY = 86_400;
    private static final int INTERVAL = 300;

    private final TestLtiGradebook gradebook = lti.services.gradebook();
    private final String title = assignment.title();

    @Test
    void aZeroNeverReplacesAGradeThatWasEnteredInThePlatform() {
        lti.addActivity(assignment);
        gradebook.enter("3", title, 70);
        room.gradebook.release(assignment.id());

        publishAfter(2 * DAY);

        assertThat(gradebook.grades("3", title)).containsExactly("70");
        assertThat(gradebook.grades("4", title)).containsExactly("0");
        assertThat(status().count(ScoreState.KEPT)).isOne();

        var extension = new Allowance(ada.id(), 5_000, Optional.empty(), "Illness");
        room.get(Extensions.class).grant(assignment.id(), List.of(extension));
        publishAfter(1);
        assertThat(gradebook.grades("3", title)).as("nor is it cleared").containsExactly("70");

        award(ada, "9");
        publishAfter(1);
        assertThat(gradebook.grades("3", title)).as("a real grade replaces it").containsExactly(percent(9));
    }

    @Test
    void aRetryFindsASentGradeThatWasChangedInThePlatformAndKeepsIt() {
        lti.addActivity(assignment);
        releaseBoth();
        publishAfter(1);
        gradebook.enter("3", title, 70);

        lti.courses.retryNow(classId);
        publishAfter(1);

        assertThat(status().scores())
                .extracting(PlatformStatus.Score::learner, PlatformStatus.Score::state)
                .containsExactly(tuple(ada.name(), ScoreState.KEPT), tuple(bo.name(), ScoreState.SENT));
        assertThat(gradebook.grades("3", title)).containsExactly("70");
    }

    @Test
    void aZeroReplacesOurOwnGrade() {
        releaseBoth();
        publishAfter(2 * DAY);

        room.awards.takeBack(assignment.id(), ada.id(), "Wrong learner");
        publishAfter(1);

        assertThat(gradebook.grades("3", title)).containsExactly("0");
    }

    @Test
    void withoutTheScopeForResultsNoZerosAreSentAndTheStatusSaysSo() {
        assertThat(status().total().readsResults()).isTrue();
        lti.services.removeScope("result.readonly");
        lti.launch("3");
        award(ada, "1");
        room.gradebook.release(assignment.id());

        publishAfter(2 * DAY);

        assertThat(received()).containsExactly("3: 1");
        assertThat(status().total().readsResults()).isFalse();
    }

    @Test
    void aLaterActivityReplacesTheColumnThatTheFirstGradeCreated() {
        releaseBoth();
        publish();
        lti.addActivity(assignment);

        publishAfter(INTERVAL);

        assertThat(gradebook.columns()).singleElement().matches(TestLtiGradebook.Column::ofActivity);
        assertThat(gradebook.grades("3", title)).containsExactly(percent(1));
    }

    @Test
    void aReplacedColumnKeepsOnlyWhatSomebodyEnteredThere() {
        releaseBoth();
        publish();
        gradebook.enter("4", title, 70);
        lti.addActivity(assignment);

        publishAfter(INTERVAL);
        publishAfter(INTERVAL);

        assertThat(gradebook.grades("3", title)).containsExactly(percent(1));
        assertThat(gradebook.grades("4", title)).containsExactly("70", percent(2));
    }

    @Test
    void ofTwoActivitiesOnlyTheLastThatWasOpenedHasGrades() {
        lti.addActivity(assignment);
        releaseBoth();
        publish();
        lti.addActivity(assignment);
        lti.launch("3", title);

        publishAfter(1);

        assertThat(gradebook.columns()).hasSize(2);
        assertThat(gradebook.grades("3", title)).containsExactly(percent(1));
    }

    @Test
    void aNewWeightKeepsThePercentagesInCanvasAndAMaximumThatWasChangedThereIsRestored() {
        gradebook.behaveAsCanvas();
        releaseBoth();
        publish();

        room.assignments.changeWeights(classId, Map.of(assignment.id(), new BigDecimal("2.5")));
        publishAfter(1);
        gradebook.setMaximum(gradebook.columns().getFirst(), BigDecimal.TEN);
        publishAfter(INTERVAL);

        assertThat(gradebook.columns().getFirst().maximum()).isEqualByComparingTo("250");
        assertThat(gradebook.grades("3", title)).containsExactly(percent(1));
    }

    @Test
    void theSumOfLargeWeightsStaysWithinWhatMoodleStores() {
        releaseBoth();
        room.assignments.changeWeights(classId, Map.of(assignment.id(), BigDecimal.valueOf(1_000)));

        publish();

        assertThat(gradebook.columns().getFirst().maximum()).isEqualByComparingTo("10000");
    }

    @Test
    void anAssignmentLeavesTheTotalWithItsWeightOrItsRemovalAndReturnsWithThem() {
        lti.addActivity(assignment);
        releaseBoth();
        publish();

        room.assignments.changeWeights(classId, Map.of(assignment.id(), BigDecimal.ZERO));
        publishAfter(1);
        assertThat(gradebook.total("3")).isEmpty();
        room.assignments.changeWeights(classId, Map.of(assignment.id(), BigDecimal.ONE));
        publishAfter(1);
        assertThat(gradebook.total("3")).isPresent();

        room.assignments.takeBack(assignment.id(), "Wrong lab");
        publishAfter(1);
        assertThat(gradebook.total("3")).isEmpty();
        Undo undo = room.get(Undo.class);
        undo.undo(undo.list().getFirst().id());
        publishAfter(1);
        assertThat(gradebook.grades("3", title)).containsExactly(percent(1));
    }

    @Test
    void aGradeThatWaitsForGradingIsPendingAndHasNoPoints() {
        gradebook.behaveAsCanvas();
        room.judged(
                assignment,
                ada,
                1,
                List.of(
                        new CheckResult("moved", Verdict.State.PASSED, 5, 5),
                        new CheckResult("why", Verdict.State.WAITING, 0, 5, Optional.empty(), "", "Because")));
        room.gradebook.release(assignment.id());

        publish();

        assertThat(lti.services.scores())
                .extracting(score -> score.json().path("gradingProgress").asString(), TestLtiServices.Score::points)
                .containsExactly(tuple("PendingManual", Optional.empty()));
        assertThat(gradebook.total("3")).isEmpty();
    }

    @Test
    void aRefusalThatPublishingCuresIsRetried() {
        lti.services.setPublished(false);
        releaseBoth();
        publish();
        assertThat(status().count(ScoreState.PENDING)).isEqualTo(2);

        lti.services.setPublished(true);
        publishAfter(10);

        assertThat(received()).containsExactly("3: 1", "4: 2");
    }

    private String percent(int points) {
        return BigDecimal.valueOf(100L * points)
                .divide(BigDecimal.valueOf(assignment.lab().possible()), 2, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }
}
