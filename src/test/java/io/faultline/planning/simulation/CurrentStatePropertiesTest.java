package io.faultline.planning.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Need;
import io.faultline.planning.assessment.current.SizingFigures;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.simulation.sweep.FailureSweep;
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

            assertThat(current.assessed().requirements())
                    .allMatch(verdict -> verdict.conditions().isEmpty());
            assertThat(SizingFigures.of(current.environment(), new Assessor(Advisor.shipped())))
                    .isNotEmpty();
            assertThat(sweep.run(sweep.failures().getFirst()).interrupted())
                    .as("seed %d", seed)
                    .noneMatch(vm -> vm.target() == VmOutcome.Target.MISSED && metTiers.contains(vm.tier()));
        }
    }
}
