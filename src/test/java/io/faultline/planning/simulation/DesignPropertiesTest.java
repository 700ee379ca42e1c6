package io.faultline.planning.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `bench designs` checks the same properties on 3,000 scenarios and on ten of full size.
@Tag("long")
class DesignPropertiesTest {
    private static final int SCENARIOS = Sweep.of(15, 100);
    private static final Map<Need, Technology> RARE_NEEDS = Map.of(
            Need.NO_EXTERNAL_SAN, Technology.STORAGE_SPACES_DIRECT,
            Need.STORAGE_MOVE_WITHOUT_DOWNTIME, Technology.STORAGE_LIVE_MIGRATION);

    @Test
    void everyDesignHoldsWhenItsExportIsReplayed() {
        DesignProperties properties = new DesignProperties(2);
        for (long seed = 1; seed <= SCENARIOS; seed++) {
            properties.check(seed, RandomScenarios.small(seed));
        }
        // Few customers state the rare keys and needs.
        for (long seed = SCENARIOS + 1L; seed < 1_000; seed++) {
            Scenario drawn = Scenario.of("random.yaml", RandomScenarios.small(seed));
            if (ScenarioField.all().stream()
                            .anyMatch(field -> drawn.have().has(field)
                                    && !properties.coveredFields().contains(field.key()))
                    || RARE_NEEDS.entrySet().stream()
                            .anyMatch(need -> drawn.demand(need.getKey()).wanted() == Told.YES
                                    && !properties.replayed().containsKey(need.getValue()))) {
                properties.check(seed, drawn);
            }
        }

        assertThat(properties.violations()).isEmpty();
        assertThat(properties.coveredFields())
                .containsExactlyInAnyOrderElementsOf(
                        ScenarioField.all().stream().map(ScenarioField::key).toList());

        assertThat(properties.verdicts())
                .containsOnlyKeys(VerdictState.values())
                .allSatisfy((_, count) -> assertThat(count).isGreaterThan(SCENARIOS * 3 / 10));
        assertThat(properties.replayed())
                .containsKeys(
                        Technology.LIVE_MIGRATION,
                        Technology.FAILOVER_CLUSTERING,
                        Technology.STORAGE_SPACES_DIRECT,
                        Technology.HYPER_V_REPLICA,
                        Technology.STORAGE_LIVE_MIGRATION,
                        Technology.AZURE_SITE_RECOVERY,
                        Technology.STRETCHED_CLUSTER);
    }

    @Test
    void nothingIsMetOnAStatedPoolThatCannotBeBuilt() {
        DesignProperties properties = new DesignProperties(1);
        properties.check(263, RandomScenarios.kept("impossible-pool"));

        assertThat(properties.violations()).isEmpty();
    }

    @Test
    void vmsThatStopWithTheQuorumLoseNoLaterWrites() {
        DesignProperties properties = new DesignProperties(2);
        properties.check(168, RandomScenarios.kept("quorum-loss-with-replicas"));

        assertThat(properties.violations()).isEmpty();
        assertThat(properties.replayed()).containsKey(Technology.AZURE_SITE_RECOVERY);
    }

    @Test
    void aNewStretchClusterReplacesTheHostsOfBothSites() {
        DesignProperties properties = new DesignProperties(1);
        properties.check(53, RandomScenarios.kept("new-stretch-cluster"));
        properties.check(81, RandomScenarios.kept("new-stretch-cluster-2"));

        assertThat(properties.violations()).isEmpty();
    }

    @Test
    void noScenarioChangesTheFixedValuesOfItsTarget() {
        var assessor = new Assessor(Advisor.shipped());
        List<String> targets =
                List.of("keep", "extend", "replace", "{ hosts: 3, hostMemory: 256GB }", "{ storage: s2d, hosts: 4 }");
        for (int seed = 0; seed < Sweep.of(15, 200); seed++) {
            String text = RandomScenarios.customer(seed).without("target").scenario() + "\ntarget: "
                    + targets.get(seed % targets.size());
            Scenario scenario = Scenario.of("random.yaml", text);
            assertThat(assessor.assess(scenario).designs())
                    .as(text)
                    .filteredOn(design -> design.configuration().isPresent())
                    .allMatch(design -> design.changes().stream()
                            .allMatch(change ->
                                    scenario.target().allows(change.values().without(ScenarioField.PROCESSORS))));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"stretch-cluster-without-site", "two-frequencies", "ordered-link-for-a-share"})
    void aScenarioThatOnceFailedHasNoViolation(String name) {
        DesignProperties properties = new DesignProperties(1);
        properties.check(1, RandomScenarios.kept(name));

        assertThat(properties.verdicts()).isNotEmpty();
        assertThat(properties.violations()).isEmpty();
    }
}
