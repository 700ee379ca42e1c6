package io.faultline.planning.search;

import static io.faultline.planning.environment.TestInventories.GB;
import static io.faultline.planning.environment.TestInventories.host;
import static io.faultline.planning.environment.TestInventories.vm;
import static io.faultline.planning.search.Assessments.ASSESSOR;
import static io.faultline.planning.search.Assessments.changes;
import static io.faultline.planning.search.Assessments.questions;
import static io.faultline.planning.search.Assessments.reasons;
import static io.faultline.planning.search.Assessments.simulate;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.advisor.Scenario;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.WeakPoints;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.simulation.DesignValueRow;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class InventoryDesignTest {
    private static final String HOST_FAILURE = "unplannedHostFailure: yes";
    private static final String CLUSTER = "windows: 2022, sharedStorage: yes, witness: yes, witnessApart: yes";

    /// The mean of 384 GB would leave enough after a failure; the two small hosts do not.
    private static final Inventory UNEQUAL = TestInventories.of(
            List.of(host("big", "Prod", 768), host("HV04", "Prod", 256), host("small", "Prod", 128)),
            List.of(vm("SQL #1", "big", 200), vm("O'Brien", "big", 200), vm("web", "small", 16)));

    private static DesignResult recommend(Inventory inventory, String needs, String have, String... workloads) {
        return ASSESSOR.assess(scenario(inventory, needs, have, workloads)).recommended();
    }

    private static Scenario scenario(Inventory inventory, String needs, String have, String... workloads) {
        String text = "needs: { " + needs + " }\nhave: { " + have + " }\nworkloads: [" + String.join(",", workloads);
        return TestInventories.environment(inventory, text + "]\n").scenario();
    }

    private static InventoryHost withProcessor(String name, String processor) {
        return new InventoryHost(name, "Prod", "", 256 * GB, processor, 2, 32, 64, true);
    }

    @Test
    void anAddedHostIsLikeTheLargestAndVmsStayWhereTheyAre() {
        DesignResult assessed = recommend(UNEQUAL, HOST_FAILURE, CLUSTER + ", buy: [hosts]");
        InfrastructureDesign design = assessed.design();

        assertThat(changes(assessed)).containsExactly("Add 1 host of 768 GB (4 in total)");
        assertThat(design.hosts()).extracting(DesignHost::name).containsExactly("big", "HV04", "small", "HV05");
        assertThat(design.vms())
                .extracting(DesignVm::name, DesignVm::host, DesignVm::memoryBytes, DesignVm::diskBytes)
                .containsExactly(
                        tuple("SQL #1", 0, 200 * GB, 100 * GB),
                        tuple("O'Brien", 0, 200 * GB, 100 * GB),
                        tuple("web", 2, 16 * GB, 100 * GB));
        assertThat(simulate(assessed).design().requirements())
                .allMatch(verdict -> verdict.isSimulated() && verdict.state() == VerdictState.MET_IF);
    }

    @Test
    void aMemoryUpgradeRaisesOnlySmallerHosts() {
        DesignResult assessed = recommend(UNEQUAL, HOST_FAILURE, CLUSTER + ", buy: [memory]");

        assertThat(changes(assessed)).containsExactly("Upgrade the 2 hosts with less than 384 GB to 384 GB of memory");
        assertThat(assessed.design().hosts())
                .extracting(host -> host.memoryBytes() / GB)
                .containsExactly(768L, 384L, 384L);
    }

    @Test
    void scatteredFreeMemoryIsGatheredBeforeAnythingIsBought() {
        Inventory scattered = TestInventories.of(
                List.of(host("a", "Prod", 256), host("b", "Prod", 256), host("c", "Prod", 256)),
                List.of(vm("SQL", "a", 200), vm("web", "b", 100), vm("files", "c", 100)));
        DesignResult assessed = recommend(scattered, HOST_FAILURE, CLUSTER);

        assertThat(changes(assessed))
                .singleElement()
                .asString()
                .startsWith("Keep one of the largest hosts free for failover");
        assertThat(assessed.design().vms()).extracting(DesignVm::host).containsExactly(0, 1, 1);
        assertThat(simulate(assessed).design().state()).isEqualTo(VerdictState.MET_IF);
    }

    @Test
    void aPlannedSiteMoveNamesTheStretchCluster() {
        String sites = ", secondSite: yes, stretched: yes, secondSiteHosts: 3, betweenSites: 10GbE, roundTrip: 2ms";

        assertThat(recommend(TestInventories.cluster(3, 9), HOST_FAILURE + ", plannedSiteMove: yes", CLUSTER + sites)
                        .title())
                .isEqualTo("Failover Clustering (stretch cluster) and Live Migration");
    }

    @Test
    void theHostsOfTheRarerVendorAreReplaced() {
        Inventory mixed = TestInventories.of(
                List.of(withProcessor("a", "Milan"), withProcessor("b", "Ice Lake"), withProcessor("c", "Ice Lake")),
                List.of(vm("web", "a", 8)));

        assertThat(changes(recommend(mixed, "plannedHostMaintenance: yes", CLUSTER)))
                .containsExactly("Replace the 1 host of the other processor vendor with Intel Ice Lake hosts");
    }

    @Test
    void knownProcessorsCanBeIncompatibleButNeverCompatibleBesideAnUnknownOne() {
        for (String second : List.of("Milan", "Ice Lake")) {
            Inventory inventory = TestInventories.of(
                    List.of(withProcessor("a", "Ice Lake"), withProcessor("b", second), withProcessor("c", "")),
                    List.of(vm("web", "a", 8)));

            assertThat(recommend(inventory, HOST_FAILURE, CLUSTER)
                            .cpuCompatibility()
                            .state())
                    .contains(second.equals("Milan") ? VerdictState.NOT_MET : VerdictState.UNKNOWN);
        }
    }

    @Test
    void missingMemorySizesLeaveTheVerdictUnknown() {
        InventoryVm unsized = vm("new", "big", null, InventoryVm.Status.RUNNING, InventoryVm.Settings.UNKNOWN);
        InventoryVm off = vm("old", "big", GB, InventoryVm.Status.POWERED_OFF, InventoryVm.Settings.UNKNOWN);
        for (Inventory inventory : List.of(
                TestInventories.of(UNEQUAL.hosts(), List.of(off)),
                TestInventories.of(UNEQUAL.hosts(), List.of(vm("SQL", "big", 240), unsized)),
                TestInventories.of(
                        List.of(host("big", "Prod", 768), InventoryHost.named("small", "Prod")), UNEQUAL.vms()))) {
            DesignResult design =
                    simulate(recommend(inventory, HOST_FAILURE, CLUSTER)).design();

            assertThat(design.state()).isEqualTo(VerdictState.UNKNOWN);
            assertThat(questions(design)).anyMatch(question -> question.startsWith("How much memory"));
        }
    }

    @Test
    void anAssumedWriteRateDoesNotOverloadTheLink() {
        DesignResult design = recommend(
                TestInventories.cluster(3, 30),
                "siteDisaster: { rpo: 15m }",
                CLUSTER + ", secondSite: yes, secondSiteCapacity: yes, azure: no, betweenSites: 2Mbit/s");

        assertThat(simulate(design).design().requirements())
                .allMatch(verdict -> verdict.isSimulated() && verdict.state() == VerdictState.UNKNOWN);
    }

    @Test
    void aTierIsReplicatedAtItsOwnWriteRateAndNotAtAShareOfTheTotal() {
        String have = CLUSTER + ", secondSite: yes, secondSiteCapacity: yes, azure: no, buy: nothing, "
                + "betweenSites: 100Mbit/s, writes: 30MB/s";
        String tier = "{ name: SQL, match: 'SQL*', needs: { siteDisaster: { rpo: 15m } }";
        Inventory inventory = TestInventories.cluster(3, 30);

        assertThat(List.of(" }", ", writes: 5MB/s }", ", writes: 20MB/s }"))
                .extracting(rest -> recommend(inventory, "", have, tier + rest).state())
                .containsExactly(VerdictState.MET_IF, VerdictState.MET, VerdictState.NOT_MET);
    }

    @Test
    void aNewSecondSiteIsSizedForTheProtectedTier() {
        DesignResult design = recommend(
                TestInventories.cluster(8, 100),
                HOST_FAILURE,
                CLUSTER + ", secondSite: no, buy: [secondSite], azure: no, writes: 10MB/s",
                "{ name: SQL, match: 'SQL*', needs: { siteDisaster: { rpo: 15m, rto: 1h } } }");

        assertThat(changes(design)).contains("Provide 1 host of 128 GB and 16 cores at the second site");
    }

    @Test
    void standaloneHostsMustFirstBecomeACluster() {
        Inventory standalone =
                TestInventories.of(List.of(host("a", "", 256), host("b", "", 256)), List.of(vm("web", "a", 8)));

        assertThat(changes(recommend(standalone, "unplannedHostFailure: { rpo: 0s }", CLUSTER)))
                .containsExactly("Create a failover cluster from the hosts");
    }

    @Test
    void thresholdsScaleTheVmsAndRemoveTheLargestHosts() {
        List<Threshold> thresholds = ASSESSOR.thresholds(
                        recommend(TestInventories.cluster(4, 40), HOST_FAILURE, CLUSTER, "{ name: S, match: 'SQL*' }"))
                .finish();

        assertThat(thresholds).extracting(Threshold::key).doesNotContain("hostMemory", "largestVm");
        // Three hosts offer 744 GB, and the added memory is placed as further VMs.
        assertThat(thresholds)
                .extracting(Threshold::key, Threshold::limit)
                .contains(tuple("vmMemory", "at most 737 GB"), tuple("hosts", "at least 3"));
    }

    @Test
    void theCpuLimitsCountTheSecondSiteOfPartlyProtectedVms() {
        DesignResult design = recommend(
                TestInventories.cluster(4, 40),
                HOST_FAILURE,
                CLUSTER + ", secondSite: yes, secondSiteHosts: 1, secondSiteHostCores: 8, secondSiteHostMemory: 256GB,"
                        + " betweenSites: 1Gbit/s, azure: no, writes: 10MB/s, peakCpuCores: 20",
                "{ name: SQL, match: 'SQL*', needs: { siteDisaster: { rpo: 15m, rto: 1h } } }");

        // A tenth of the VMs is protected by 8 cores, which take 32 vCPUs or a load of 7.2 cores.
        assertThat(ASSESSOR.thresholds(design).finish())
                .extracting(Threshold::key, Threshold::limit)
                .contains(tuple("vcpus", "at most 320"), tuple("peakCpuCores", "at most 72"));
    }

    @Test
    void anUpgradeOfUnequalHostsNamesTheirPresentMemoryAsAnAverage() {
        assertThat(DesignValueRow.of(recommend(UNEQUAL, HOST_FAILURE, CLUSTER + ", buy: [memory]")))
                .extracting(DesignValueRow::value)
                .anyMatch(value -> value.endsWith("(given: 384 GB on average)"));
    }

    @Test
    void everyValueWithTheSmallestMarginIsARisk() {
        DesignResult design = recommend(
                TestInventories.cluster(4, 40),
                "unplannedHostFailure: { rto: 5m }",
                CLUSTER + ", guestBoot: 40s, peakCpuCores: 172");

        assertThat(new WeakPoints(design, ASSESSOR.thresholds(design).finish())
                        .inputs()
                        .limit(2))
                .satisfiesExactly(
                        limit -> assertThat(limit.limit()).contains("at most 172"),
                        limit -> assertThat(limit.label()).contains("boot time"));
    }

    @Test
    void moreVmsThanOneClusterSupportsGiveAClearReason() {
        DesignResult design = recommend(TestInventories.cluster(64, 8_001), HOST_FAILURE, CLUSTER);

        assertThat(reasons(design)).anyMatch(reason -> reason.contains("8001 VMs. Divide them"));
    }
}
