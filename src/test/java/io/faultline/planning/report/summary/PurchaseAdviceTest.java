package io.faultline.planning.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.planning.assessment.purchase.PurchaseList;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVolume;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.hardware.StorageChain;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.search.sizing.StorageChainBuilder;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
@Tag("long")
class PurchaseAdviceTest {
    private static final String OLD = "Intel(R) Xeon(R) CPU E5-2680 0 @ 2.70GHz";
    private static final String HOST = "needs: {unplannedHostFailure: {rto: 15m}}\n";
    private static final String SAN = "have: {sharedStorage: yes, witness: no}\n";
    private static final String SITES = """
            needs: {unplannedHostFailure: yes, siteDisaster: {rpo: 15m, rto: 4h}}
            have: {sharedStorage: yes, secondSite: yes, secondSiteHosts: 10}
            """;

    private static final String OWNED_SECOND_SITE =
            ", secondSiteHosts: 3, secondSiteHostMemory: 512GB, secondSiteHostCores: 48, secondSiteStorage: 70TB";
    private static final String COMPARED = """
            needs: {unplannedHostFailure: {rto: 10m}, siteDisaster: {rpo: 15m, rto: 4h}}
            have: {sharedStorage: yes, secondSite: yes, betweenSites: 1Gbit/s, roundTrip: 3ms, writes: 40MB/s%s}
            target: {compare: [stretchCluster, storageReplica]}
            """;

    @Test
    void oldHostsAndThePlanningRatioComeFirst() {
        DesignResult design = imported(OLD, 4, 20, 1, HOST + SAN).designs().getFirst();

        assertThat(design.conditions())
                .extracting(DesignCondition::text)
                .startsWith(
                        "Sandy Bridge is no longer sold: consider Hardware > Replace.",
                        "Hosts sized at 4 vCPUs per core; measured load is 40%.")
                .contains(
                        "Configure a cloud witness, so that a tie cannot stop the cluster.",
                        "Enable processor compatibility mode.")
                .doesNotContain("Add a quorum witness.")
                .anyMatch(text -> text.endsWith("TiB of shared storage at the primary site."));
        BillLine host = PurchaseList.of(design.design(), design.changes()).getFirst();
        assertThat(host.specification()).startsWith("2 sockets × 8 cores").doesNotContain("E5-2680", "Sandy");
        assertThat(host.pricedAs())
                .startsWith("Host: 2 sockets (assumed) × 8 cores")
                .containsAnyOf("E5-2680", "Sandy");
    }

    @Test
    void whatIsSettledIsNoCondition() {
        String settled = HOST + "have: {sharedStorage: yes, witness: yes}\n";

        assertThat(List.of(
                        imported(OLD, 4, 8, 12, settled),
                        imported("Intel Xeon Gold 6434", 4, 20, 12, settled + "policy: {vcpusPerCore: 4}")))
                .allSatisfy(summary -> assertThat(summary.designs().getFirst().conditions())
                        .extracting(DesignCondition::text)
                        .containsExactly(
                                "Convert the VMs from VMware.",
                                "Convert a few hosts at a time.",
                                "Confirm that the existing storage offers iSCSI, Fibre Channel or SMB 3."));
    }

    @Test
    void aSecondSiteGetsItsFiguresAndAStretchClusterItsRealObstacle() {
        List<DesignResult> designs = imported(OLD, 22, 135, 100, SITES).designs();

        assertThat(designs.getFirst().conditions())
                .extracting(DesignCondition::text)
                .contains(
                        "Licenses for 10 secondary hosts are not included.",
                        "Confirm 16.9 TiB of second-site storage for the running VMs.");
        assertThat(designs.getFirst().choice().orElseThrow().others())
                .anyMatch(other -> other.reason().text().contains("68 nodes in all, and one cluster supports 64"));
        Advice advice = designs.getFirst().advice();
        assertThat(Stream.concat(advice.options().stream(), advice.further().stream())
                        .flatMap(option -> option.blockedBy().stream())
                        .map(line -> line.text()))
                .anyMatch(text -> text.contains("68 nodes in all"))
                .noneMatch(text -> text.contains("cores remain"));
    }

