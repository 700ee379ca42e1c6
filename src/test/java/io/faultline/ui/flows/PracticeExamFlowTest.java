package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// An exam withholds help and results until it is submitted.
class PracticeExamFlowTest extends BrowserlessFlow {
    private static final String POINTS = "\\d+ of 100 points";

    PracticeExamFlowTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void anExamHasNoRunButtonsAndShowsItsPointsAfterSubmission() {
        SimulatedBrowser learner =
                newLearner("Ella Exam").open("/?lab=pull-the-plug&mode=exam").press("Start exam");
        learner.await(() -> assertThat(learner.texts(".task")).isNotEmpty());
        assertThat(learner.texts("fabric-map")).isEmpty();
        assertThat(learner.press("Menu").texts(".lab-position span")).contains("Practice exam");
        assertThat(learner.texts("button")).noneMatch(name -> name.matches("(?s)Run \\w+-.*"));
        assertThat(learner.text()).doesNotContainPattern(POINTS);

        learner.enterCommand("Invoke-Fault -PowerLoss HV02")
                .await(() ->
                        assertThat(learner.texts("command-line").getFirst()).contains("-PowerLoss HV02"));
        submit(learner);

        assertThat(learner.texts(".result-head"))
                .singleElement()
                .asString()
                .contains("of 100 points", "Not passed", "60 to pass")
                .doesNotContain("predictions");
    }

    @Test
    void aGuidedAttemptHasRunButtonsAndShowsItsPoints() {
        SimulatedBrowser learner = newLearner("Gus Guided").open("/?lab=patch-a-host-without-downtime");
        awaitMap(learner);

        learner.press("Skip this task: Predict how the move affects SQL01.").press("Skip question");
        learner.await(() -> assertThat(learner.texts("button")).anyMatch(name -> name.startsWith("Run ")));
        assertThat(learner.press("Menu").text()).containsPattern(POINTS);
    }

    @Test
    void aScenarioExamShowsTheRecommendationAfterSubmission() {
        SimulatedBrowser learner = newLearner("Emil Exam")
                .open("/?lab=choose-for-the-scenario&mode=exam")
                .press("Start exam");
        learner.await(() -> assertThat(learner.texts(".bench-map h2")).isNotEmpty());
        String title = learner.texts(".bench-map h2").getFirst();

        learner.choose("Live Migration")
                .press("Submit answer")
                .await(() -> assertThat(learner.text())
                        .contains("The advisor's recommendation appears after you submit the lab."));
        assertThat(learner.texts(".rules-say")).isEmpty();
        submit(learner);

        assertThat(learner.text()).contains(title);
        assertThat(learner.texts(".rules-say")).first().asString().startsWith("Recommendation");
    }

    @Test
    void aResultWithoutPointsShowsTheStepsThatTheLearnerHasReached() {
        SimulatedBrowser learner = newLearner("Rea Reached")
                .open("/?lab=choose-for-the-scenario&mode=exam")
                .press("Start exam");
        learner.await(() -> assertThat(learner.texts(".bench-map h2")).isNotEmpty());
        learner.choose("Live Migration").press("Submit answer");

        learner.open(learner.path().replace("bench", "result"))
                .await(() -> assertThat(learner.texts(".result-head")).isNotEmpty());

        assertThat(learner.text()).doesNotContain("2 Step 2").contains("3 Step 3");
    }

    private static void awaitMap(SimulatedBrowser learner) {
        assertThat(learner.path()).matches("/bench/\\d+");
        learner.await(() -> assertThat(learner.texts("fabric-map"))
                .singleElement()
                .asString()
                .contains("HV01"));
    }

    private static void submit(SimulatedBrowser learner) {
        learner.press("Submit")
                .press("Submit exam")
                .await(() -> assertThat(learner.path()).matches("/result/\\d+"));
        learner.await(() -> assertThat(learner.texts(".result-head")).isNotEmpty());
    }
}
