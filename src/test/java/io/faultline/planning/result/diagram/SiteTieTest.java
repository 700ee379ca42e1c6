package io.faultline.planning.result.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.failure.SingleFailure.Kind;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.sweep.DesignSimulation;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class SiteTieTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2 | 2 | witness: yes, witnessApart: yes | either site may win  | reaches the witness first",
                "2 | 2 | witness: no                     | either site may win  | unless PreferredSite is set",
                "2 | 2 | witness: yes, witnessApart: no  | Primary keeps quorum |",
                "3 | 2 | witness: yes, witnessApart: yes | Primary keeps quorum |",
                "2 | 3 | witness: yes, witnessApart: yes | Secondary keeps quorum |"
            })
    void aWinnerIsNamedOnlyIfWindowsDeterminesIt(
            int primary, int second, String witness, String outcome, @Nullable String tie) {
        var scenario = Scenario.of("test", """
                format: faultline/scenario/1
                needs: { unplannedHostFailure: yes }
                have: { hosts: %d, secondSiteHosts: %d, stretched: yes, oneCluster: yes, secondSite: yes,
                        hostMemory: 256GB, vmCount: 10, vmMemory: 40GB, sharedStorage: yes, %s: yes, %s }
                """.formatted(primary, second, ScenarioField.COPIED_DISKS.key(), witness));
        var limits = ProductLimits.shipped();
        var built = InfrastructureDesign.build(scenario.have(), scenario, new Architecture(Map.of(), false), limits);
        DesignResult design = DesignSimulation.complete(new Assessor(Advisor.shipped()).assessCurrent(built), limits);
        var text = new ImpactText(design, design.impact(Kind.WAN_LINK).orElseThrow());
        assertThat(text.outcome()).endsWith(outcome);
        assertThat(text.details())
                .filteredOn(sentence -> sentence.contains("In this run"))
                .hasSize(tie == null ? 0 : 1)
                .allMatch(sentence -> tie != null && sentence.contains(tie));
    }
}
