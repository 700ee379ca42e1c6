package io.faultline.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.assessment.check.VerdictState;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RecordMatchesScreensTest {
    private static final String SCENARIO = """
            needs: {unplannedHostFailure: {rto: 10m}}
            have: {hosts: 3, sharedStorage: yes, hostMemory: 256GB, vmMemory: 600GB, vcpus: 60, vmStorage: 4TB}
            """;

    @Test
    void onlyAPurchaseThatWasNotAskedForIsMetIf() {
        Report replaced = DecisionReportTest.report(SCENARIO + "target: {strategy: replace}");
        Report upgraded = DecisionReportTest.report(SCENARIO);

        for (String section : List.of("Results", "Requirements and results", "Options")) {
            assertThat(DecisionReportTest.rows(replaced, section).getFirst().verdict())
                    .contains(VerdictState.MET);
            assertThat(DecisionReportTest.rows(upgraded, section).getFirst().verdict())
                    .contains(VerdictState.MET_IF);
        }
        assertThat(replaced.summary().toString() + replaced.details()).doesNotContainIgnoringCase("met if");
        assertThat(DecisionReportTest.rows(replaced, "Options").getFirst().cells())
                .hasSize(3)
                .endsWith("1 requirement met (calculated)");
    }
}
