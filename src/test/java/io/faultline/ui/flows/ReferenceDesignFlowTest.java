package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

@NullMarked
class ReferenceDesignFlowTest extends BrowserlessFlow {

    @Autowired
    ReferenceDesignFlowTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void theResultOfABuildLabShowsBothDesigns() {
        SimulatedBrowser learner = submit("build-for-host-failure");

        learner.await(() -> assertThat(learner.texts(".reference-design .different"))
                .anyMatch(row -> row.startsWith("Quorum witness Different None File share witness \\\\")));
        assertThat(learner.text()).contains("Your design", "A difference is not a mistake");
    }

    @Test
    void theResultOfAnotherLabHasNoReference() {
        assertThat(submit("pull-the-plug").text()).doesNotContain("Reference design");
    }

    private SimulatedBrowser submit(String lab) {
        SimulatedBrowser learner = newLearner("Rita").open("/?lab=" + lab);
        learner.await(() -> assertThat(learner.texts(".task")).isNotEmpty());
        return learner.press("Submit")
                .await(() -> assertThat(learner.texts(".hand-in")).hasSize(1))
                .press("Submit lab")
                .await(() -> assertThat(learner.texts(".result-head")).isNotEmpty());
    }
}
