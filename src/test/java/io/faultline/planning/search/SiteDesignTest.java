package io.faultline.planning.search;

import static io.faultline.planning.search.Assessments.assess;
import static io.faultline.planning.search.Assessments.changes;
import static io.faultline.planning.search.Assessments.designFor;
import static io.faultline.planning.search.Assessments.questions;
import static io.faultline.planning.search.Assessments.reasons;
import static io.faultline.planning.search.Assessments.simulate;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignAim;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.simulation.Measured;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Designs for the loss of a site.
@Tag("long")
class SiteDesignTest {
    @Test
    void unequalSitesAreSimulatedAsGivenAndGetEqualVotes() {
        DesignResult stretched = designFor(
                assess("siteDisaster: yes", "hosts: 4, secondSiteHosts: 2, secondSite: yes, sharedStorage: yes"),
                DesignAim.BEST_RECOVERY);

        assertThat(stretched.changes()).anySatisfy(change -> {
            assertThat(change.text()).isEqualTo("Set NodeWeight to 0 on 2 nodes at the primary site");
            assertThat(change.reason()).contains("3 of 7 votes");
        });
        DesignProof proof = simulate(stretched);
        assertThat(proof.fabric().orElseThrow().blueprint().state().hosts().stream()
                        .map(host -> host.site().name()))
                .containsExactly("Site1", "Site1", "Site1", "Site1", "Site2", "Site2");
        assertThat(proof.evidence().getFirst().runs())
                .isNotEmpty()
                .allSatisfy(run -> assertThat(run.done()).hasSize(1))
                .allMatch(Measured::withinEstimate);
    }

    @Test
    void aStretchClusterNeedsALinkForItsWritesAndAKnownLatency() {
        Assessment assessment = assess("siteDisaster: { rpo: 0s, rto: 10m }", """
                hosts: 2, secondSiteHosts: 2, sharedStorage: yes, secondSite: yes, stretched: yes, copiedDisks: yes, witness: yes,
                  witnessApart: yes, betweenSites: 10Mbit/s, writes: 50MB/s""");

        assertThat(assessment.withoutPurchases().state()).isEqualTo(VerdictState.NOT_MET);
        assertThat(reasons(assessment.withoutPurchases()))
                .anyMatch(reason -> reason.contains("(419.4 Mbit/s) exceed the WAN link (10 Mbit/s)"));
        assertThat(changes(assessment.recommended())).containsExactly("Provide a WAN link of 1 Gbit/s");
        assertThat(assessment.recommended().state()).isEqualTo(VerdictState.UNKNOWN);
        assertThat(questions(assessment.recommended())).anyMatch(question -> question.contains("round-trip latency"));
    }

    @Test
    void anRpoOfZeroCanBeMetByAStretchClusterThatDoesNotExistYet() {
        Assessment assessment = assess(
                "siteDisaster: { rpo: 0s, rto: 6m }",
                "hosts: 4, sharedStorage: yes, secondSite: yes, secondSiteHosts: 4");

        assertThat(designFor(assessment, DesignAim.BEST_RECOVERY).technologies())
                .containsExactly(Technology.STRETCHED_CLUSTER);
    }

    @Test
    void theKnownWritesOfOneWorkloadAreALowerBound() {
        Assessment assessment = assess(
                "siteDisaster: { rpo: 15m }",
                "secondSite: yes, azure: no, betweenSites: 20Mbit/s",
                "{ name: ERP, kind: other, writes: 30MB/s }",
                "{ name: Web, kind: web }");

        assertThat(assessment.withoutPurchases().requirements().getFirst().state())
                .isEqualTo(VerdictState.NOT_MET);
        assertThat(assessment.withoutPurchases().design().technologies())
                .doesNotContain(Technology.AZURE_SITE_RECOVERY);
        assertThat(assessment.recommended().changes()).singleElement().satisfies(change -> {
            assertThat(change.text()).isEqualTo("Provide a WAN link of 500 Mbit/s");
            assertThat(change.reason()).contains("at least 251.7 Mbit/s");
        });
    }

