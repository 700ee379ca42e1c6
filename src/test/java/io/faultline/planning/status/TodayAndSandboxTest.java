package io.faultline.planning.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Holdings;
import io.faultline.blueprint.Blueprint;
import io.faultline.planning.assessment.current.CurrentCluster;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVolume;
import io.faultline.planning.result.verdict.MissCause;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.simulation.sweep.FailureSweep;
import io.faultline.simulation.FabricSimulation;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An inventory under Today and its sandbox at the start get the same verdicts. The first is simulated from the
/// design at its worst moment, and the second from an export of the running cluster.
/// `-Dfirst=N` draws other inventories.
@NullMarked
@Tag("long")
class TodayAndSandboxTest {
    private static final long GB = TestInventories.GB;
    private static final List<String> PROCESSORS = List.of(
            "Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz",
            "Intel(R) Xeon(R) Gold 6230 CPU @ 2.10GHz",
            "AMD EPYC 7543 32-Core Processor");

    private static Environment draw(Random random) {
        int count = random.nextInt(2, 7);
        int odd = random.nextInt(4) == 0 ? random.nextInt(1, 3) : 0;
        List<InventoryHost> hosts = IntStream.range(0, count)
                .mapToObj(host -> new InventoryHost(
                        "hv" + host,
                        "Prod",
                        "",
                        64L * random.nextInt(2, 5) * GB,
                        PROCESSORS.get(host == 0 ? odd : 0),
                        2,
                        32,
                        64,
                        true))
                .toList();
        int each = random.nextInt(1, 7);
        boolean mode = random.nextBoolean();
        List<InventoryVm> vms = IntStream.range(0, count * each)
                .mapToObj(vm -> new InventoryVm(
                        "vm" + vm,
                        "hv" + vm % count,
                        "Prod",
                        InventoryVm.Status.RUNNING,
                        4L * random.nextInt(2, 6) * GB,
                        2,
                        new InventoryVm.Disks(50 * GB, null, 50 * GB, "V1"),
                        null,
                        "",
                        new InventoryVm.Settings(
                                random.nextInt(60) > 0,
                                random.nextInt(30) > 0 ? 2000 : 1000 * random.nextInt(2),
                                mode,
                                List.of(),
                                List.of(),
                                "",
                                null)))
                .toList();
        var inventory = new Inventory(
                InventorySource.COLLECTOR,
                List.of(new InventoryCluster("Prod", Holdings.UNKNOWN, false, Map.of(), "")),
                hosts,
                vms,
                List.of(new InventoryVolume("V1", "Prod", 8_000 * GB, null, InventoryVolume.Kind.SHARED)),
                List.of());
        return TestInventories.environment(inventory, """
                needs: { unplannedHostFailure: yes }
                have: { windows: 2025, domain: yes, datacenterEdition: yes, witness: %s }
                """.formatted(random.nextBoolean() ? "yes" : "no"));
    }

    @Test
    void bothGetTheSameVerdicts() {
        var rules = new Assessor(Advisor.shipped());
        Set<String> seen = new TreeSet<>();
        long first = Long.getLong("first", 1);
        for (long seed = first; seed < first + Sweep.of(40, 1_000); seed++) {
            Environment environment = draw(new Random(seed * 7_919));
            var subject = AnalysisSubject.current(environment);
            var sweep = new FailureSweep(subject);
            ResilienceStatus today = new ClusterAssessment(
                            CurrentCluster.of(environment, Optional.of(8_000 * GB), rules), rules)
                    .withSweep(sweep.failures().stream().map(sweep::run).toList());

            Blueprint blueprint = Blueprint.read("b.yaml", subject.blueprint());
            var start = FabricSimulation.start(blueprint.state(), blueprint.seed());
            start.advanceTo(start.now().plus(Duration.ofSeconds(1)));
            var cluster =
                    new RunningCluster(start.snapshot(), "Prod", Advisor.shipped(), RunningCluster.NO_REQUIREMENTS);
            ResilienceStatus sandbox = cluster.calculate();
            for (ResilienceTopic topic : ResilienceTopic.SITUATIONS) {
                sandbox = cluster.simulate(sandbox, topic, () -> {});
            }

            assertThat(losesQuorum(today)).as("Seed %d", seed).isEqualTo(losesQuorum(sandbox));
            // Only the sandbox has a volume to move to, which the blueprint adds.
            for (ResilienceTopic topic : EnumSet.complementOf(EnumSet.of(ResilienceTopic.STORAGE_MOVE))) {
                assertThat(sandbox.row(topic).verdict())
                        .as(
                                "Seed %d, %s. Today: %s Sandbox: %s",
                                seed,
                                topic,
                                today.row(topic).summary(),
                                sandbox.row(topic).summary())
                        .isEqualTo(today.row(topic).verdict());
                seen.add(topic + " " + today.row(topic).verdict());
            }
        }
        assertThat(seen)
                .contains(
                        "HOST_FAILURE COVERED",
                        "HOST_FAILURE NOT_COVERED",
                        "HOST_MAINTENANCE COVERED",
                        "HOST_MAINTENANCE NOT_COVERED",
                        "QUORUM COVERED",
                        "QUORUM NOT_COVERED",
                        "PROCESSORS COVERED",
                        "PROCESSORS NOT_COVERED");
    }

    private static boolean losesQuorum(ResilienceStatus status) {
        return status.row(ResilienceTopic.HOST_FAILURE).forecast().stream()
                .flatMap(forecast -> forecast.offline().stream())
                .anyMatch(vm -> vm.cause() == MissCause.QUORUM_LOST);
    }
}
