package io.faultline.advisor;

import static io.faultline.advisor.Technology.AZURE_SITE_RECOVERY;
import static io.faultline.advisor.Technology.FAILOVER_CLUSTERING;
import static io.faultline.advisor.Technology.HYPER_V_REPLICA;
import static io.faultline.advisor.Technology.LIVE_MIGRATION;
import static io.faultline.advisor.Technology.STORAGE_SPACES_DIRECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testing.SharedAssessments;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The smallest scenario of each kind of answer that was wrong once, with the right one and where it can be read. Pages
/// are those below `learn.microsoft.com/windows-server/`.
class RightAnswersTest {

    /// `virtualization/hyper-v/replication-overview`: a failover is begun by hand, however quick the hand is.
    @Test
    void aTimeThatNobodySaidStopsNothing() {
        Advice advice = review("{ siteDisaster: { rto: 15m } }", "{ secondSite: yes }");
        assertThat(first(advice)).isEqualTo(HYPER_V_REPLICA);
        assertThat(advice.design().unmet()).isEmpty();
        assertThat(texts(advice.design().prerequisites().stream().map(Prerequisite::line)))
                .contains("Failure detection and a failover decision within 14 min 15 s, to meet the RTO of 15 min");
    }

    @Test
    void aTimeThatSomebodySaidStops() {
        Advice advice = review("{ siteDisaster: { rto: 15m } }", "{ secondSite: yes, decision: 20m }");
        assertThat(advice.design().unmet()).containsExactly(Need.SITE_DISASTER);
    }

    /// `virtualization/hyper-v/replication-overview`: it needs no shared storage, and the other host may be near.
    @Test
    void whatCannotBeBuiltIsNotRecommended() {
        Advice advice = review(
                "{ unplannedHostFailure: { rpo: 5m, rto: 1h } }",
                "{ hosts: 2, sharedStorage: no, datacenterEdition: no }");
        assertThat(first(advice)).isEqualTo(HYPER_V_REPLICA);
        assertThat(advice.recommended()).extracting(Option::technology).containsExactly(HYPER_V_REPLICA);
        assertThat(advice.option(FAILOVER_CLUSTERING).fit()).isEqualTo(Option.Fit.LACKING);
    }

    @Test
    void theCheapestMissingPieceIsNamedWithWhatItOpens() {
        Advice advice = review(
                "{ unplannedHostFailure: { rpo: 0s } }", "{ hosts: 2, sharedStorage: yes, spareMemoryForOneHost: no }");
        assertThat(advice.recommended()).isEmpty();
        assertThat(advice.design().missing()).singleElement().satisfies(missing -> {
            assertThat(missing.need()).isEqualTo(Need.UNPLANNED_HOST_FAILURE);
            assertThat(missing.option().technology()).isEqualTo(FAILOVER_CLUSTERING);
            assertThat(missing.pieces()).extracting(Prerequisite::piece).containsExactly(Piece.MEMORY);
        });
    }

    @Test
    void whatCostsNothingIsInNobodysWay() {
        Advice advice = review(
                "{ unplannedHostFailure: yes }",
                "{ hosts: 2, sharedStorage: yes, spareMemoryForOneHost: yes, witness: no }");
        assertThat(advice.recommended()).extracting(Option::technology).containsExactly(FAILOVER_CLUSTERING);
        assertThat(advice.design().prerequisites())
                .filteredOn(one -> one.met() == Told.NO)
                .extracting(Prerequisite::piece)
                .containsExactly(Piece.WITNESS);
    }

    @Test
    void stoppedForOneNeedIsNotStoppedForAll() {
        Advice advice = review(
                "{ unplannedHostFailure: { rpo: 5m, rto: 1h }, siteDisaster: yes }",
                "{ hosts: 2, sharedStorage: no, datacenterEdition: no, secondSite: no, azure: yes }");
        assertThat(advice.design().carried())
                .hasEntrySatisfying(Need.UNPLANNED_HOST_FAILURE, by(HYPER_V_REPLICA))
                .hasEntrySatisfying(Need.SITE_DISASTER, by(AZURE_SITE_RECOVERY));
        assertThat(advice.option(HYPER_V_REPLICA).fitTo(Need.SITE_DISASTER)).isEqualTo(Option.Fit.BLOCKED);
    }

    /// `failover-clustering/create-storage-spaces-direct-campus-cluster`
    @Test
    void aPoolInTwoRoomsSurvivesOneOfThem() {
        Advice advice = review(
                "{ siteDisaster: { rpo: 0s }, noExternalSan: yes }",
                "{ windows: 2025, stretched: yes, secondSite: yes }");
        assertThat(advice.design().unmet()).isEmpty();
        assertThat(texts(advice.option(STORAGE_SPACES_DIRECT).lines().stream()))
                .anyMatch(text -> text.startsWith("In a campus cluster"))
                .noneMatch(text -> text.contains("are in one site"));
    }

