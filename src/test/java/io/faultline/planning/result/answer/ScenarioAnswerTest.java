package io.faultline.planning.result.answer;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.planning.report.AdviceSummary;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.verdict.Obstacle;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class ScenarioAnswerTest {

    private static final String NO_BUDGET = """
            needs: { plannedHostMaintenance: yes, unplannedHostFailure: { rto: 15m }, siteDisaster: { rpo: 1h, rto: 2h } }
            have: { domain: yes, vmCount: 32, vcpus: 64, vmMemory: 624GB, vmStorage: 4800GB, writes: 8MB/s, sharedStorage: yes,
                    growthPercent: 5, growthYears: 5, windows: 2022, hosts: 3, oneCluster: yes, witness: yes, hostMemory: 384GB,
                    hostCores: 16, processors: [Milan], secondSite: yes, azure: no, betweenSites: 20Mbit/s, buy: nothing }
            workloads:
              - { name: Ledger, vms: 4, memory: 192GB, kind: sqlServer, writes: 1MB/s }
              - { name: Directory, vms: 2, memory: 16GB, kind: domainController, writes: 512KB/s }
            """;

    @ParameterizedTest
    @CsvSource({
        "plannedHostMaintenance, Use Live Migration, LM-001, QUICK_MIGRATION",
        "unplannedHostFailure, Use Failover Clustering, FC-001, HYPER_V_REPLICA",
        "siteDisaster, Use Hyper-V Replica, HR-001, AZURE_SITE_RECOVERY",
        "noExternalSan, Use Storage Spaces Direct, SS-001, FAILOVER_CLUSTERING",
        "storageMoveWithoutDowntime, Use Storage Live Migration, SM-001, LIVE_MIGRATION"
    })
    void aSituationGetsItsTechnologyFromOneRule(String need, String headline, String rule, Technology rival) {
        String yaml = "needs: { " + need + ": yes }\n";

        assertThat(answer(yaml).technologies()).singleElement().satisfies(use -> {
            assertThat(use.headline()).isEqualTo(headline);
            assertThat(use.reason().orElseThrow().rule()).isEqualTo(rule);
            assertThat(use.rival().orElseThrow().technology()).isEqualTo(rival);
            assertThat(use.details()).hasSize(3);
        });
        assertThat(summary(yaml))
                .startsWith(headline)
                .contains("Will it work with your hardware?")
                .doesNotContain("Unknown", "provisional", "assumed", "about ");
        assertThat(answer(yaml + "off: [" + rule + "]").technologies())
                .noneMatch(use -> use.headline().equals(headline));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { siteDisaster: yes }                    | have: { secondSite: no }  | Use Azure Site Recovery | no second site
            { siteDisaster: { rpo: 0s } }            | have: {}                  | Use Storage Replica     | the RPO is 0 s
            { siteDisaster: { rpo: 24h, rto: 48h } } | have: {}                  | Use backup              | monthly fee
            { siteDisaster: yes } | policy: { allowCloudServices: no }           | Use Hyper-V Replica     | policy
            """)
    void targetsFactsAndPolicyChangeTheAnswer(String needs, String rest, String headline, String against) {
        ScenarioAnswer answer = answer("needs: " + needs + "\n" + rest);

        assertThat(answer.hardwareEntered()).isFalse();
        assertThat(answer.technologies()).singleElement().satisfies(use -> {
            assertThat(use.headline()).isEqualTo(headline);
            assertThat(use.rival().orElseThrow().reason().text()).contains(against);
        });
    }

    @Test
    void anAnswerForSomeGroupsQuotesNoRivalFromTheTargetsOfOthers() {
        ScenarioAnswer answer = answer("""
            needs: { siteDisaster: { rpo: 1h, rto: 8h } }
            have: { secondSite: yes }
            workloads:
              - { name: Ledger, kind: sqlServer, applicationReplication: yes, needs: { siteDisaster: { rpo: 5m } } }
              - { name: Files, kind: other }
            """);

        assertThat(answer.technologies()).hasSize(2).allMatch(use -> use.rival().isEmpty());
    }

    @Test
    void oneTechnologyIsNoGapOfAnother() {
        String both = "needs: { plannedHostMaintenance: yes, unplannedHostFailure: yes }";

        assertThat(gaps("needs: { plannedHostMaintenance: yes }")).contains("Unplanned host failure.");
        assertThat(gaps(both)).isNotEmpty().doesNotContain("Unplanned host failure.");
        assertThat(summary(both)).contains("Use Live Migration", "Use Failover Clustering", "Together: Cluster on");
    }

    @Test
    void oneValueOfTheHardwareReplacesTheOfferWithResults() {
        assertThat(summary("needs: { unplannedHostFailure: yes }\nhave: { hosts: 3 }"))
                .startsWith("Use Failover Clustering")
                .contains("Host failure: Unknown")
                .doesNotContain("Will it work", "It needs:");
    }

    @Test
    void aNamedArchitectureIsNeitherTakenForAdviceNorDropped() {
        String named = "needs: { %s: yes }\ntarget: { architecture: stretchCluster }";

        assertThat(summary(named.formatted("siteDisaster"))).contains("Named architecture: Stretch cluster");
        assertThat(summary(named.formatted("unplannedHostFailure"))).containsIgnoringWhitespaces("was not judged");
    }

    @Test
    void whenNothingFitsEachObstacleIsNamedOnceWithItsRemedy() {
        String policy = "policy: { headroomPercent: 20 }";
        List<String> obstacles = answer(NO_BUDGET + policy).obstacles().stream()
                .map(Obstacle::text)
                .toList();

        assertThat(obstacles)
                .filteredOn(text -> text.contains("memory"))
                .singleElement()
                .asString()
                .startsWith("Host maintenance and host failure: With one host down")
                .endsWith("Upgrade each host to 512 GB of memory.");
        assertThat(summary(NO_BUDGET + policy))
                .startsWith("No design fits.")
                .doesNotContain("Recommendation", "Buy", "Use ");
    }

    @Test
    void statingTheDefaultSpareHostChangesNothing() {
        String roomy = NO_BUDGET.replace("betweenSites: 20Mbit/s", "betweenSites: 1Gbit/s");

        // The lines on compliance are all that it adds.
        assertThat(summary(roomy + "policy: { spareHosts: 1 }")
                        .replaceAll("(?m)^(The policy is violated|Policy):.*\\n( {4}.*\\n)*", ""))
                .contains("(site failure)")
                .isEqualTo(summary(roomy));
        assertThat(summary(roomy + "policy: { spareHosts: 2 }")).isNotEqualTo(summary(roomy));
    }

    @Test
    void aVerdictNamesTheConditionsOfItsOwnGroupAndThePurchasesThatWerePermitted() {
        String groups = summary("""
                needs: { siteDisaster: { rpo: 15m, rto: 4h } }
                have: { hosts: 2, hostMemory: 256GB, vmCount: 10, vmMemory: 100GB, writes: 2MB/s, domain: yes, sharedStorage: yes, secondSite: yes,
                        secondSiteHosts: 2, secondSiteHostMemory: 256GB, betweenSites: 1Gbit/s, azure: no }
                workloads:
                  - { name: Directory, kind: domainController, vms: 2, memory: 16GB, needs: { siteDisaster: { rpo: 15m, rto: 5m } } }
                  - { name: Ledger, vms: 2, memory: 32GB, needs: { siteDisaster: { rpo: 2m } } }
                """);
        String permitted = summary("""
                needs: { unplannedHostFailure: { rto: 2m } }
                have: { hosts: 3, hostMemory: 128GB, vmCount: 20, vmMemory: 320GB, sharedStorage: yes, buy: [memory] }
                """);

        assertThat(groups).contains("1. Make the listed purchases.").containsPattern("\\(Directory\\): Met if 1");
        assertThat(groups).containsPattern("\\(Ledger[^)]*\\): Met if [2-9]");
        assertThat(permitted).contains("Host failure: Met if 1, 2", "1. Make the listed purchases.");
    }

    @Test
    void aBudgetOfNothingBuysNoSecondInstance() {
        assertThat(assess(NO_BUDGET).allDesigns())
                .flatMap(design -> design.bill().lines())
                .noneMatch(BillLine::isMain);
    }

    private static List<String> gaps(String yaml) {
        return answer(yaml).technologies().getFirst().details().getOrDefault("It does not cover", List.of());
    }

    private static ScenarioAnswer answer(String yaml) {
        return ScenarioAnswer.of(assess(yaml).recommended(), assess(yaml).screening());
    }

    private static String summary(String yaml) {
        return AdviceSummary.write(assess(yaml));
    }

    private static Assessment assess(String yaml) {
        return SharedAssessments.of(Scenario.of("test.yaml", "format: faultline/scenario/1\n" + yaml));
    }
}
