package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// A learner who cannot do a task skips it and goes on.
@NullMarked
class SkipTaskFlowTest extends BrowserlessFlow {
    private static final String LAB = "/?lab=two-nodes-one-missing-vote&mode=";
    private static final String FIRST = "Determine how many quorum votes this cluster has.";
    private static final String POWER = "Cut power to the node whose DynamicWeight is 1";

    SkipTaskFlowTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void skippingAQuestionNeedsAConfirmationAndIsFinal() {
        SimulatedBrowser learner = newLearner("Quinn Question").open(LAB + "guided");
        learner.await(() -> assertThat(learner.texts(".task-skip")).containsExactly("Skip this task"));

        learner.press("Skip this task: " + FIRST);
        assertThat(learner.text()).contains("You cannot answer a skipped question later.");
        learner.press("Cancel");
        assertThat(learner.text()).doesNotContain("Skipped");

        learner.press("Skip this task: " + FIRST).press("Skip question");
        learner.await(() -> assertThat(learner.texts(".question-note")).contains("Skipped."));
    }

    @Test
    void theQuorumCardStaysClosedUntilTheLabOpensIt() {
        SimulatedBrowser learner = newLearner("Vera Votes").open(LAB + "guided");
        learner.await(() -> assertThat(learner.texts(".now")).anyMatch(text -> text.contains(FIRST)));

        assertThat(learner.texts(".quorum-votes")).isEmpty();
    }

    @Test
    void aLaterStepStartsWhenTheOpenTasksAreSkipped() {
        SimulatedBrowser learner = newLearner("Sam Skipper").open(LAB + "guided");
        skipQuestion(learner, FIRST);
        skipQuestion(learner, "Calculate how many of these clusters survive the failure of one host.");
        learner.await(() ->
                assertThat(learner.texts(".go-on")).singleElement().asString().startsWith("Continue to step 2"));
        learner.press(learner.texts(".go-on").getFirst());
        while (!learner.texts("h2").toString().contains("Step 3")) {
            if (learner.texts(".go-on").isEmpty()) {
                skipCurrentTask(learner);
            } else {
                assertThat(learner.texts(".task-skip button"))
                        .as("beside the next button")
                        .isEmpty();
                learner.press(learner.texts(".go-on").getFirst());
            }
        }

        assertThat(learner.texts(".step-wait")).isEmpty();
        assertThat(learner.text()).contains("This step assumes work that you skipped: “Cut power to the node whose");
        skipQuestion(learner, "Choose a location for a file share witness.");
        learner.await(() -> {
            assertThat(learner.texts(".now")).singleElement().asString().contains("Configure a witness");
            assertThat(learner.texts(".task-skip"))
                    .as("only an action of a step that has started can be skipped")
                    .containsExactly("Skip this task");
        });
        learner.press("Submit")
                .await(() -> assertThat(learner.texts(".hand-in"))
                        .singleElement()
                        .asString()
                        .contains("You skipped these tasks", POWER));
        learner.press("Submit lab")
                .await(() -> assertThat(learner.texts(".result"))
                        .singleElement()
                        .asString()
                        .contains("you did not complete “" + POWER + "”")
                        .doesNotContain("without predictions"));
    }

    private static void skipQuestion(SimulatedBrowser learner, String task) {
        String name = "Skip this task: " + task;
        learner.await(() -> assertThat(learner.texts(".now")).anyMatch(text -> text.contains(task)))
                .press(name)
                .press("Skip question");
    }

    private static void skipCurrentTask(SimulatedBrowser learner) {
        List<String> task = learner.texts(".now .task-words");
        learner.press("Skip this task: " + task.getFirst());
        if (learner.text().contains("You cannot answer a skipped question later.")) {
            learner.press("Skip question");
        }
        learner.await(() -> assertThat(learner.texts(".now .task-words")).isNotEqualTo(task));
    }
}
