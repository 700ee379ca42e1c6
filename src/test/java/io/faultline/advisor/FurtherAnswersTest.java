package io.faultline.advisor;

import static io.faultline.advisor.Technology.BACKUP;
import static io.faultline.advisor.Technology.CAMPUS_CLUSTER;
import static io.faultline.advisor.Technology.COLD_MOVE;
import static io.faultline.advisor.Technology.HYPER_V_REPLICA;
import static io.faultline.advisor.Technology.LIVE_MIGRATION;
import static io.faultline.advisor.Technology.STORAGE_REPLICA;
import static io.faultline.advisor.Technology.STRETCHED_CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.format.ScenarioText;
import io.faultline.testing.SharedAssessments;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Answers beside the founding table, and what a scenario can say since they are there.
class FurtherAnswersTest {

    @Test
    void theSixOfTheFoundingTableStayAmongThemselves() {
        Advice advice = review("{ siteDisaster: yes }", "{ secondSite: yes }", "");
        assertThat(advice.options()).extracting(Option::technology).hasSize(6).allMatch(Technology::isFounding);
        assertThat(advice.further()).extracting(Option::technology).noneMatch(Technology::isFounding);
    }

    @Test
    void withoutAnyLossTheCopyIsSynchronous() {
        Advice near = review("{ siteDisaster: { rpo: 0s } }", "{ secondSite: yes, roundTrip: 1ms }", "");
        assertThat(near.recommended()).isEmpty();
        assertThat(near.further())
                .filteredOn(option -> option.meets(Need.SITE_DISASTER))
                .extracting(Option::technology)
                .contains(STORAGE_REPLICA, STRETCHED_CLUSTER, CAMPUS_CLUSTER);
        assertThat(near.option(BACKUP).fit()).isEqualTo(Option.Fit.BLOCKED);
        Advice town = review("{ siteDisaster: { rpo: 0s } }", "{ secondSite: yes, roundTrip: 4ms }", "");
        assertThat(town.option(CAMPUS_CLUSTER).meets(Need.SITE_DISASTER)).isFalse();
        Advice far = review("{ siteDisaster: { rpo: 0s } }", "{ secondSite: yes, roundTrip: 20ms }", "");
        assertThat(far.option(STORAGE_REPLICA).fit()).isEqualTo(Option.Fit.BLOCKED);
    }

    @Test
    void aPlannedMoveOfASiteLosesNothing() {
        Advice advice = review("{ plannedSiteMove: { rpo: 0s } }", "{ secondSite: yes }", "");
        assertThat(advice.options().getFirst().technology()).isEqualTo(HYPER_V_REPLICA);
        assertThat(advice.design().promises().getFirst().claim().rpo()).isEqualTo(Range.NOTHING);
    }

    @Test
    void newHostsOfAnotherMakerEndLiveMoves() {
        Advice advice = review(
                "{ plannedHostMaintenance: yes }",
                "{ hosts: 8, processors: [{ maker: intel }], newHosts: { maker: amd } }",
                "");
        assertThat(advice.recommended())
                .extracting(Option::technology)
                .containsExactly(HYPER_V_REPLICA)
                .doesNotContain(LIVE_MIGRATION);
        assertThat(advice.option(COLD_MOVE).fit()).isEqualTo(Option.Fit.RECOMMENDED);
    }

    @Test
    void memoryOfHostsAndVmsSaysWhetherOneMayBeLost() {
        String hosts = "{ hosts: 3, sharedStorage: yes, hostMemory: 256GB, vmMemory: ";
        assertThat(memory(hosts + "496GB }")).isEqualTo(Told.YES);
        assertThat(memory(hosts + "497GB }")).isEqualTo(Told.NO);
        assertThat(memory(hosts + "400GB, largestVm: 250GB }")).isEqualTo(Told.NO);
        assertThat(memory(hosts + "600GB, spareMemoryForOneHost: yes }")).isEqualTo(Told.YES);
    }

    @Test
    void whatMayBeBoughtIsInNobodysWay() {
        String one = "{ hosts: 1, secondSite: no";
        assertThat(review("{ unplannedHostFailure: yes }", one + " }", "").recommended())
                .isEmpty();
        assertThat(review("{ unplannedHostFailure: yes }", one + ", buy: [hosts] }", "")
                        .recommended())
                .extracting(Option::technology)
                .contains(Technology.FAILOVER_CLUSTERING);
    }

    @Test
    void eachWorkloadIsServedByItsOwnNeeds() {
        Advice advice = review("{}", "{ secondSite: yes, azure: no }", """
                workloads:
                  - { name: Bank, kind: sqlServer, writes: 2MB/s, needs: { siteDisaster: { rpo: 1s } } }
                  - { name: Wiki, writes: 1MB/s, needs: { siteDisaster: { rpo: 1h } } }
                """);
        assertThat(advice.design().unmet()).containsExactly(Need.SITE_DISASTER);
        assertThat(SharedAssessments.of(advice.scenario()).withoutPurchases().requirements())
                .extracting(verdict -> verdict.technology().orElseThrow())
                .hasSize(2)
                .first()
                .isNotEqualTo(HYPER_V_REPLICA);
        assertThat(advice.option(HYPER_V_REPLICA).despite())
                .extracting(Line::text)
                .anyMatch(text -> text.startsWith("Bank: "));
        assertThat(advice.option(HYPER_V_REPLICA).prerequisites())
                .extracting(one -> one.line().text())
                .contains(
                        "A WAN link for the peak write rate plus 30% headroom: 33 Mbit/s (less if the peak is short)");
    }

    @Test
    void aFileThatIsWrittenAgainSaysTheSame() {
        Scenario scenario = scenario("{ plannedSiteMove: { rto: 4h } }", """
                { domain: no, hostMemory: 256GB, vmMemory: 1TB, largestVm: 64GB, newHosts: { maker: amd, generation: Milan },
                  buy: [memory, hosts], toAzure: 100Mbit/s, copiedDisks: yes }""", """
                workloads: [{ name: 'It''s', kind: web, memory: 8GB, writes: 1MB/s, needs: { siteDisaster: yes } }]
                """);
        assertThat(Scenario.of("again.yaml", ScenarioText.of(scenario))).isEqualTo(scenario);
        assertThat(scenario.have().means().buy()).isEqualTo(Answer.of(List.of(Piece.MEMORY, Piece.HOSTS)));
        assertThat(scenario.with("hosts", "4").with("hosts", "5").have().hosts())
                .isEqualTo(Answer.of(5));
        assertThat(scenario.with("guestBoot", "30s").workloads()).isEqualTo(scenario.workloads());
        assertThat(scenario.with("guestBoot", "30s").have().guestBoot()).isEqualTo(Answer.of(Duration.ofSeconds(30)));
    }

    private static Told memory(String have) {
        return MemoryPlan.hasSpareMemory(scenario("{ unplannedHostFailure: yes }", have, ""), ProductLimits.shipped());
    }

    private static Advice review(String needs, String have, String more) {
        return Advisor.shipped().review(scenario(needs, have, more));
    }

    private static Scenario scenario(String needs, String have, String more) {
        return Scenario.of(
                "test.yaml", "format: faultline/scenario/1\nneeds: " + needs + "\nhave: " + have + "\n" + more);
    }
}
