package io.faultline.planning.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.Told;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.simulation.RandomScenarios;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class ReplicatedPoolTest {
    @ParameterizedTest
    @CsvSource({"yes, NO", "no, UNKNOWN"})
    void onlyReplicatingAPoolRulesOutTheAssumedSan(String localDrives, Told sharedStorage) {
        Scenario scenario = Scenario.of("test.yaml", """
                format: faultline/scenario/1
                needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 10s } }
                have: { hosts: 2, secondSiteHosts: 2, betweenSites: 10Gbit/s, copiedDisks: no, localDrives: %s,
                  buy: nothing }
                """.formatted(localDrives));

        assertThat(Assessments.ASSESSOR.assess(scenario).designs())
                .filteredOn(design ->
                        design.changes().stream().anyMatch(change -> change.kind() == ChangeKind.STORAGE_REPLICA))
                .map(design ->
                        Change.applyAll(scenario, design.changes()).have().sharedStorage())
                .containsOnly(sharedStorage);
    }

    @ParameterizedTest
    @CsvSource({"replicated-pool", "replicated-pool-2"})
    @Tag("long")
    void theDesignIsStillOfferedAfterItsChanges(String name) {
        var properties = new VerdictProperties();
        properties.check(0, RandomScenarios.kept(name));

        assertThat(properties.applied()).isEqualTo(2);
        assertThat(properties.displaced()).isEmpty();
        assertThat(properties.violations()).isEmpty();
    }
}
