package io.faultline.planning.assessment.current;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.current.CapacitySnapshot;
import io.faultline.planning.result.current.EnvironmentFinding;
import io.faultline.planning.result.current.EnvironmentOverview;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.RandomInventories;
import io.faultline.planning.simulation.RandomScenarios;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.simulation.sweep.FailureSweep;
import io.faultline.planning.simulation.sweep.TestEnvironments;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RandomOverviewTest {

    @Test
    void anyTypedEnvironmentHasAnOverview() {
        for (long seed = 1; seed <= 300; seed++) {
            var scenario =
                    Scenario.of("test", seed % 10 == 0 ? RandomScenarios.fullSize(seed) : RandomScenarios.small(seed));
            assertConsistent(OverviewBuilder.of(scenario, new Assessor(Advisor.shipped()))
                    .build(Optional.empty(), List.of()));
        }
    }

    @Test
    void anyInventoryHasAnOverview() {
        for (long seed = 1; seed <= 60; seed++) {
            Environment environment = RandomInventories.environment(seed);
            var sweep = new FailureSweep(AnalysisSubject.current(environment));
            assertConsistent(OverviewBuilder.of(environment, Optional.empty(), new Assessor(Advisor.shipped()))
                    .build(
                            Optional.empty(),
                            sweep.failures().stream()
                                    .filter(failure -> failure.kind() == SingleFailure.Kind.HOST)
                                    .map(sweep::run)
                                    .toList()));
        }
    }

    @Test
    void anOutageThatFollowsFromAnAssumedPlacementIsNotStatedAsFact() {
        assertThat(headline(true)).contains("leaves 1 of 3 VMs offline");
        assertThat(headline(false)).contains("may not fit");
    }

    private static String headline(boolean placed) {
        List<InventoryVm> vms = IntStream.range(0, 3)
                .mapToObj(index -> TestInventories.vm("VM" + index, placed ? "esx" + index : "", 150))
                .toList();
        Environment environment = TestEnvironments.environment(
                TestInventories.of(TestInventories.cluster(3, 0).hosts(), vms), "");
        var sweep = new FailureSweep(AnalysisSubject.current(environment));
        return OverviewBuilder.of(environment, Optional.empty(), new Assessor(Advisor.shipped()))
                .build(
                        Optional.empty(),
                        sweep.failures().stream().map(sweep::run).toList())
                .headline();
    }

    private static void assertConsistent(EnvironmentOverview overview) {
        Matcher offline = Pattern.compile("(\\d+) of \\d+ VMs? offline").matcher(overview.headline());
        if (offline.find()) {
            assertThat(overview.oneDown().hosts())
                    .filteredOn(host -> host.condition() == CapacitySnapshot.HostCondition.FAILED)
                    .extracting(host -> host.vms().orElseThrow().toString())
                    .containsExactly(offline.group(1));
        }
        assertThat(overview.oneDown().hosts())
                .hasSameSizeAs(overview.allUp().hosts())
                .allMatch(host -> host.vms().orElse(0) >= 0);
        if (overview.headline().contains("offline") || overview.headline().contains("short")) {
            assertThat(overview.findings().getFirst().severity()).isEqualTo(EnvironmentFinding.Severity.PROBLEM);
        }
        if (overview.headline().contains("recovers") || overview.headline().contains("enough")) {
            assertThat(overview.oneDown().bars().getFirst().exceeded()).isFalse();
        }
    }
}