    @Test
    void aRejectedArchitectureSaysSoOnItsCard() {
        assertThat(typed(
                                "needs: {plannedHostMaintenance: yes, unplannedHostFailure: {rto: 10m}}\nhave: {hosts: 2, vmCount: 12, sharedStorage: no}")
                        .designs())
                .extracting(DesignResult::drawback)
                .startsWith("Each host restart needs a storage resync.", "Not recommended. Host failure loses data.");
    }

    @Test
    void theProcessorOfNewHostsIsOnTheBillWithItsCoresAsAMinimum() {
        DesignResult design = imported(OLD, 4, 20, 1, HOST + SAN).designs().getFirst();
        BillLine host = PurchaseList.of(design.design(), design.changes()).getFirst();
        assertThat(host.specification()).startsWith("2 sockets × 8 cores or more, Intel Granite Rapids");
        assertThat(host.pricedAs()).doesNotContain("or more");
        assertThat(design.bill().lines())
                .anyMatch(line -> line.kind().isLicense() && line.note().contains("This is a minimum"));
        assertThat(design.conditions()).noneMatch(condition -> condition.text().startsWith("Order the new hosts"));
        assertThat(design.bill().lines()).noneMatch(line -> line.note().contains("datacenterEdition"));

        DesignResult current =
                imported("Intel Xeon Gold 6434", 4, 20, 1, HOST + SAN).designs().getFirst();
        assertThat(current.bill().lines())
                .noneMatch(line -> line.specification().contains("or more"));
    }

    @Test
    void onlyHostsThatAreNotRebuiltAreAskedForTheirVersion() {
        String sites = """
                needs: {unplannedHostFailure: yes, siteDisaster: {rpo: 0s, rto: 4h}}
                have: {sharedStorage: yes, secondSite: yes, roundTrip: 2ms, domain: yes%s}
                """;
        assertThat(questions(imported(OLD, 3, 6, 10, sites.formatted(""))))
                .doesNotContain("Windows Server version", "Datacenter");
        assertThat(questions(typed(sites.formatted(", hosts: 3")))).contains("Which Windows Server version");
    }

    @Test
    void theFiguresOfOneDesignAgree() {
        DesignResult design = imported(OLD, 3, 12, 10, """
                needs: {unplannedHostFailure: yes, siteDisaster: {rpo: 15m, rto: 4h}}
                have: {sharedStorage: yes, secondSite: yes, secondSiteCapacity: no, betweenSites: 1Gbit/s, writes: 5MB/s}
                workloads: [{name: Directory, kind: domainController, match: [App0, App1]}]
                """).designs().getFirst();
        assertThat(PurchaseSummary.of(design, true)).contains("512 GB").doesNotContain("511");
        assertThat(StorageChainBuilder.of(design.design(), design.bill())
                        .getLast()
                        .steps())
                .extracting(StorageChain.Step::label, StorageChain.Step::bytes)
                .startsWith(
                        tuple("Replicated VM disks today", 10 * (128L << 30)),
                        tuple("+ Second application instances (not replicated)", 12 * (128L << 30)));
    }

    @Test
    void noDesignAsksForTheEditionThatItsBillBuys() {
        for (String second : List.of("", OWNED_SECOND_SITE, OWNED_SECOND_SITE + ", windows: 2025")) {
            assertThat(imported(OLD, 5, 12, 10, COMPARED.formatted(second)).designs())
                    .filteredOn(design -> design.bill().lines().stream()
                            .anyMatch(line -> line.kind() == PurchaseKind.DATACENTER_LICENSE))
                    .hasSizeGreaterThan(2)
                    .allSatisfy(design ->
                            assertThat(design.questions()).noneMatch(check -> check.piece() == Piece.DATACENTER));
        }
        assertThat(questions(typed(COMPARED.formatted(OWNED_SECOND_SITE + ", hosts: 3"))))
                .contains("existing hosts run Datacenter");
        assertThat(typed(COMPARED.replace("secondSite: yes", "secondSite: no")
                                .replace("target: {", "target: {strategy: replace, ")
                                .formatted(", vmCount: 4, vmMemory: 48GB, vmStorage: 1TB"))
                        .designs())
                .filteredOn(design -> design.design().hosts().stream().allMatch(DesignHost::isNew))
                .isNotEmpty()
                .allSatisfy(
                        design -> assertThat(design.questions()).noneMatch(check -> check.piece() == Piece.DATACENTER));
    }

