package io.faultline.planning.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.ReplicationLink;
import io.faultline.planning.assessment.purchase.PurchaseList;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.DesignAssumptions;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.WeakPoints;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.hardware.CapacitySum;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.workshop.analysis.DesignKey;
import io.faultline.planning.workshop.edit.ScenarioProperty;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
@Tag("long")
class GrowthStatementsTest {
    private static final String SITE = """
            needs: {unplannedHostFailure: {rto: 5m}, siteDisaster: {rpo: 15m, rto: 1h}}
            have: {sharedStorage: yes, azure: no, growthPercent: 25, secondSite: yes, betweenSites: 40Mbit/s,
              roundTrip: 12ms, averageWrites: 150GB/day, writes: 8MB/s, peakDuration: 20m}
            """;

    private final Assessor assessor = new Assessor(Advisor.shipped());

    @Test
    void bandwidthTodayAndAfterGrowthUseTheSameFrequency() {
        assertThat(notes(SITE)).anyMatch(note -> note.endsWith("59 Mbit/s today and 73 Mbit/s after growth."));
        assertThat(notes(SITE.replace("azure: no", "azure: no, replicationFrequency: 5m")))
                .anyMatch(note -> note.endsWith("59 Mbit/s today and 73 Mbit/s after growth."));
    }

    @Test
    void anOwnedLinkIsJudgedAtTheFrequencyOfTheDesign() {
        assertThat(growthLimits(SITE.replace("40Mbit/s", "72Mbit/s")))
                .singleElement()
                .asString()
                .contains("it has 72 Mbit/s and will need 73 Mbit/s");
        assertThat(growthLimits(SITE.replace("40Mbit/s", "73Mbit/s"))).isEmpty();
        assertThat(growthLimits(SITE.replace("40Mbit/s", "72Mbit/s, replicationFrequency: 30s")))
                .isEmpty();
    }

    @Test
    void aGroupKeepsTheLongerFrequencyOnlyIfTheOrderedLinkCarriesItAfterGrowth() {
        Set<Boolean> kept = new HashSet<>();
        for (int peak = 10; peak <= 40; peak += 3) {
            var design = assessor.assess(Scenario.of(
                            "test.yaml",
                            "format: faultline/scenario/1\n"
                                    + SITE.replace("8MB/s", peak + "MB/s, vmCount: 20, vmStorage: 8TB")
                                    + "workloads: [{name: Orders, vms: 8, writes: " + peak * 2 / 3
                                    + "MB/s, needs: {siteDisaster: {rpo: 5m, rto: 1h}}}]"))
                    .recommended()
                    .design();
            ReplicationLink link = ReplicationLink.to(ReplicaTarget.SECONDARY_SITE, design, design.limits())
                    .orElseThrow();

            assertThat(link.requiredAfterGrowthAsConfigured(new CheckContext(design, design.limits())))
                    .as("a peak of %s MB/s", peak)
                    .isLessThanOrEqualTo(link.bitsPerSecond());
            kept.add(!design.groupsWithLongerFrequency().isEmpty());
        }
        assertThat(kept).containsExactlyInAnyOrder(true, false);
    }

    /// At 12 MB/s, 100 Mbit/s suffices today, but after growth only every 30 s, which 2012 does not offer.
    @ParameterizedTest
    @CsvSource({
        "8, growthPercent: 25, 100, 300",
        "12, growthPercent: 0, 100, 300",
        "12, growthPercent: 25, 100, 30",
        "12, 'growthPercent: 25, replicationFrequency: 5m', 200, 300",
        "12, 'growthPercent: 25, windows: 2012', 200, 300"
    })
    void anOrderedLinkSufficesAfterGrowthAtTheFrequencyOfTheDesign(int peak, String keys, long megabits, long seconds) {
        String yaml = SITE.replace("8MB/s", peak + "MB/s").replace("growthPercent: 25", keys);
        var design = recommend(yaml).design();

        assertThat(design.get(ScenarioField.BETWEEN_SITES)).isEqualTo(megabits * 1_000_000);
        assertThat(design.get(ScenarioField.REPLICATION_FREQUENCY)).hasSeconds(seconds);
        assertThat(assessor.assess(design.scenario()).recommended().limits())
                .noneMatch(check -> check.rule().equals("DRP-020"));
    }

    @Test
    void theFrequencyForAnOrderedLinkIsNoPartOfAStoredDesignKey() {
        String yaml = SITE.replace("8MB/s", "12MB/s");

        assertThat(DesignKey.of(recommend(yaml)).variant())
                .isEqualTo(DesignKey.of(recommend(
                                yaml.replace("growthPercent: 25", "growthPercent: 25, replicationFrequency: 30s")))
                        .variant());
    }

    @Test
    void zeroHostsAtTheSecondSitePutsHostsOnTheBill() {
        assertThat(recommend(SITE).bill().lines())
                .anyMatch(line -> !line.primarySite() && line.kind() == PurchaseKind.HOST && line.quantity() > 0);
    }

    @Test
    void eachLimitSaysHowTheVmsGrow() {
        DesignResult design = recommend(SITE);
        var points = new WeakPoints(design, assessor.thresholds(design).finish());

        assertThat(points.inputs().map(limit -> limit.limit() + ". " + points.cause(limit)))
                .anySatisfy(text -> assertThat(text).contains("355 GB", "445 GB of VMs with growth as new VMs"))
                .anySatisfy(text -> assertThat(text).contains("46%", "counts as new VMs"));
        assertThat(new DesignAssumptions(design).growthSentence()).isEqualTo("Sizes include 25% growth.");
    }

    @Test
    void growthInASumMatchesItsPercentage() {
        assertThat(storageSum(5200)).isEqualTo("5.1 TiB + 1.3 TiB growth (25%) = about 6.3 TiB");
        assertThat(storageSum(5220)).isEqualTo("5.1 TiB + 1.3 TiB growth (25%) = 6.4 TiB");
    }

    private static String storageSum(long gibibytes) {
        long bytes = gibibytes << 30;
        return new CapacitySum(CapacitySum.Resource.STORAGE, bytes, 0, bytes / 4, "25%", 0, 0, 0).text();
    }

    private List<String> growthLimits(String yaml) {
        return recommend(yaml).limits().stream()
                .filter(check -> check.rule().equals("DRP-020"))
                .map(Check::text)
                .toList();
    }

    private List<String> notes(String yaml) {
        DesignResult design = recommend(yaml);
        return PurchaseList.of(design.design(), design.changes()).stream()
                .map(BillLine::note)
                .toList();
    }

    private DesignResult recommend(String yaml) {
        int[] hosts = {0, 1, 0, 1, 2, 2, 1, 2, 0, 2};
        long[] memory = {8, 8, 96, 48, 32, 16, 40, 40, 8, 8};
        var inventory = TestInventories.of(
                IntStream.range(0, 3)
                        .mapToObj(host -> TestInventories.host("H" + host, "Prod", 192))
                        .toList(),
                IntStream.range(0, hosts.length)
                        .mapToObj(vm -> new InventoryVm(
                                "VM" + vm,
                                "H" + hosts[vm],
                                "",
                                InventoryVm.Status.RUNNING,
                                memory[vm] << 30,
                                4,
                                new InventoryVm.Disks(500L << 30, null, null, ""),
                                null,
                                "",
                                InventoryVm.Settings.UNKNOWN))
                        .toList());
        Scenario imported = TestInventories.environment(inventory, yaml).scenario();
        return assessor.assess(ScenarioProperty.secondSiteHosts().write(imported, Optional.of(0)))
                .recommended();
    }
}