    @Test
    void noVmIsReplicatedByBothHyperVReplicaAndSiteRecovery() {
        Assessment assessment = assess(
                "unplannedHostFailure: { rpo: 5m, rto: 30m }, siteDisaster: { rpo: 15m, rto: 4h }",
                "hosts: 2, sharedStorage: no, datacenterEdition: no, secondSite: no, azure: yes");

        assertThat(assessment.allDesigns())
                .noneMatch(design -> design.technologies()
                        .containsAll(Set.of(Technology.HYPER_V_REPLICA, Technology.AZURE_SITE_RECOVERY)));
        assertThat(assessment.withoutPurchases().count(VerdictState.NOT_MET)).isEqualTo(1);
        assertThat(assessment.recommended().count(VerdictState.NOT_MET)).isZero();
    }

    @Test
    void localDisksDoNotMakeAStretchCluster() {
        Assessment assessment = assess(
                "siteDisaster: { rpo: 0s, rto: 5m }",
                "windows: 2019, hosts: 1, secondSiteHosts: 1, secondSite: yes, stretched: yes, localDrives: yes, sharedStorage: no");
        Architecture stretch = new Architecture(Map.of(Need.SITE_DISASTER, Technology.STRETCHED_CLUSTER), false);

        assertThat(assessment.withoutPurchases().state()).isEqualTo(VerdictState.NOT_MET);
        assertThat(changes(assessment.recommended())).anyMatch(change -> change.startsWith("Add "));
        assertThat(designFor(assessment, DesignAim.LEAST_COST)
                        .design()
                        .topology()
                        .stretched())
                .isFalse();
        assertThat(changes(Assessments.ASSESSOR.assess(assessment.scenario(), stretch)))
                .contains("Add shared storage (SAN or SMB 3) at each site");
    }

    @ParameterizedTest
    @ValueSource(strings = {"exchange", "domainController"})
    void exchangeAndActiveDirectoryReplicateByTheirOwnMeans(String kind) {
        Assessment assessment = assess("siteDisaster: yes", "secondSite: yes", "{ name: App, kind: " + kind + " }");

        assertThat(assessment.recommended().technologies()).containsExactly(Technology.APPLICATION_AVAILABILITY);
        assertThat(changes(assessment.recommended()))
                .singleElement()
                .asString()
                .startsWith("Run a second instance at the second site");
    }

    @Test
    void siteRecoveryDoesNotProtectAGuestCluster() {
        Assessment assessment =
                assess("siteDisaster: yes", "secondSite: no, azure: yes", "{ name: SQL, kind: guestCluster }");

        assertThat(assessment.withoutPurchases().state()).isEqualTo(VerdictState.NOT_MET);
        assertThat(assessment.designs())
                .noneMatch(design -> design.technologies().contains(Technology.AZURE_SITE_RECOVERY));
    }

    @Test
    void siteRecoveryKeepsAtMost24RecoveryPoints() {
        DesignResult design = assess("siteDisaster: yes", "secondSite: no, azure: yes, recoveryPoints: 72")
                .recommended();

        assertThat(changes(design)).containsExactly("Keep 24 recovery points, and use backup for older ones");
    }

