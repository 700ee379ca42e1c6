package io.faultline.planning.search;

import static io.faultline.planning.search.Assessments.ASSESSOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The designs that the manual describes meet their requirements, and name what they depend on.
@NullMarked
class GuideScenariosTest {

    @Test
    void theCompleteExampleMeetsEveryRequirement() throws IOException {
        String guide = Files.readString(Path.of("src/docs/scenario-files.md"));
        String example = guide.substring(guide.indexOf("## Scenario file")).split("```(yaml)?", -1)[1];

        assertThat(ASSESSOR.assess(Scenario.of("scenario-files.md", example))
                        .recommended()
                        .requirements())
                .map(RequirementVerdict::finalState)
                .isSubsetOf(VerdictState.MET, VerdictState.MET_IF);
    }

    @ParameterizedTest
    @CsvSource({"yes, APPLICATION_AVAILABILITY", "no, HYPER_V_REPLICA"})
    void aDatabaseThatReplicatesItselfMovesWithItsOwnPlannedFailover(String replicated, Technology technology) {
        DesignResult design = Assessments.assess(
                        "plannedSiteMove: { rto: 4h }",
                        "hosts: 2, hostMemory: 256GB, vmCount: 6, vmMemory: 96GB, writes: 2MB/s, secondSite: yes, secondSiteHosts: 2, secondSiteHostMemory: 256GB, betweenSites: 200Mbit/s, roundTrip: 30ms, buy: nothing",
                        "{ name: Payroll, kind: sqlServer, vms: 2, memory: 32GB, writes: 1MB/s, applicationReplication: "
                                + replicated + " }")
                .recommended();
        RequirementVerdict payroll = design.requirements().getFirst();

        assertThat(payroll.technology()).contains(technology);
        assertThat(payroll.rpo().orElseThrow().value()).isEqualTo(Duration.ZERO);
        assertThat(design.finalState()).isIn(VerdictState.MET, VerdictState.MET_IF);
    }

    @ParameterizedTest
    @CsvSource({"campusCluster, 1", "stretchCluster, 0"})
    void onlyACampusClusterDependsOnTheDecemberUpdate(String architecture, int conditions) {
        DesignResult design = ASSESSOR.assess(Scenario.of("test.yaml", """
                format: faultline/scenario/1
                needs: { unplannedHostFailure: yes, siteDisaster: { rpo: 0s, rto: 10m } }
                have: { vmCount: 40, vcpus: 120, vmMemory: 400GB, vmStorage: 8TB, secondSite: yes, roundTrip: 1ms,
                  betweenSites: 25Gbit/s, writes: 20MB/s, witnessApart: yes }
                target: { strategy: replace, architecture: %s }
                """.formatted(architecture)))
                .recommended();

        assertThat(design.requirement(Need.SITE_DISASTER)
                        .orElseThrow()
                        .verdicts()
                        .getFirst()
                        .limits())
                .map(Check::condition)
                .filteredOn(text -> text.contains("KB5072033"))
                .hasSize(conditions);
    }
}