    /// `failover-clustering/topologies`
    @Test
    void aStretchedClusterWaitsForNobody() {
        Advice advice = review("{ siteDisaster: { rto: 10m } }", "{ stretched: yes, secondSite: yes }");
        assertThat(first(advice)).isEqualTo(FAILOVER_CLUSTERING);
        assertThat(advice.design().promises().getFirst().claim().parts())
                .extracting(Claim.Part::name)
                .containsExactly("silence", "cluster waits", "boot");
        assertThat(texts(advice.design().prerequisites().stream().map(Prerequisite::line)))
                .anyMatch(text -> text.contains("Storage Replica"))
                .anyMatch(text -> text.contains("third location"));
    }

    /// `failover-clustering/file-share-witness`: apart from the nodes.
    @Test
    void aWitnessThatMayStandOnANodeIsNotCalledGood() {
        List<Finding> votes = review("{ unplannedHostFailure: yes }", "{ hosts: 2, witness: yes, witnessApart: no }")
                .findings(Finding.About.QUORUM);
        assertThat(votes).extracting(Finding::weight).containsExactly(Finding.Weight.UNKNOWN);
    }

    /// `virtualization/hyper-v/manage/processor-compatibility-mode-hyper-v`
    @Test
    void nothingMovesLiveToTheOtherMaker() {
        Advice advice = review("{ plannedHostMaintenance: yes }", "{ processors: [{ maker: intel }, { maker: amd }] }");
        assertThat(first(advice)).isEqualTo(HYPER_V_REPLICA);
        assertThat(advice.recommended()).extracting(Option::technology).doesNotContain(LIVE_MIGRATION);
    }

    /// `learn.microsoft.com/azure/site-recovery/hyper-v-deployment-planner-analyze-report`
    @Test
    void azureIsAskedForItsLineToo() {
        Advice both = review("{ siteDisaster: yes }", "{ secondSite: yes, azure: yes }");
        assertThat(first(both)).isEqualTo(HYPER_V_REPLICA);
        assertThat(texts(both.option(AZURE_SITE_RECOVERY).whyNot().stream())).anyMatch(text -> text.contains("fee"));
        Advice thin = review("{ siteDisaster: yes }", "{ secondSite: yes, betweenSites: 4Mbit/s, writes: 1MB/s }");
        assertThat(thin.recommended()).isEmpty();
        assertThat(thin.design().missing()).singleElement().satisfies(missing -> {
            assertThat(missing.option().technology()).isEqualTo(HYPER_V_REPLICA);
            assertThat(missing.pieces()).extracting(Prerequisite::piece).containsExactly(Piece.LINE);
        });
    }

    @Test
    void whatAnotherPartCoversIsNoGap() {
        Advice advice = review(
                "{ plannedHostMaintenance: yes, unplannedHostFailure: yes, siteDisaster: yes, noExternalSan: yes }",
                "{ windows: 2025, hosts: 3, secondSite: yes }");
        assertThat(texts(advice.design().doesNotProtect().stream()))
                .isNotEmpty()
                .noneMatch(text -> text.contains("Failure of the site"))
                .noneMatch(text -> text.contains("Unplanned host failure"));
        assertThat(texts(review("{ unplannedHostFailure: yes }", "{}").design().doesNotProtect().stream()))
                .anyMatch(text -> text.contains("Failure of the site"));
    }

    /// `virtualization/hyper-v/manage/Create-VHDSet-file`
    @Test
    void disksThatVmsShareAreReplicatedAsVhdSets() {
        assertThat(
                        texts(review("{ siteDisaster: yes }", "{ secondSite: yes, guestClusters: yes }")
                                .design()
                                .despite()
                                .stream()))
                .anyMatch(text -> text.contains("only as VHD Sets"));
    }

    /// `storage/storage-spaces/storage-spaces-direct-hardware-requirements`
    @Test
    void anAllFlashPoolWantsNoDrivesForACache() {
        assertThat(texts(review("{ noExternalSan: yes }", "{}").design().prerequisites().stream()
                        .map(Prerequisite::line)))
                .contains(
                        "Local drives in every server: at least four capacity drives, plus two cache drives if a cache is used");
    }

    /// `storage/storage-spaces/storage-spaces-direct-hardware-requirements`: sixteen servers are the limit
    /// of a pool, not of a company.
    @Test
    void moreServersThanAPoolTakesAreSeveralClusters() {
        Advice advice = review(
                "{ unplannedHostFailure: { rpo: 0s }, noExternalSan: yes }",
                "{ windows: 2022, datacenterEdition: yes, hosts: 64, localDrives: yes, storageNetwork: 25Gbit/s }");
        assertThat(advice.design().unmet()).isEmpty();
        assertThat(advice.recommended())
                .extracting(Option::technology)
                .containsExactlyInAnyOrder(FAILOVER_CLUSTERING, STORAGE_SPACES_DIRECT);
        assertThat(texts(advice.findings(Finding.About.QUORUM).stream()))
                .anyMatch(text -> text.startsWith("64 hosts exceed the limit of 16 servers per storage pool"))
                .noneMatch(text -> text.contains("of 63 votes"));
    }