    @Test
    void backupMeetsLooseTargetsAndIsOnlyCalculated() {
        DesignResult design = assess("siteDisaster: { rpo: 24h, rto: 48h }", "hosts: 2, secondSite: no, azure: no")
                .recommended();

        assertThat(design.technologies()).containsExactly(Technology.BACKUP);
        assertThat(changes(design)).contains("Back up the VMs to another location every 24 h");
        assertThat(simulate(design).design().requirements()).singleElement().satisfies(verdict -> {
            assertThat(verdict.state()).isEqualTo(VerdictState.MET_IF);
            assertThat(verdict.isSimulated()).isFalse();
            assertThat(verdict.simulated().orElseThrow().note()).isEqualTo("Backup is calculated, not simulated.");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            secondSite: no                                                                          | MET_IF
            secondSite: no, restoreHosts: yes                                                       | MET
            secondSite: yes, betweenSites: 1Mbit/s, secondSiteHosts: 1, secondSiteHostMemory: 128GB | MET_IF
            secondSite: yes, betweenSites: 1Mbit/s, secondSiteHosts: 1, secondSiteHostMemory: 512GB | MET
            """)
    void aRestoreNeedsHosts(String have, VerdictState state) {
        DesignResult design = assess(
                        "siteDisaster: { rpo: 48h, rto: 24h }",
                        "vmMemory: 300GB, backupInterval: 24h, restoreTime: 8h, azure: no, writes: 5MB/s, backupLink: 55Mbit/s, buy: nothing, "
                                + have)
                .recommended();

        assertThat(design.technologies()).containsExactly(Technology.BACKUP);
        assertThat(design.state()).isEqualTo(state);
        assertThat(changes(design))
                .allMatch(change -> change.startsWith("Arrange hosts at another location for 300 GB"));
    }

    /// A host of 512 GB has 504 GB for VMs, which is 300 GB plus 68 %.
    @ParameterizedTest
    @CsvSource({"67, false", "69, true"})
    void restoreHostsMustHoldTheExpectedGrowth(int percent, boolean tooSmall) {
        DesignResult design = assess(
                        "siteDisaster: { rpo: 48h, rto: 24h }",
                        "vmMemory: 300GB, backupInterval: 24h, restoreTime: 8h, azure: no, writes: 5MB/s, backupLink: 1Gbit/s, buy: nothing, "
                                + "secondSite: yes, betweenSites: 1Mbit/s, secondSiteHosts: 1, secondSiteHostMemory: 512GB, growthPercent: "
                                + percent)
                .recommended();

        assertThat(design.technologies()).containsExactly(Technology.BACKUP);
        assertThat(changes(design))
                .filteredOn(change -> change.startsWith("Arrange hosts"))
                .hasSize(tooSmall ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            betweenSites: 100Mbit/s, roundTrip: 2ms, vmMemory: 900GB  | exceed the WAN link
            betweenSites: 10Gbit/s, roundTrip: 40ms, vmMemory: 1200GB | other hosts of its own site
            """)
    void aHostFailureInAStretchClusterDependsOnTheOtherSite(String have, String reason) {
        Assessment assessment = assess("unplannedHostFailure: { rpo: 0s }", """
                hosts: 2, secondSiteHosts: 2, hostMemory: 512GB, stretched: yes, secondSite: yes, sharedStorage: yes,
                  copiedDisks: yes, witnessKind: cloud, writes: 100MB/s,\s""" + have);

        assertThat(reasons(assessment.withoutPurchases())).anyMatch(text -> text.contains(reason));
    }

    @ParameterizedTest
    @CsvSource({"yes, 40", "no, 940"})
    void exchangeChangesSitesAutomaticallyOnlyWithAWitnessInAThirdLocation(String apart, long seconds) {
        DesignResult design = assess(
                        "siteDisaster: yes",
                        "secondSite: yes, witnessApart: " + apart,
                        "{ name: Mail, kind: exchange, applicationReplication: yes }")
                .recommended();

        assertThat(design.requirements().getFirst().expected().orElseThrow().rto())
                .hasSeconds(seconds);
    }

    @Test
    void theInitialReplicationIsSized() {
        DesignResult design = assess(
                        "siteDisaster: yes",
                        "secondSite: no, azure: yes, toAzure: 100Mbit/s, writes: 2500000B/s, vmStorage: 10TB, initialReplicationWindow: 13d")
                .recommended();

        // 10 TB at the 10,000,000 B/s that the writes leave take 305.4 h.
        assertThat(design.sizing())
                .extracting(Check::text)
                .anyMatch(text -> text.contains("10 TiB takes up to 13 days"));
    }

    @Test
    void eachWorkloadGetsTheTechnologyThatItsTargetsNeed() {
        DesignResult design = assess(
                        "",
                        "secondSite: yes, azure: no, betweenSites: 50Mbit/s, backupLink: 440Mbit/s, buy: nothing",
                        "{ name: ERP, writes: 2MB/s, needs: { siteDisaster: { rpo: 15m, rto: 1h } } }",
                        "{ name: Archive, writes: 40MB/s, needs: { siteDisaster: { rpo: 24h, rto: 72h } } }")
                .recommended();

        assertThat(design.requirements())
                .extracting(verdict -> verdict.technology().orElseThrow())
                .containsExactly(Technology.HYPER_V_REPLICA, Technology.BACKUP);
    }

    @Test
    void storageReplicaServesTwoClustersOf2016WithoutAnUpgrade() {
        DesignResult design = assess(
                        "noExternalSan: yes, siteDisaster: { rpo: 0s, rto: 1h }",
                        "windows: 2016, datacenterEdition: yes, localDrives: yes, hosts: 4, secondSite: yes, secondSiteHosts: 4, roundTrip: 2ms")
                .recommended();

        assertThat(design.technologies())
                .containsExactlyInAnyOrder(Technology.STORAGE_SPACES_DIRECT, Technology.STORAGE_REPLICA);
        assertThat(design.changes()).isEmpty();
    }

    @Test
    void nothingIsBoughtWhenNothingMayBe() {
        Assessment assessment = assess(
                "siteDisaster: { rpo: 30s, rto: 1h }",
                "hosts: 2, secondSite: yes, azure: no, betweenSites: 100Mbit/s, writes: 8MB/s, buy: nothing");

        assertThat(assessment.designs()).singleElement().satisfies(design -> {
            assertThat(design.changes()).isEmpty();
            assertThat(design.state()).isEqualTo(VerdictState.NOT_MET);
            assertThat(reasons(design))
                    .anyMatch(reason ->
                            reason.endsWith("It would require: Join the hosts of both sites into one cluster."));
        });
    }

    @Test
    void theMemoryOfTheSecondSiteIsAskedForAndSized() {
        String primary = "hosts: 4, hostMemory: 256GB, vmMemory: 700GB, secondSite: yes, secondSiteHosts: 1, azure: no";

        assertThat(questions(assess("siteDisaster: yes", primary).recommended()))
                .anyMatch(question -> question.startsWith("How much memory does each host at the second site have?"));
        Assessment tooSmall = assess("siteDisaster: yes", primary + ", secondSiteHostMemory: 256GB");
        assertThat(tooSmall.withoutPurchases().state()).isEqualTo(VerdictState.NOT_MET);
        assertThat(changes(tooSmall.recommended()))
                .containsExactly("Upgrade each host at the second site to 1 TB of memory");
    }

    @Test
    void vmsDoNotStartOnAnOlderSecondSite() {
        Assessment assessment =
                assess("siteDisaster: yes", "windows: 2022, secondSite: yes, secondSiteWindows: 2016, azure: no");

        assertThat(changes(assessment.recommended())).containsExactly("Upgrade the second site to Windows Server 2022");
    }

    @Test
    void theRpoIsTheFrequencyPlusTheTransferAndTheRunsUseThatFrequency() {
        DesignResult design = assess(
                        "siteDisaster: { rpo: 5m }",
                        "secondSite: yes, secondSiteCapacity: yes, azure: no, betweenSites: 100Mbit/s, writes: 8MB/s")
                .recommended();

        assertThat(changes(design)).containsExactly("Set the replication frequency to 30 s");
        // 30 s of 8 MB/s take 20.1 s on 100 Mbit/s.
        assertThat(design.requirements().getFirst().expected().orElseThrow().rpo())
                .isEqualTo(Duration.ofSeconds(30 + 21));
        DesignProof proof = simulate(design);
        assertThat(proof.fabric().orElseThrow().text()).contains("interval: 30s");
        assertThat(proof.design().state()).isEqualTo(VerdictState.MET_IF);
    }

    @Test
    void theLinkToBuyIsTheLinkThatIsSized() {
        DesignResult design = assess("siteDisaster: yes", "secondSite: yes, betweenSites: 4Mbit/s, writes: 1MB/s")
                .recommended();

        assertThat(changes(design)).containsExactly("Provide a WAN link of 20 Mbit/s");
        assertThat(design.sizing()).extracting(Check::text).anyMatch(text -> text.endsWith("which require 11 Mbit/s."));
    }

    @Test
    void liveMigrationInAStretchClusterCrossesTheWanLink() {
        Assessment assessment = assess(
                "plannedHostMaintenance: yes",
                "hosts: 2, secondSiteHosts: 2, stretched: yes, secondSite: yes, sharedStorage: yes, storageNetwork: 25Gbit/s, betweenSites: 20Mbit/s");

        assertThat(assessment.withoutPurchases().state()).isEqualTo(VerdictState.NOT_MET);
        assertThat(changes(assessment.recommended())).contains("Provide a WAN link of 1 Gbit/s");
    }
}
