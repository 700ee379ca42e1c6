package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.workbench.TourProgress;
import io.faultline.workbench.TourProgress.Status;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.Task;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// A learner takes the tour at `/?intro`.
class TourFlowTest extends BrowserlessFlow {

    private static final String TOUR = "/?intro";

    private final ApplicationContext beans;

    TourFlowTest(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
    }

    @Test
    void theTourIsFinishedAtItsLastStepAndLeadsToUnitTwo() {
        SimulatedBrowser learner = newLearner("Tara Tourist");
        assertThat(status(learner)).isEqualTo(Status.NOT_STARTED);

        assertThat(learner.open(TOUR).texts(".bar").getFirst()).contains("Unit 1 of 9", "Tour: five technologies");
        next(learner, 31);
        assertThat(learner.text()).contains("Question 5 of 5");
        assertThat(status(learner)).isEqualTo(Status.STARTED);

        next(learner, 1);
        assertThat(status(learner)).isEqualTo(Status.FINISHED);
        assertThat(learner.texts(".tour-controls a")).containsExactly("Start unit 2");
        assertThat(learner.attributes(".tour-controls a", "href").getFirst()).startsWith("/?lab=");

        assertThat(status(learner.press("1 Planned maintenance"))).isEqualTo(Status.FINISHED);
        assertThat(status(newLearner("Otto Other"))).isEqualTo(Status.NOT_STARTED);
        assertThat(status(newBrowser().open("/"))).isEqualTo(Status.NOT_STARTED);
    }

    @Test
    void thePositionSurvivesAReloadAndBackUndoesAStep() {
        SimulatedBrowser learner = newLearner("Rita Reload").open(TOUR);
        String path = learner.path();
        next(learner, 3);

        assertThat(learner.open(TOUR).path()).isEqualTo(path);
        assertThat(narration(learner)).contains("Chapter 1 of 5", "had neither");
        assertThat(learner.texts(".tour-technology")).containsExactly("Live migration");

        assertThat(narration(learner.press("Back").open(path))).contains("Only the memory moved");
        assertThat(learner.texts(".tour-technology")).isEmpty();
    }

    @Test
    void aLinkToAChapterLeavesTheStoredPosition() {
        SimulatedBrowser learner = newLearner("Carla Chapter").open(TOUR);
        next(learner, 3);

        assertThat(narration(learner.open(TOUR + "=hyper-v-replica"))).contains("Chapter 3 of 5", "A fire or flood");
        next(learner, 1);

        assertThat(narration(learner.open(TOUR))).contains("Chapter 1 of 5", "had neither");
        assertThat(narration(learner.open(TOUR + "=no-such-chapter"))).contains("had neither");
    }

    @Test
    void aWrongAnswerIsExplainedAndCanBeCorrected() {
        SimulatedBrowser learner = newLearner("Quinn Question").open(TOUR).press("Which one when");
        assertThat(learner.texts(".tour-cards h3")).hasSize(5);
        assertThat(narration(learner)).contains("None of them is a backup");
        next(learner, 2);
        assertThat(learner.text()).doesNotContain("Correct", "Not this one");

        assertThat(learner.press("Live migration").open(TOUR).text())
                .contains("Not this one", "moves a running VM to another host", "already down");
        assertThat(learner.press("Failover clustering").text())
                .contains("Correct")
                .doesNotContain("Not this one");
        assertThat(learner.press("Next").text()).doesNotContain("Correct");
    }

    @Test
    void anAttemptAtTheEarlierIntroductionOpensAsASandbox() {
        SimulatedBrowser learner = newLearner("Ingo Introduction");
        var attempt = learner.onView(
                Object.class, _ -> beans.getBean(Workbench.class).open(new Task.FreeBench("introduction")));

        assertThat(learner.open("/bench/" + attempt).text()).contains("Two hosts and one VM", "Reset");
        assertThat(status(learner)).isEqualTo(Status.NOT_STARTED);
        assertThat(narration(learner.open(TOUR))).contains("Chapter 1 of 5");
    }

    private Status status(SimulatedBrowser browser) {
        return browser.onView(
                Object.class, _ -> beans.getBean(TourProgress.class).status());
    }

    private static String narration(SimulatedBrowser browser) {
        return browser.texts(".tour-narration").getFirst();
    }

    private static void next(SimulatedBrowser browser, int clicks) {
        for (int i = 0; i < clicks; i++) {
            browser.press("Next");
        }
    }
}
