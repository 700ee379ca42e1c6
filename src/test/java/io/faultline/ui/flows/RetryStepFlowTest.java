package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

@NullMarked
class RetryStepFlowTest extends BrowserlessFlow {

    @Autowired
    RetryStepFlowTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void aRetryIsOfferedAfterTheFirstChangeEvenIfItCompletesNoTask() {
        SimulatedBrowser learner = newLearner("Rosa").open("/?lab=no-san");
        learner.await(() -> assertThat(learner.texts(".task")).isNotEmpty());
        assertThat(learner.texts("button")).doesNotContain("Retry this step");

        learner.enterCommand("Set-VMHost -ComputerName HV01 -MaximumVirtualMachineMigrations 4");

        learner.await(() -> assertThat(learner.texts("button")).contains("Retry this step"));
    }
}
