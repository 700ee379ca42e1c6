package io.faultline.planning.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.planning.result.verdict.Obstacle;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class VerdictConditionsTest {

    private static final String SITE = "siteDisaster: { rpo: 15m, rto: 2h }";
    private static final String TWO_SITES =
            "secondSite: yes, secondSiteHosts: 2, writes: 5MB/s, azure: no, buy: nothing, ";
    private static final String READY = TWO_SITES + "secondSiteHostMemory: 256GB, betweenSites: 1Gbit/s";

    @Test
    void anAssumedDecisionTimeCommitsOnlyToWhatTheRtoLeaves() {
        assertThat(VerdictConditions.of(assess(SITE, READY)).prerequisiteTexts())
                .anyMatch(text -> text.endsWith("within 1 h 45 min, at any hour; the RTO shown assumes 15 min."));
        assertThat(assess(SITE, READY + ", decision: 105m").finalState()).isEqualTo(VerdictState.MET);
        assertThat(assess(SITE, READY + ", decision: 120m").finalState()).isNotEqualTo(VerdictState.MET);
    }

    @Test
    void aStatedDecisionTimeIsTheCommitment() {
        assertThat(VerdictConditions.of(assess(SITE, READY + ", decision: 30m")).prerequisiteTexts())
                .anyMatch(text -> text.endsWith("within 30 min, at any hour."));
    }

    @Test
    void hostMaintenanceDoesNotCiteTheResiliencyPeriod() {
        DesignResult stretched = assess(
                "plannedHostMaintenance: yes, unplannedHostFailure: { rto: 3m }, siteDisaster: { rpo: 0s, rto: 10m }",
                "hostCores: 8, vcpus: 80, secondSite: yes, betweenSites: 10Gbit/s, roundTrip: 2ms, writes: 5MB/s, "
                        + "secondSiteHosts: 3, secondSiteHostMemory: 256GB, secondSiteHostCores: 8");

        assertThat(VerdictConditions.of(stretched).items())
                .filteredOn(item -> item.condition().text().contains("ResiliencyDefaultPeriod"))
                .flatMap(VerdictConditions.Item::verdicts)
                .map(verdict -> verdict.need())
                .contains(Need.UNPLANNED_HOST_FAILURE)
                .doesNotContain(Need.PLANNED_HOST_MAINTENANCE);
    }

    @Test
    void theNearestTechnologyHasEveryObstacleAndNoneIsRepeated() {
        var obstacles = Obstacle.of(assess(SITE, TWO_SITES + "secondSiteHostMemory: 64GB, betweenSites: 10Mbit/s")
                .requirements());

        assertThat(obstacles).map(obstacle -> obstacle.check().statement()).doesNotHaveDuplicates();
        assertThat(obstacles)
                .filteredOn(Obstacle::nearest)
                .map(obstacle -> obstacle.check().remedy())
                .anyMatch(remedy -> remedy.contains("WAN link"))
                .anyMatch(remedy -> remedy.contains("memory"));
    }

    @ParameterizedTest
    @CsvSource({"no, no, true", "no, yes, false", "yes, no, false"})
    void drivesThatHoldTheVmsAreEmptiedForAPool(String sharedStorage, String clustered, boolean emptied) {
        DesignResult design = new Assessor(Advisor.shipped())
                .assess(Scenario.of("pair.yaml", """
            format: faultline/scenario/1
            needs: { unplannedHostFailure: { rto: 10m }, noExternalSan: yes }
            have: { hosts: 2, hostMemory: 128GB, vmCount: 8, vmMemory: 64GB, localDrives: yes,
                    sharedStorage: %s, oneCluster: %s }
            """.formatted(sharedStorage, clustered)))
                .recommended();

        assertThat(design.hasPool()).isTrue();
        assertThat(String.join(" ", VerdictConditions.of(design).prerequisiteTexts())
                        .contains("temporary storage"))
                .isEqualTo(emptied);
    }

    private static DesignResult assess(String needs, String have) {
        return new Assessor(Advisor.shipped())
                .assess(Scenario.of("customer.yaml", """
                format: faultline/scenario/1
                needs: { %s }
                have: { windows: 2025, datacenterEdition: yes, domain: yes, hosts: 3, hostMemory: 256GB, vmCount: 20,
                        vmMemory: 200GB, sharedStorage: yes, witness: yes, processors: [Milan], %s }
                """.formatted(needs, have)))
                .recommended();
    }
}
