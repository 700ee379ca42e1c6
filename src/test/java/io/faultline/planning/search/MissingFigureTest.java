package io.faultline.planning.search;

import static io.faultline.planning.search.Assessments.ASSESSOR;
import static io.faultline.planning.search.Assessments.assess;
import static io.faultline.planning.search.Assessments.changes;
import static io.faultline.planning.search.Assessments.questions;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.assessment.purchase.PurchaseList;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.ReportMarkdown;
import io.faultline.planning.report.TestReports;
import io.faultline.planning.report.json.AssessmentJson;
import io.faultline.planning.report.text.EvidenceText;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A missing figure gives a bound, a limit or a question, and never counts as zero.
class MissingFigureTest {

    private static final String REPLICA = "unplannedHostFailure: { rpo: 15m, rto: 1h }";
    private static final String PAIR =
            "windows: 2022, datacenterEdition: no, hostMemory: 128GB, vmMemory: 64GB, vmStorage: 2TB, sharedStorage: no, ";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            host | hostCores            | vcpus: 384                                  | MET     | need 32 per host
            host | hostCores            | vcpus: 385                                  | UNKNOWN | need 33 cores per host
            host | hostCores            | peakCpuCores: 87                            | UNKNOWN | needs 33 cores per host
            host | vcpus                | hostCores: 10                               | MET     | carry up to 120
            host | vcpus                | hostCores: 9                                | UNKNOWN | carry up to 108
            host | vmMemory             | vmCount: 63                                 | MET_IF  | VMs stays below
            host | vmMemory             | vmCount: 64                                 | UNKNOWN | How much memory
            host | hostMemory           | vmMemory: 120GB                             | MET_IF  | at least 50 GB
            host | hostMemory           | vmMemory: 480GB                             | UNKNOWN | How much memory
            site | writes               | vmCount: 60                                 | MET_IF  | below 91 MB/s
            site | writes               | vmCount: 61                                 | UNKNOWN | peak write rate
            site | writes               | averageWrites: 91MB/s                       | MET_IF  | below 119 MB/s
            site | writes               | averageWrites: 92MB/s                       | NOT_MET | Average writes
            site | betweenSites         | writes: 3MB/s                               | MET_IF  | at least 32.8 Mbit/s
            site | betweenSites         | writes: 4MB/s                               | UNKNOWN | How fast
            site | vmStorage            | secondSiteStorage: 20TB, largestDisk: 10TB  | MET     | up to 20 TiB fits
            site | vmStorage            | secondSiteStorage: 20TB, largestDisk: 20TB  | UNKNOWN | holds up to 20 TiB
            site | vmStorage            | secondSiteStorage: 20TB, largestDisk: 21TB  | NOT_MET | largest disk alone
            """)
    void theKnownSideGivesALimit(String failure, String key, String have, VerdictState state, String text) {
        Scenario scenario = SoundScenario.of(
                failure.equals("host") ? SoundScenario.HOST_FAILURE : "siteDisaster: { rpo: 15m, rto: 1h }",
                have + ", buy: nothing");
        ScenarioField<?> field = ScenarioField.findByKey(key).orElseThrow();

        DesignResult design = ASSESSOR.assess(
                        scenario.withHoldings(scenario.have().without(field)))
                .recommended();

        assertThat(design.state()).isEqualTo(state);
        assertThat(design.requirements().getFirst().trace())
                .anyMatch(check -> check.text().contains(text) && check.fields().contains(field));
    }

    @Test
    void aLimitIsInTheRecommendationTheDetailsAndTheJson() {
        DesignResult design = assess(REPLICA, PAIR + "hosts: 2, vmCount: 6, storageNetwork: 1Gbit/s")
                .recommended();
        String limit = "peak writes stay below 91 MB/s on the host network (1 Gbit/s).";
        var json = AssessmentJson.design(design);

        assertThat(design.state()).isEqualTo(VerdictState.MET_IF);
        assertThat(design.recommendation()).endsWith("meets the requirement as long as " + limit);
        assertThat(EvidenceText.details(design.requirements().getFirst()))
                .containsExactly("Holds while " + limit + " (DRP-001)");
        assertThat(json.at("/limits/0/text").toString()).contains(limit);
        assertThat(json.at("/requirements/0/missingKeys").toString())
                .contains("writes")
                .doesNotContain("storageNetwork");
    }

    @Test
    void theSignedPagesOfTheRecordStateTheLimit() {
        Assessment assessment = assess(REPLICA, PAIR + "hosts: 2, vmCount: 6, storageNetwork: 1Gbit/s");

        var report = TestReports.write(
                assessment.scenario(),
                assessment.designs(),
                0,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                DecisionNotes.NONE);

        assertThat(report.summary().toString())
                .contains("under the conditions below", "Confirm that peak writes stay below 91 MB/s");
        assertThat(ReportMarkdown.write(report)).contains("Peak write rate of all VMs (writes)");
    }

    @Test
    void aSecondHostComesWithStorageAndANetworkCondition() {
        DesignResult design = assess(REPLICA, PAIR + "hosts: 1, vmCount: 5").recommended();

        assertThat(design.state()).isEqualTo(VerdictState.MET_IF);
        assertThat(design.limits()).extracting(Check::rule).containsExactly("DRP-002");
        assertThat(PurchaseList.of(design.design(), design.changes()))
                .anyMatch(purchase -> purchase.specification().equals("3 TB usable, local RAID, in HV02 (new)"));
    }

    @ParameterizedTest
    @CsvSource({"3TB, MET", "1024GB, MET_IF", "1023GB, NOT_MET"})
    void localDrivesMustHoldTheDisksAndTheirReplicas(String size, VerdictState state) {
        String have = PAIR
                + "hosts: 2, storageNetwork: 1Gbit/s, writes: 1MB/s, buy: nothing, capacityDrives: 2, decimalDriveSizes: no, capacityDriveSize: ";

        assertThat(assess(REPLICA, have + size).recommended().state()).isEqualTo(state);
    }

    @Test
    void aPoolWithoutAHostCountIsStillAPool() {
        String have =
                "oneCluster: yes, capacityDrives: 4, capacityDriveSize: 1TB, vmStorage: 100TB, secondVolume: yes, buy: nothing";

        assertThat(questions(assess("storageMoveWithoutDowntime: yes", have).recommended()))
                .contains("How many hosts are in the pool? It must hold 100 TiB.");
    }

    @Test
    void onlyAStatedWindowFails() {
        String have =
                "secondSite: no, azure: yes, toAzure: 100Mbit/s, writes: 2500000B/s, vmStorage: 10TB, buy: nothing";
        DesignResult assumed = assess("siteDisaster: { rpo: 15m }", have).recommended();
        DesignResult stated = assess("siteDisaster: { rpo: 15m }", have + ", initialReplicationWindow: 7d")
                .recommended();

        assertThat(assumed.state()).isEqualTo(VerdictState.MET);
        assertThat(assumed.checks(CheckOutcome.WARNING)).extracting(Check::rule).contains("DRP-011");
        assertThat(stated.state()).isEqualTo(VerdictState.NOT_MET);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", backupLink: 10Gbit/s"})
    void aMissingBackupLinkIsNoBetterThanAFastOne(String link) {
        String have =
                "backupInterval: 12h, restoreTime: 8h, azure: no, writes: 5MB/s, buy: nothing, secondSite: no, restoreHosts: yes"
                        + link;

        assertThat(changes(assess("siteDisaster: { rpo: 12h, rto: 24h }", have).recommended()))
                .containsExactly("Back up the VMs to another location every 8 h");
        assertThat(assess("siteDisaster: { rpo: 13h, rto: 24h }", have)
                        .recommended()
                        .state())
                .isEqualTo(link.isEmpty() ? VerdictState.MET_IF : VerdictState.MET);
    }

    @ParameterizedTest
    @ValueSource(strings = {"disk", "fileShare"})
    void twoNodesAtOneSiteNeedNoThirdLocation(String kind) {
        Scenario scenario =
                SoundScenario.of(SoundScenario.HOST_FAILURE, "hosts: 2, witnessApart: no, witnessKind: " + kind);

        assertThat(ASSESSOR.assess(scenario).recommended().state()).isEqualTo(VerdictState.MET);
    }
}
