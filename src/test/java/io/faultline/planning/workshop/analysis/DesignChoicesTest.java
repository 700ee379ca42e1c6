package io.faultline.planning.workshop.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.workshop.Workshop;
import io.faultline.testing.SharedAssessments;
import io.faultline.ui.advisor.AnswerFixture;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DesignChoicesTest {

    private static final String OLD_LABEL = "Least cost, least change: Failover Clustering";
    private static final DesignResult BASE = cluster(3, 256, "yes", false);
    private static final DesignResult MORE_HOSTS = cluster(4, 256, "yes", false);
    private static final DesignResult POOLED = cluster(3, 256, "yes", true);
    private static final List<DesignResult> VARIANTS =
            List.of(MORE_HOSTS, POOLED, cluster(3, 512, "yes", false), cluster(3, 256, "no", false));

    @Test
    void aStoredKeyFindsItsDesignInAnyOrderAndNoSimilarOne() {
        var stored = DesignKey.parse("FAILOVER_CLUSTERING.SAN-cluster-3h768g-none-datacenter.0");
        for (DesignResult other : VARIANTS) {
            assertThat(choices(BASE, other).findByKey(stored)).contains(0);
            assertThat(choices(other, BASE).findByKey(stored)).contains(1);
            assertThat(choices(other).findByKey(stored)).isEmpty();
        }
    }

    @Test
    void designsWithOneTitleHaveTheirOwnLabelsAndKeys() {
        DesignChoices choices = choices(VARIANTS.toArray(DesignResult[]::new));

        assertThat(choices.labels())
                .doesNotHaveDuplicates()
                .allSatisfy(label -> assertThat(choices.currentLabel("Reworded", choices.keyOf(label)))
                        .contains(label));
    }

    @Test
    void aPositionWithoutAKeyIsMatchedOnlyIfItsDesignIsClear() {
        var position = new Workshop.Position(OLD_LABEL, "", "Reason", 1);

        assertThat(choices(POOLED, BASE).findByLabel(OLD_LABEL)).contains(1);
        assertThat(choices(POOLED).describe(position)).isEqualTo(OLD_LABEL + " (earlier design)");
        assertThat(choices(BASE, MORE_HOSTS).findByLabel(OLD_LABEL)).isEmpty();
        assertThat(choices(BASE).findByLabel(OLD_LABEL + " (5 hosts of 1 TB)")).isEmpty();
        assertThat(choices(BASE).currentLabel("None of these", "")).contains("None of these");
    }

    @Test
    void aPositionFollowsItsOwnOptionThroughResizing() {
        Assessment before = newHosts(0);
        Assessment after = newHosts(60);
        DesignChoices earlier = DesignChoices.of(before);
        DesignChoices now = DesignChoices.of(after);
        List<String> options = after.designs().stream().map(DesignResult::label).toList();
        assertThat(options).contains("Cluster on shared storage", "Cluster on shared storage, smaller hosts");

        for (int index = 0; index < before.designs().size(); index++) {
            String label = earlier.labels().get(index);
            int same = options.indexOf(before.designs().get(index).label());

            assertThat(now.findByKey(DesignKey.parse(earlier.keyOf(label))))
                    .as("resized")
                    .isEmpty();
            assertThat(now.currentLabel(label, earlier.keyOf(label)))
                    .isEqualTo(Optional.of(same).filter(found -> found >= 0).map(now.labels()::get));
        }
    }

    @Test
    void aPositionFollowsNeitherAnotherOptionNorOtherStorage() {
        String label = choices(BASE).labels().getFirst();
        String key = choices(BASE).keyOf(label);

        assertThat(choices(MORE_HOSTS).currentLabel(label, key)).isPresent();
        assertThat(choices(MORE_HOSTS).currentLabel("Smaller hosts: " + BASE.title(), key))
                .isEmpty();
        assertThat(choices(POOLED).currentLabel(label, key)).isEmpty();
    }

    private static Assessment newHosts(int growth) {
        return SharedAssessments.of(AnswerFixture.scenario("""
                needs: {unplannedHostFailure: {rto: 10m}}
                have: {hosts: 3, sharedStorage: yes, vmCount: 40, vcpus: 160, vmMemory: 1400GB, vmStorage: 4TB, growthPercent: %d}
                target: {strategy: replace}
                """.formatted(growth)));
    }

    @Test
    void aReleasedRecordKeepsItsStorageAndHosts() {
        var key = DesignKey.parse("FAILOVER_CLUSTERING");
        var aim = Optional.of("least-cost");

        assertThat(choices(POOLED, BASE).findRecorded(key, "Failover Clustering", aim))
                .contains(1);
        assertThat(choices(POOLED).findRecorded(key, "Failover Clustering", aim))
                .isEmpty();
        assertThat(choices(BASE).findRecorded(key, "Failover Clustering (5 hosts of 1 TB)", aim))
                .isEmpty();
    }

    @Test
    void aDesignWithoutAimsIsNotTheOneWithoutPurchases() {
        assertThat(choices(BASE, MORE_HOSTS).aims(0)).contains("no-purchases");
        assertThat(choices(BASE, MORE_HOSTS).aims(1)).isEmpty();
        assertThat(choices(POOLED, BASE).findByLabel("No purchases: Failover Clustering"))
                .isEmpty();
    }

    /// The first design is also the one without purchases.
    private static DesignChoices choices(DesignResult... designs) {
        return new DesignChoices(List.of(designs), designs.length, designs[0]::equals);
    }

    private static DesignResult cluster(int hosts, int gigabytes, String datacenter, boolean pooled) {
        Scenario scenario = AnswerFixture.scenario("needs: { unplannedHostFailure: yes }\nhave: { hosts: " + hosts
                + ", hostMemory: " + gigabytes + "GB, datacenterEdition: " + datacenter + " }");
        var architecture =
                new Architecture(Map.of(Need.UNPLANNED_HOST_FAILURE, Technology.FAILOVER_CLUSTERING), pooled);
        return new Assessor(Advisor.shipped())
                .assessCurrent(
                        InfrastructureDesign.build(scenario.have(), scenario, architecture, ProductLimits.shipped()));
    }
}