    /// `virtualization/hyper-v/deploy/set-up-hosts-for-live-migration-without-failover-clustering`
    @Test
    void inAWorkgroupNothingMovesLiveBefore2025() {
        String hosts = "{ hosts: 2, domain: no, spareMemoryForOneHost: yes, windows: ";
        assertThat(review("{ plannedHostMaintenance: yes }", hosts + "2022 }").recommended())
                .isEmpty();
        assertThat(first(review("{ plannedHostMaintenance: yes }", hosts + "2025 }")))
                .isEqualTo(LIVE_MIGRATION);
    }

    /// Hyper-V Replica sends every 30 s since 2012 R2, and Site Recovery takes no older host.
    @Test
    void anOldWindowsServerIsUpgradedBeforeSomebodyGoesToAzure() {
        Advice advice = review("{ siteDisaster: { rpo: 1m } }", "{ windows: 2012, secondSite: yes, azure: yes }");
        assertThat(advice.recommended()).isEmpty();
        assertThat(advice.design().missing()).singleElement().satisfies(missing -> {
            assertThat(missing.option().technology()).isEqualTo(HYPER_V_REPLICA);
            assertThat(missing.pieces()).extracting(Prerequisite::piece).containsExactly(Piece.WINDOWS);
        });
    }

    /// A recovery plan makes the VMs in Azure before it starts them.
    @Test
    void azureIsNotThereInMinutes() {
        assertThat(review("{ siteDisaster: { rto: 5m } }", "{ secondSite: no, azure: yes }")
                        .recommended())
                .isEmpty();
        assertThat(first(review("{ siteDisaster: { rto: 30m } }", "{ secondSite: no, azure: yes }")))
                .isEqualTo(AZURE_SITE_RECOVERY);
    }

    /// `failover-clustering/topologies`: its nodes share what two clusters do not.
    @Test
    void aStretchedClusterMovesToItsOtherSiteAlive() {
        Advice advice = review(
                "{ plannedSiteMove: { rto: 0s } }",
                "{ hosts: 2, secondSite: yes, stretched: yes, copiedDisks: yes, processors: [{ maker: intel }] }");
        assertThat(first(advice)).isEqualTo(LIVE_MIGRATION);
        assertThat(texts(advice.option(LIVE_MIGRATION).lines().stream()))
                .noneMatch(text -> text.contains("sites share no storage"));
    }

    /// `virtualization/hyper-v/manage/processor-compatibility-mode-hyper-v`: older to newer works without the mode.
    @Test
    void newerHostsOfTheSameMakerAskForNoCompatibilityMode() {
        Advice advice = review(
                "{ plannedHostMaintenance: yes }",
                "{ hosts: 2, compatibilityMode: no, spareMemoryForOneHost: yes,"
                        + " processors: [{ maker: intel, generation: Haswell }],"
                        + " newHosts: { maker: intel, generation: Ice Lake } }");
        assertThat(advice.option(LIVE_MIGRATION).fit()).isEqualTo(Option.Fit.RECOMMENDED);
    }

    /// Whoever can lose a day, and may buy nothing, has an answer all the same.
    @Test
    void aBackupIsEnoughForWhoeverSaidSo() {
        String nowhere = "{ windows: 2022, hosts: 2, secondSite: no, azure: no, buy: nothing }";
        assertThat(suitable("{ siteDisaster: { rpo: 24h, rto: 48h } }", nowhere))
                .containsExactly(Technology.BACKUP);
        assertThat(suitable("{ siteDisaster: yes }", nowhere)).isEmpty();
        assertThat(suitable("{ siteDisaster: { rpo: 24h, rto: 48h } }", "{ secondSite: yes }"))
                .startsWith(Technology.HYPER_V_REPLICA);
    }

    private static List<Technology> suitable(String needs, String have) {
        return SharedAssessments.of(review(needs, have).scenario())
                .withoutPurchases()
                .advice()
                .suitable();
    }

    @Test
    void whatMayBeBoughtForAPoolIsStorageForTheClusterToo() {
        Advice advice = review(
                "{ unplannedHostFailure: { rpo: 0s }, noExternalSan: yes }",
                "{ windows: 2022, hosts: 2, localDrives: yes, datacenterEdition: no, buy: [datacenterEdition] }");
        assertThat(advice.design().unmet()).isEmpty();
    }

    private static Technology first(Advice advice) {
        return advice.recommended().getFirst().technology();
    }

    private static List<String> texts(Stream<? extends Sentence> said) {
        return said.map(Sentence::text).toList();
    }

    private static Advice review(String needs, String have) {
        String text = "format: faultline/scenario/1\nneeds: " + needs + "\nhave: " + have + "\n";
        return Advisor.shipped().review(Scenario.of("test.yaml", text));
    }

    private static Consumer<Cell> by(Technology technology) {
        return cell -> assertThat(cell.option().technology()).isEqualTo(technology);
    }
}