    @Test
    void whatIsAssumedOfUnlistedHostsIsACondition() {
        List<DesignResult> designs =
                imported(OLD, 5, 6, 10, COMPARED.formatted(OWNED_SECOND_SITE)).designs();
        DesignResult stretch = designs.stream()
                .filter(design -> design.design().topology().stretched())
                .findFirst()
                .orElseThrow();
        String processors = "Confirm that both sites have the same processors.";
        assertThat(stretch.cpuSummary().text()).isEqualTo("Second site's CPUs assumed to match");
        assertThat(stretch.conditions())
                .extracting(DesignCondition::text)
                .contains(processors, "Datacenter licenses for 3 secondary hosts are not included.");
        assertThat(designs.getFirst().conditions())
                .extracting(DesignCondition::text)
                .contains("Licenses for 3 secondary hosts are not included.")
                .doesNotContain(processors);
    }

    /// A reader who enters the printed ratio in the policy must get the same hosts.
    @ParameterizedTest
    @ValueSource(ints = {260, 354, 500, 700})
    void thePrintedRatioIsTheOneForWhichTheHostsAreSized(int vcpus) {
        String scenario =
                HOST + "have: {vmCount: 70, vcpus: " + vcpus + ", vmMemory: 600GB, vmStorage: 9TB}\ntarget: replace\n";
        DesignResult design = typed(scenario).designs().getFirst();
        String ratio = design.conditions().stream()
                .map(condition -> Pattern.compile("sized at ([\\d.]+) vCPUs").matcher(condition.text()))
                .filter(Matcher::find)
                .findFirst()
                .orElseThrow()
                .group(1);

        assertThat(cores(typed(scenario + "policy: {vcpusPerCore: " + ratio + "}")
                        .designs()
                        .getFirst()))
                .isEqualTo(cores(design));
    }

    private static List<Integer> cores(DesignResult design) {
        return design.design().hosts().stream().map(DesignHost::cores).toList();
    }

    private static String questions(AssessmentSummary summary) {
        return summary.designs().stream().map(DesignResult::questions).toList().toString();
    }

    /// Assesses hosts of 16 cores with running VMs of 16 vCPUs, and one more VM that is off.
    private static AssessmentSummary imported(String processor, int hosts, int vms, long terabytes, String yaml) {
        var disks = new InventoryVm.Disks(128L << 30, null, null, "");
        var inventory = new Inventory(
                InventorySource.RVTOOLS,
                List.of(),
                IntStream.range(0, hosts)
                        .mapToObj(host -> new InventoryHost(
                                "esx" + host, "Prod", "", (512L << 30) - (100L << 20), processor, 2, 16, 32, true, 40))
                        .toList(),
                IntStream.rangeClosed(0, vms)
                        .mapToObj(vm -> new InventoryVm(
                                "App" + vm,
                                "esx" + vm % hosts,
                                "",
                                vm < vms ? InventoryVm.Status.RUNNING : InventoryVm.Status.POWERED_OFF,
                                8L << 30,
                                16,
                                disks,
                                null,
                                "",
                                InventoryVm.Settings.UNKNOWN))
                        .toList(),
                List.of(new InventoryVolume("Data", "Prod", terabytes << 40, null)),
                List.of());
        return summarize(TestInventories.environment(inventory, yaml).scenario());
    }

    private static AssessmentSummary typed(String yaml) {
        return summarize(Scenario.of("test.yaml", "format: faultline/scenario/1\n" + yaml));
    }

    private static AssessmentSummary summarize(Scenario scenario) {
        return AssessmentSummary.of(SharedAssessments.of(scenario).allDesigns());
    }
}
