package io.faultline.ui.lab.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.grading.TestResult;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class TestRunPanelTest {
    @Test
    void aRequirementIsMetOnlyIfAllItsTestsPass() {
        var tests = List.of(
                new TestResult("rpo", "First VM", TestResult.Outcome.PASSED, ""),
                new TestResult("rpo", "Second VM", TestResult.Outcome.FAILED, ""),
                new TestResult("rto", "Both VMs", TestResult.Outcome.PASSED, ""));

        assertThat(TestRunPanel.countRequirements(tests)).isEqualTo("1 of 2 requirements met.");
    }
}
