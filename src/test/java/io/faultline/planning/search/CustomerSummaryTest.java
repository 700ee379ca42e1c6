package io.faultline.planning.search;

import static io.faultline.planning.search.Assessments.ASSESSOR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.Times;
import io.faultline.advisor.format.ScenarioReader;
import io.faultline.planning.report.AdviceSummary;
import io.faultline.planning.workshop.link.ScenarioLink;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A summary names what a customer must know, and does not ask for what the scenario states.
@NullMarked
@Tag("long")
class CustomerSummaryTest {
    private static final String FORMAT = "format: faultline/scenario/1\n";
    private static final String SITE = "siteDisaster: {rpo: 15m, rto: 4h}";
    private static final String CLUSTER = """
            have: {windows: 2022, datacenterEdition: yes, domain: yes, hosts: 4, hostMemory: 512GB, hostCores: 32,
              processors: ['Xeon Gold 6326'], sharedStorage: yes, oneCluster: yes, witness: yes, vmCount: 40,
              vcpus: 120, vmMemory: 600GB, vmStorage: 9TB, writes: 10MB/s,\s""";
    private static final String SECOND_SITE = "secondSite: yes, secondSiteHosts: 1, secondSiteHostMemory: 512GB,"
            + " secondSiteHostCores: 32, secondSiteWindows: 2022, betweenSites: 500Mbit/s, azure: no";

    private static String scenario(String needs, String have, String more) {
        return FORMAT + "needs: {plannedHostMaintenance: yes, unplannedHostFailure: yes, " + needs + "}\n" + CLUSTER
                + have + "}\n" + more;
    }

    private static String summary(String text) {
        return AdviceSummary.write(ASSESSOR.assess(Scenario.of("test.yaml", text)))
                .replaceAll("\\s+", " ");
    }

    @Test
    void anExemptGroupIsLeftOutOfARequirementForAllVms() {
        String group = "workloads:\n  - {name: Test, vms: 15, memory: 200GB, needs: {siteDisaster: exempt}}\n";
        String text = scenario(SITE, SECOND_SITE, group);

        assertThat(ScenarioReader.warnings("test.yaml", text)).isEmpty();
        assertThat(summary(text)).contains("no requirement asks for it: Test.").doesNotContain("768 GB");
        Scenario scenario = Scenario.of("test.yaml", text);
        assertThat(ScenarioLink.read(ScenarioLink.of(scenario))).isEqualTo(scenario);
    }

    @Test
    void aGroupThatSaysNoStaysProtectedAsInEarlierReleases() {
        String group = "workloads:\n  - {name: Test, vms: 15, memory: 200GB, needs: {siteDisaster: no}}\n";
        String text = scenario(SITE, SECOND_SITE, group);

        assertThat(ScenarioReader.warnings("test.yaml", text))
                .singleElement()
                .asString()
                .contains("has no effect", "To leave Test out, write siteDisaster: exempt.");
        assertThat(summary(text)).contains("second site to 768 GB").doesNotContain("Not protected against");
    }

    @Test
    void aGroupCannotHaveOtherStorageThanTheRest() {
        String text = scenario("noExternalSan: yes", "", "workloads:\n  - {name: Test, needs: {noExternalSan: no}}\n");

        assertThat(ScenarioReader.warnings("test.yaml", text))
                .singleElement()
                .asString()
                .contains("has no effect", "Assess Test in a scenario of its own");
        assertThat(ScenarioReader.warnings("test.yaml", text).getFirst().line()).isEqualTo(7);
    }

    @Test
    void onlyAGroupCanBeExemptAndNotFromTheStorageOfTheDesign() {
        String group = "workloads:\n  - {name: Test, needs: {noExternalSan: exempt}}\n";

        assertThatThrownBy(() -> Scenario.of("test.yaml", scenario("siteDisaster: exempt", "", "")))
                .hasMessageContaining("test.yaml:2: The value 'exempt' is not known");
        assertThatThrownBy(() -> Scenario.of("test.yaml", scenario("noExternalSan: yes", "", group)))
                .hasMessageContaining("test.yaml:7: The value 'exempt' is not known");
    }

    @Test
    void aGroupWithoutTheRequirementIsNamedAndNeedsNoMemory() {
        String text = scenario("siteDisaster: no", SECOND_SITE, """
                workloads:
                  - {name: Test, vms: 15, memory: 200GB, needs: {siteDisaster: no}}
                  - {name: Production, vms: 25, memory: 400GB, needs: {siteDisaster: {rpo: 15m, rto: 4h}}}
                """);

        assertThat(ScenarioReader.warnings("test.yaml", text)).isEmpty();
        assertThat(summary(text)).contains("no requirement asks for it: Test.").doesNotContain("768 GB");
    }

