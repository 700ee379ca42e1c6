package io.faultline.planning.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Workload;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.RecoveryEstimator;
import io.faultline.planning.assessment.purchase.PurchaseList;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.verdict.Check;
import io.faultline.testing.SharedAssessments;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("long")
class SecondSiteAdviceTest {
    private static final String SITE = """
            needs: {unplannedHostFailure: {rto: 10m}, siteDisaster: {rpo: 15m, rto: 4h}}
            have: {windows: 2022, datacenterEdition: yes, domain: yes, sharedStorage: yes, azure: no, growthPercent: 20,
              secondSite: yes, secondSiteHosts: 2, secondSiteHostMemory: 192GB, secondSiteHostCores: 16,
              secondSiteStorage: 10TB, betweenSites: 100Mbit/s, roundTrip: 14ms, writes: 17.2MB/s, witness: no}
            """;
    private static final String MAIL = SITE + "workloads: [{name: Mail, kind: exchange, match: [VM5]}]";

    @Test
    void eachHostGetsTheStorageThatItLacks() {
        assertThat(bill(SITE))
                .filteredOn(line -> line.contains("RAID"))
                .containsExactly("6 TB more usable, local RAID, in DR02");
        assertThat(bill(MAIL))
                .filteredOn(line -> line.contains("RAID"))
                .containsExactly("5 TB more usable, local RAID, in DR02", "3 TB usable, local RAID, in DR03 (new)");
        assertThat(conditions(MAIL)).contains("assume that each existing host has 5 TiB today");
    }

    @Test
    void aSufficientTotalIsSharedByTheOwnedHostsAndEquipsNoNewOne() {
        String enough = MAIL.replace("10TB", "12TB");
        assertThat(bill(enough))
                .filteredOn(line -> line.contains("RAID"))
                .containsExactly("3 TB usable, local RAID, in DR03 (new)");
        assertThat(conditions(enough)).doesNotContain("local storage", "lacks");
        assertThat(conditions(MAIL)).contains("divided among its hosts", "on DR01");
    }

    @Test
    void exchangeFailsOverAutomaticallyOnlyWithAThirdLocation() {
        String apart = MAIL.replace("witness: no", "witness: yes, witnessApart: yes");
        assertThat(mailRto(MAIL)).hasSeconds(940);
        assertThat(conditions(MAIL)).doesNotContain("third location");
        assertThat(mailRto(apart)).hasSeconds(40);
        assertThat(conditions(apart)).contains("its own witness in a third location");
    }

    @Test
    void aProcessorModelIsOrderedOnlyWithItsOwnCoreCount() {
        assertThat(bill(MAIL)).anyMatch(line -> line.contains("× 8 cores, Intel Ice Lake,"));
        assertThat(bill(SITE.replace("Cores: 16", "Cores: 64")
                        .replace(
                                "secondSite: yes, secondSiteHosts: 2, secondSiteHostMemory: 192GB",
                                "secondSite: yes, secondSiteCapacity: no")))
                .anyMatch(line -> line.contains("× 32 cores, Intel(R) Xeon(R) Gold 6338"));
    }

    @Test
    void theStorageChainExplainsAnOrderAboveTheMinimumAndNamesTheFullestHost() {
        DesignResult design = assess(SITE).getFirst();

        assertThat(design.changes()).anyMatch(change -> change.text().startsWith("Provide at least 14 TiB"));
        assertThat(design.figures().storage().getLast().note())
                .contains("the site gets 15.5 TiB, more than the minimum of 14 TiB")
                .doesNotContain("which leaves");
    }

    @Test
    void headroomAndBandwidthAreExplained() {
        DesignResult design = assess(MAIL).getFirst();
        assertThat(design.checks(CheckOutcome.WARNING))
                .extracting(Check::text)
                .anyMatch(text -> text.contains(" 13% of the memory"))
                .anyMatch(text -> text.contains("3.2%") && text.contains("usual headroom"));
        assertThat(PurchaseList.of(design.design(), design.changes()))
                .anyMatch(line -> line.note().contains("188 Mbit/s today and 226 Mbit/s after growth"));
    }

    @Test
    void aStretchClusterDoesNotAskForImportedMemory() {
        assertThat(assess("needs: {unplannedHostFailure: yes, siteDisaster: yes}\nhave: {sharedStorage: yes}"))
                .flatExtracting(DesignResult::questions)
                .extracting(Check::text)
                .anyMatch(text -> text.startsWith("How many nodes of the stretch cluster"))
                .noneMatch(text -> text.startsWith("How much memory does each host have?"));
    }

    private static Duration mailRto(String yaml) {
        var context = new CheckContext(assess(yaml).getFirst().design(), ProductLimits.shipped());
        return context.requirements.stream()
                .filter(one -> one.need() == Need.SITE_DISASTER && one.group().kind() == Workload.Kind.EXCHANGE)
                .map(one -> new RecoveryEstimator(context).estimate(one).rto())
                .findFirst()
                .orElseThrow();
    }

    private static List<String> bill(String yaml) {
        DesignResult design = assess(yaml).getFirst();
        return PurchaseList.of(design.design(), design.changes()).stream()
                .map(BillLine::specification)
                .toList();
    }

    private static String conditions(String yaml) {
        return assess(yaml).getFirst().conditions().stream()
                .map(condition -> condition.text() + " " + condition.detail())
                .collect(Collectors.joining(" "));
    }

    private static List<DesignResult> assess(String yaml) {
        long[] memory = {96, 64, 48, 48, 48, 64, 16, 8, 8};
        long[] disks = {2000, 1000, 300, 200, 200, 1500, 4000, 80, 80};
        int[] vcpus = {12, 8, 8, 8, 8, 8, 4, 2, 2};
        var inventory = TestInventories.of(
                IntStream.range(0, 3)
                        .mapToObj(host -> TestInventories.host("H" + host, "Prod", 256))
                        .toList(),
                IntStream.range(0, 9)
                        .mapToObj(vm -> new InventoryVm(
                                "VM" + vm,
                                "H" + vm % 3,
                                "",
                                InventoryVm.Status.RUNNING,
                                memory[vm] << 30,
                                vcpus[vm],
                                new InventoryVm.Disks(disks[vm] << 30, null, null, ""),
                                null,
                                "",
                                InventoryVm.Settings.UNKNOWN))
                        .toList());
        return SharedAssessments.of(TestInventories.environment(inventory, yaml).scenario())
                .allDesigns();
    }
}
