package io.faultline.planning.search;

import static io.faultline.planning.search.Assessments.ASSESSOR;
import static io.faultline.planning.search.Assessments.assess;
import static io.faultline.planning.search.Assessments.changes;
import static io.faultline.planning.search.SoundScenario.HOST_FAILURE;
import static io.faultline.planning.search.SoundScenario.POOL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.planning.assessment.purchase.Purchases;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignAim;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class PurchaseRankingTest {

    private static final String ONE_HOST =
            "windows: 2022, datacenterEdition: no, hosts: 1, hostMemory: 64GB, vmMemory: 32GB, vmCount: 2, "
                    + "vmStorage: 1TB, sharedStorage: no, secondSite: no, backupInterval: 12h, restoreTime: 6h, restoreHosts: ";
    private static final String TWO_HOSTS =
            "windows: 2022, datacenterEdition: no, hosts: 2, hostMemory: 128GB, vmMemory: 80GB, vmCount: 6, "
                    + "vmStorage: 2TB, sharedStorage: no, secondSite: no, domain: yes, storageNetwork: 1GbE, writes: 2MB/s, processors: Ice Lake";

    private static DesignResult cheapest(String needs, String have, String... lines) {
        return Assessments.designFor(ASSESSOR.assess(SoundScenario.of(needs, have, lines)), DesignAim.LEAST_COST);
    }

    private static List<String> purchases(DesignResult design) {
        return Purchases.of(design.design(), design.changes()).stream()
                .map(line -> line.quantity() + " " + line.kind() + (line.disputed() ? " (disputed)" : ""))
                .toList();
    }

    @Test
    void aSmallShortageBuysMemory() {
        DesignResult design = cheapest(HOST_FAILURE, "hosts: 2, hostMemory: 64GB, vmMemory: 60GB, vmCount: 8");

        assertThat(changes(design)).containsExactly("Upgrade each host to 96 GB of memory");
        assertThat(purchases(design)).containsExactly("64 MEMORY");
        assertThat(design.cost().grade()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hosts: 2, hostMemory: 4TB, vmMemory: 4200GB | 1
            hosts: 12, vmCount: 350, vmMemory: 5600GB   | 2
            """)
    void aHostBeatsMemoryThatCannotBeOrderedOrIsNeededInBulk(String have, int hosts) {
        assertThat(purchases(cheapest(HOST_FAILURE, have)))
                .containsExactly(hosts + " HOST", 16 * hosts + " DATACENTER_LICENSE");
    }

    @Test
    void hostsAndMemoryAreCombined() {
        DesignResult design = cheapest(HOST_FAILURE, "hosts: 2, hostMemory: 128GB, vmMemory: 480GB, vcpus: 200");

        assertThat(purchases(design)).containsExactly("1 HOST", "512 MEMORY", "16 DATACENTER_LICENSE");
    }

    @Test
    void aHostThatALaterCheckAddsReplacesTheMemoryUpgrade() {
        DesignResult design = cheapest(
                HOST_FAILURE, POOL + ", hosts: 3, vmMemory: 600GB, buy: [hosts,memory]", "policy: { spareHosts: 2 }");

        assertThat(purchases(design)).containsExactly("1 HOST", "6 CAPACITY_DRIVE", "16 DATACENTER_LICENSE");
    }

    @Test
    void aSmallHostIsLicensedForSixteenCores() {
        DesignResult design = cheapest(HOST_FAILURE, "hosts: 1, hostCores: 6, vmCount: 4, datacenterEdition: no");

        assertThat(purchases(design)).containsExactly("1 HOST", "16 STANDARD_LICENSE"); // twice, for four VMs
    }

    @Test
    void aNewEditionAndNetworkAreBoughtForEveryOwnedHost() {
        DesignResult design =
                cheapest("noExternalSan: yes", POOL + ", hosts: 3, datacenterEdition: no, storageNetwork: 1GbE");

        assertThat(purchases(design)).containsExactly("6 NETWORK_ADAPTER", "48 DATACENTER_LICENSE");
    }

    @Test
    void aNewSiteIsSizedForItsVms() {
        DesignResult design = cheapest(
                "siteDisaster: { rpo: 1m, rto: 4h }",
                "vmCount: 1, vmMemory: 64GB, vmStorage: 1TB, writes: 15MB/s, secondSite: no, secondSiteHosts: unknown, "
                        + "secondSiteHostMemory: unknown, betweenSites: unknown");

        assertThat(changes(design)).contains("Provide 1 host of 96 GB and 32 cores at the second site");
        assertThat(purchases(design))
                .containsExactly(
                        "1 SECOND_SITE", "1 HOST", "2 STORAGE", "1 WAN_LINK", "16 DATACENTER_LICENSE (disputed)");
    }

    @Test
    void automaticRecoveryWinsOnlyIfItsEquipmentIsOwned() {
        String have = POOL + ", hosts: 2, resiliency: twoWayMirror, oneCluster: unknown, datacenterEdition: ";
        DesignResult owned = cheapest("unplannedHostFailure: yes", have + "yes");

        assertThat(owned.title()).isEqualTo("Failover Clustering on Storage Spaces Direct");
        assertThat(purchases(owned)).isEmpty();
        assertThat(owned.cost().grade()).isEqualTo(3);
        assertThat(cheapest("unplannedHostFailure: yes", have + "no").title())
                .isEqualTo("Hyper-V Replica between hosts");
    }

    @Test
    void backupCoversAHostFailureOnlyWithTimeAndHostsForTheRestore() {
        String needs = "siteDisaster: { rpo: 24h, rto: 72h }, unplannedHostFailure: { rpo: 24h, rto: ";
        DesignResult design = assess(needs + "48h }", ONE_HOST + "yes").recommended();

        assertThat(design.recommendation())
                .isEqualTo(
                        "Use off-site backup, which meets both requirements as long as the backup link has at least 1 Gbit/s.");
        assertThat(purchases(assess(needs + "4h }", ONE_HOST + "yes").recommended()))
                .contains("1 HOST");
        assertThat(purchases(assess(needs + "48h }", ONE_HOST + "no").recommended()))
                .contains("1 HOST");
    }

    @Test
    void twoHostsArePatchedWithAPlannedFailoverIfItsOutageIsAccepted() {
        String needs = "unplannedHostFailure: { rpo: 15m, rto: 1h }, plannedHostMaintenance: ";
        DesignResult open = Assessments.designFor(assess(needs + "yes", TWO_HOSTS), DesignAim.LEAST_COST);
        DesignResult accepted = assess(needs + "{ rto: 10m }", TWO_HOSTS).recommended();

        assertThat(purchases(open)).isEmpty();
        assertThat(open.questions()).extracting(Check::rule).containsExactly("DLM-006");
        assertThat(accepted.recommendation())
                .isEqualTo("Use Hyper-V Replica between hosts, which meets both requirements.");
        assertThat(Assessments.simulate(accepted).design().state()).isEqualTo(VerdictState.MET);
        assertThat(Assessments.simulate(open).design().state()).isEqualTo(VerdictState.UNKNOWN);
        assertThat(assess(needs + "{ rto: 0s }", TWO_HOSTS).recommended().technologies())
                .contains(Technology.LIVE_MIGRATION);
    }

    @Test
    void progressNeverGoesBackAndItsListenerCanCancel() {
        Scenario scenario = SoundScenario.of(HOST_FAILURE, "vmMemory: 4TB");
        List<Integer> steps = new ArrayList<>();
        ASSESSOR.assess(scenario, (done, _) -> steps.add(done));
        assertThat(steps).isSorted().hasSizeBetween(10, 200);

        steps.clear();
        assertThatThrownBy(() -> ASSESSOR.assess(scenario, (done, _) -> {
                    steps.add(done);
                    if (steps.size() == 5) {
                        throw new CancellationException();
                    }
                }))
                .isInstanceOf(CancellationException.class);
        assertThat(steps).hasSize(5);
    }

    @Test
    void aFasterLinkForTheRpoMakesSeedingUnnecessary() {
        String seeding = "Seed the initial replication from external media";

        assertThat(changes(cheapest(
                        "siteDisaster: { rpo: 15m }", "betweenSites: 140Mbit/s, initialReplicationWindow: 7d")))
                .containsExactly(seeding);
        assertThat(changes(cheapest(
                        "siteDisaster: { rpo: 35s }", "betweenSites: 140Mbit/s, initialReplicationWindow: 7d")))
                .contains("Set the replication frequency to 30 s")
                .doesNotContain(seeding);
    }

    @Test
    void theSearchForAnOvercommittedInventoryIsBounded() {
        var inventory = TestInventories.of(
                IntStream.range(0, 12)
                        .mapToObj(i -> TestInventories.host("HV" + i, "Prod", 256 << (i % 2)))
                        .toList(),
                IntStream.range(0, 700)
                        .mapToObj(i -> TestInventories.vm("VM" + i, "HV" + (i % 12), 4 << (i % 4)))
                        .toList());
        Scenario scenario = TestInventories.environment(inventory, """
                needs: { plannedHostMaintenance: yes, unplannedHostFailure: yes, siteDisaster: { rpo: 15m, rto: 4h } }
                have: { windows: 2022, sharedStorage: yes, secondSite: no, azure: no, writes: 50MB/s }
                """).scenario();
        List<Integer> trials = new ArrayList<>();

        Assessment assessment = ASSESSOR.assess(scenario, (done, _) -> trials.add(done));

        assertThat(assessment.recommended().count(VerdictState.NOT_MET)).isZero();
        assertThat(trials.size()).isLessThan(1_500);
    }
}
