package io.faultline.ui.workshop.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.workshop.analysis.ScenarioAnalysis;
import io.faultline.planning.workshop.link.Founding;
import org.junit.jupiter.api.Test;

class RecoveryBarsTest {

    @Test
    void timesAreMarkedAsCalculatedUntilTheRunsFinish() {
        var analysis = new ScenarioAnalysis(Advisor.shipped(), Founding.HOST_FAILURE.scenario(), new WorkGate());
        assertThat(bars(analysis).bases()).containsExactly(RecoveryBars.Basis.CALCULATED);

        while (analysis.progress().proofs().isEmpty()) {
            analysis.step();
        }
        assertThat(bars(analysis).bases()).containsExactly(RecoveryBars.Basis.SIMULATED);
    }

    private static RecoveryBars bars(ScenarioAnalysis analysis) {
        return new RecoveryBars(AssessmentSummary.of(analysis.designs())
                .designs()
                .getFirst()
                .byNeed()
                .getFirst());
    }
}
