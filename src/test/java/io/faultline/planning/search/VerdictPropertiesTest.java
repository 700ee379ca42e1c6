package io.faultline.planning.search;

import static io.faultline.planning.search.Assessments.ASSESSOR;
import static io.faultline.planning.search.Assessments.changes;
import static io.faultline.planning.search.SoundScenario.HOST_FAILURE;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.simulation.RandomScenarios;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `bench designs` checks the same properties on 3,000 scenarios.
@Tag("long")
class VerdictPropertiesTest {

    @Test
    void verdictsCiteRulesFollowCapacityAndSurviveTheirOwnChanges() {
        VerdictProperties properties = new VerdictProperties();
        for (long seed = 1; seed <= Sweep.of(12, 40); seed++) {
            properties.check(seed, RandomScenarios.small(seed));
        }

        assertThat(properties.violations()).isEmpty();
        // Only for seed 33 does a design give way to one that is as good and needs no change.
        assertThat(properties.displaced()).hasSize(Sweep.of(0, 1)).allMatch(entry -> entry.startsWith("seed 33,"));
        assertThat(properties.worsened()).isGreaterThan(Sweep.of(30, 100));
        assertThat(properties.applied()).isGreaterThan(Sweep.of(6, 20));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "replaced-hosts-and-san",
                "replaced-hosts",
                "stretch-cluster-with-planned-move",
                "stretch-cluster-with-other-cores",
                "stretch-cluster-with-smaller-second-site",
                "single-node-pool",
                "one-more-setting",
                "raw-capacity-limit",
                "uneven-restarts"
            })
    void aDesignIsStillOfferedAfterItsChanges(String name) {
        VerdictProperties properties = new VerdictProperties();
        properties.check(0, RandomScenarios.kept(name));

        assertThat(properties.applied()).isPositive();
        assertThat(properties.violations()).isEmpty();
        assertThat(properties.displaced()).isEmpty();
    }

    @Test
    void aSoundAndFullyDescribedDesignIsMetAndOneHostLessIsNot() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < Sweep.of(6, 20); i++) {
            int running = random.nextInt(2, 12);
            int spare = random.nextInt(1, 3);
            int perHost = random.nextInt(10, 40);
            int vms = running * perHost;
            String have = String.format(
                    Locale.ROOT,
                    "vmCount: %d, vmMemory: %dGB, vcpus: %d, peakCpuCores: %d, hostMemory: %dGB, hostCores: %d, secondSiteHosts: %d, "
                            + "secondSiteHostCores: 40, secondSiteStorage: 11TB, hosts: ",
                    vms,
                    8 * vms,
                    4 * vms,
                    vms / 2,
                    8 * perHost + 8,
                    perHost,
                    running);
            String needs = HOST_FAILURE + ", plannedHostMaintenance: yes, siteDisaster: { rpo: 10m, rto: 1h }";
            String policy = "policy: { headroomPercent: 0, spareHosts: " + spare + " }";
            DesignResult sound = ASSESSOR.assess(SoundScenario.of(needs, have + (running + spare), policy))
                    .recommended();
            DesignResult reduced = ASSESSOR.assess(SoundScenario.of(needs, have + (running + spare - 1), policy))
                    .recommended();

            assertThat(sound.state()).as(have).isEqualTo(VerdictState.MET);
            assertThat(sound.checks(CheckOutcome.NOT_CHECKED))
                    .extracting(Check::rule)
                    .containsExactly("DST-011", "DST-024");
            assertThat(changes(reduced)).singleElement().asString().startsWith("Add 1 host");
        }
    }
}
