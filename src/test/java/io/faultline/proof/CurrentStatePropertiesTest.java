package io.faultline.proof;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Need;
import io.faultline.assessment.Assessor;
import io.faultline.environment.Environment;
import io.faultline.environment.analysis.AnalysisSubject;
import io.faultline.environment.analysis.FailureSweep;
import io.faultline.environment.current.SizingFigures;
import io.faultline.result.failure.VmOutcome;
import io.faultline.result.verdict.RequirementVerdict;
import io.faultline.result.verdict.VerdictState;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The current state of any inventory can be judged and simulated, and the simulation agrees with a Met verdict.
@Tag("long")
class CurrentStatePropertiesTest {

    @Test
    void noHostFailureMissesATargetThatTheRulesCallMet() {
        for (long seed = 1; seed <= 120; seed++) {
            Environment environment = RandomInventories.environment(seed);
            AnalysisSubject current = AnalysisSubject.current(environment);
            FailureSweep sweep = new FailureSweep(current);
            List<String> metTiers = current.assessed().requirements().stream()
                    .filter(verdict ->
                            verdict.need() == Need.UNPLANNED_HOST_FAILURE && verdict.state() == VerdictState.MET)
                    .map(RequirementVerdict::workload)
                    .toList();

            assertThat(current.assessed().count(VerdictState.MET_IF)).isZero();
            assertThat(SizingFigures.of(current.environment(), new Assessor(Advisor.shipped())))
                    .isNotEmpty();
            assertThat(sweep.run(sweep.failures().getFirst()).interrupted())
                    .as("seed %d", seed)
                    .noneMatch(vm -> vm.target() == VmOutcome.Target.MISSED && metTiers.contains(vm.tier()));
        }
    }
}
