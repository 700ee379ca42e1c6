package io.faultline.planning.search;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.spi.ScenarioAssessor;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.VerdictState;

/// Gives scenario labs their verdicts. It is registered in `META-INF/services`.
public final class LabScenarioAssessor implements ScenarioAssessor {
    @Override
    public Verdicts assess(Scenario scenario) {
        DesignResult design = new Assessor(Advisor.shipped()).assess(scenario).withoutPurchases();
        return new Verdicts(
                design.advice(),
                design.requirements().stream()
                        .filter(verdict -> verdict.state() == VerdictState.NOT_MET)
                        .map(verdict -> new UnmetNeed(
                                verdict.need(),
                                verdict.reasons().stream()
                                        .map(check -> new Reason(check.technology(), check.message(), check))
                                        .toList()))
                        .toList());
    }
}
