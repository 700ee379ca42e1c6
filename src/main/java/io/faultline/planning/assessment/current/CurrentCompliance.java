package io.faultline.planning.assessment.current;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CurrentStateFact.VolumeSpace;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.planning.assessment.check.DesignRuleRunner;
import io.faultline.planning.assessment.compliance.ComplianceBuilder;
import io.faultline.planning.assessment.compliance.ComplianceSubject;
import io.faultline.planning.design.CurrentDesign;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.result.compliance.PolicyCompliance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Compares an environment as it is with the policy of its scenario, whichever requirements are selected.
public final class CurrentCompliance {

    /// These reveal the technologies that are in place, and the failures after which capacity must remain.
    private static final List<Demand> FAILURES =
            List.of(Demand.of(Need.UNPLANNED_HOST_FAILURE, Told.YES), Demand.of(Need.SITE_DISASTER, Told.YES));

    private CurrentCompliance() {}

    /// Checks an imported cluster.
    ///
    /// @param volumeBytes the total size of its shared volumes
    public static PolicyCompliance of(Environment environment, Optional<Long> volumeBytes, DesignRuleRunner rules) {
        return of(
                new EnvironmentFacts(environment.current(), Optional.of(environment), volumeBytes, rules.limits()),
                rules);
    }

    static PolicyCompliance of(EnvironmentFacts facts, DesignRuleRunner rules) {
        if (!ComplianceBuilder.hasLimits(facts.design.scenario().policy(), rules)) {
            return PolicyCompliance.NONE;
        }
        List<DesignFact> others = new ArrayList<>(List.of(facts.hostFailover()));
        Optional<VolumeSpace> all = facts.volumeSpace().filter(_ -> !facts.hasStatedPool());
        all.ifPresent(others::add);
        // One volume can show a shortage, but not that the others have none.
        int headroom = facts.design.scenario().policy().headroomPercent().orElse(0);
        facts.fullestVolume()
                .filter(one ->
                        one.freePercent() < all.map(VolumeSpace::freePercent).orElse((double) headroom))
                .ifPresent(others::add);
        return ComplianceBuilder.build(
                new ComplianceSubject(
                        CurrentDesign.withRequirements(withoutRequirements(facts.design), FAILURES),
                        true,
                        others,
                        facts.isLayoutKnown(),
                        facts.isReplicationKnown(),
                        List.of()),
                rules);
    }

    private static InfrastructureDesign withoutRequirements(InfrastructureDesign design) {
        Scenario scenario = design.scenario();
        Scenario bare = scenario.withDemands(Map.of())
                .withWorkloads(scenario.workloads().stream()
                        .map(workload -> workload.withDemands(Map.of()))
                        .toList());
        return InfrastructureDesign.build(design.values().given(), bare, design.architecture(), design.limits());
    }
}