    @Test
    void onlyAnotherVendorShutsDownEveryVm() {
        assertThat(summary(scenario("", "", "target: {strategy: replace, processor: 'EPYC 9354'}")))
                .contains("Host maintenance: Met;", "CPU compatibility: Met if")
                .containsOnlyOnce("40 VMs can be shut down for the move from Intel to AMD");
        assertThat(summary(scenario("", "", "target: replace")))
                .contains("CPU compatibility: Met.")
                .doesNotContain("can be shut down");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            siteDisaster           | secondSite: yes, betweenSites: 50Mbit/s, averageWrites: 100GB/day | false | false
            siteDisaster           | secondSite: yes, vmStorage: 12TB, averageWrites: 492GB/day        | false | false
            siteDisaster           | hosts: 1, processors: [Xeon Gold 6130]                            | false | false
            siteDisaster           | hosts: 2, secondSite: yes, secondSiteHosts: 2, stretched: yes     | false | true
            plannedHostMaintenance | processors: [Xeon Gold 6130, Xeon Gold 6430]                      | true  | false
            unplannedHostFailure   | hosts: 2, witness: yes, processors: [Xeon Gold 6130, EPYC 9354]   | true  | true
            """)
    void processorsAndQuorumHaveALineOnlyIfItSaysSomething(String need, String have, boolean cpu, boolean quorum) {
        String summary = summary(FORMAT + "needs: {" + need + ": yes}\nhave: {" + have + "}");

        assertThat(summary.contains("CPU compatibility: ")).as(summary).isEqualTo(cpu);
        assertThat(summary.contains("Quorum: ")).as(summary).isEqualTo(quorum);
        assertThat(summary).doesNotContain("Not applicable", "CPU compatibility: Unknown", "Quorum: Unknown");
    }

    @Test
    void storageInUseIsConfirmedOnlyForGrowth() {
        assertThat(summary(scenario("", "", ""))).doesNotContain("B of shared storage");
        assertThat(summary(scenario("", "growthPercent: 10, growthYears: 3", "")))
                .contains("B of shared storage at the primary site");
    }

    @Test
    void storageAtTheSecondSiteIsConfirmedOnlyIfNotStated() {
        String larger = SECOND_SITE.replace("512GB", "768GB");

        assertThat(summary(scenario(SITE, larger + ", secondSiteStorage: 12TB", "")))
                .doesNotContain("local storage");
        assertThat(summary(scenario(SITE, larger, ""))).contains("local storage");
    }

    @Test
    void theLocalDisksOfAnOwnedHostAreConfirmedOnlyForGrowth() {
        String host = FORMAT + """
                needs: {siteDisaster: {rpo: 24h, rto: 48h}}
                have: {hosts: 1, hostMemory: 128GB, sharedStorage: no, vmCount: 4, vmMemory: 48GB, vmStorage: 2TB,
                  secondSite: no, azure: no, %s}
                """;

        assertThat(summary(host.formatted(""))).doesNotContain("local storage");
        assertThat(summary(host.formatted("growthPercent: 10, growthYears: 3"))).contains("local storage");
    }

    @ParameterizedTest
    @CsvSource({
        "3420, 57 min",
        "86400, 24 h",
        "86401, 25 h",
        "172800, 48 h",
        "345600, 96 h",
        "345601, 5 days",
        "4250340, 50 days"
    })
    void longEstimatesAreRoundedUp(long seconds, String text) {
        assertThat(Times.roundedUp(seconds)).isEqualTo(text);
    }

    @Test
    void hostsThatNobodySizedAreCalledAMinimum() {
        String needs = FORMAT
                + "needs: {unplannedHostFailure: {rto: 10m}, noExternalSan: yes}\nhave: {vmMemory: 900GB, vmStorage: 20TB, processors: ['Xeon Gold 6326']}\npolicy: {spareHosts: 2}\n";

        assertThat(flatSummary(needs)).contains("The hosts are not sized", "No external SAN: Unknown.");
        assertThat(flatSummary(needs + "target: replace")).doesNotContain("The hosts are not sized");
    }

    @Test
    void aFasterLinkHasItsReasonAndUncheckedSubjectsAreNamed() {
        assertThat(flatSummary(scenario(SITE, SECOND_SITE.replace("500Mbit/s", "50Mbit/s"), "")))
                .containsPattern("WAN link [(]200 Mbit/s.*50 Mbit/s")
                .contains("Not checked: ");
        assertThat(flatSummary(scenario(SITE, SECOND_SITE, ""))).doesNotContain("between the sites)");
    }

    private static String flatSummary(String yaml) {
        return AdviceSummary.write(Assessments.ASSESSOR.assess(Scenario.of("test.yaml", yaml)))
                .replaceAll("\\s+", " ");
    }

    @Test
    void aRefreshToAnotherVendorNamesTheHostsThatItBuys() {
        assertThat(flatSummary(scenario("noExternalSan: no", "newHosts: EPYC 9354", "")))
                .contains("Buy: 2 hosts", "40 VMs can be shut down for the move from Intel to AMD")
                .doesNotContain("new hosts copy")
                .startsWith(flatSummary(scenario("noExternalSan: no", "newHosts: EPYC 9354", "target: replace"))
                        .split(" Alternatives| Not checked", -1)[0]);
        assertThat(flatSummary(scenario("noExternalSan: no", "newHosts: Xeon Gold 6430", "")))
                .doesNotContain("Buy: 2 hosts");
        assertThat(flatSummary(scenario("noExternalSan: no", "azure: no", "")))
                .doesNotContain("Buy:", "new hosts copy");
        assertThat(flatSummary(scenario("noExternalSan: no", "azure: no", "target: replace")))
                .containsOnlyOnce(" hosts (2 sockets");
    }

    @Test
    void aLinkBelowThePeakSaysThatPeaksMustBeShort() {
        String thin = SECOND_SITE.replace("500Mbit/s", "10Mbit/s") + ", averageWrites: 3MB/s";

        assertThat(flatSummary(scenario(SITE, thin, "")))
                .contains("WAN link (50 Mbit/s", "Confirm that write peaks of 10 MB/s last at most 6 min");
        assertThat(flatSummary(scenario(SITE, thin + ", peakDuration: 10m", "")))
                .contains("WAN link (")
                .doesNotContain("Confirm that write peaks");
    }

    @Test
    void anUnusedSecondSiteIsNotCalledASingleSite() {
        assertThat(flatSummary(scenario("noExternalSan: no", SECOND_SITE, "")))
                .contains("Nothing is replicated to the second site");
        assertThat(flatSummary(scenario("noExternalSan: no", "secondSite: no", "")))
                .contains("Single site");
    }
}
