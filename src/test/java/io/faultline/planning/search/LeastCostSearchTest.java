package io.faultline.planning.search;

import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Need;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.planning.assessment.check.OrderableSizes;
import io.faultline.planning.assessment.purchase.PurchaseOrder;
import io.faultline.planning.assessment.purchase.Purchases;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.DesignAim;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares Least cost with every combination on a grid of purchases. The grid uses neither the planner nor its
/// remedies: it builds each combination and asks the rules.
@Tag("long")
class LeastCostSearchTest {

    private static final long GB = 1L << 30;

    /// The rules accept a purchase without headroom, but the advisor orders it.
    private static final String NO_HEADROOM = "policy: { headroomPercent: 0 }";

    private static final String SITE_FAILURE = "siteDisaster: { rpo: 1h, rto: 8h }";
    private static final Map<Need, Technology> CLUSTER =
            Map.of(Need.UNPLANNED_HOST_FAILURE, Technology.FAILOVER_CLUSTERING);
    private static final Architecture REPLICA =
            new Architecture(Map.of(Need.SITE_DISASTER, Technology.HYPER_V_REPLICA), false);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Sweep.of(4, 60));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void clusterOnSharedStorage(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int hosts = random.nextInt(2, 6);
        int memory = 256 << random.nextInt(3);
        Scenario scenario = SoundScenario.of(
                SoundScenario.HOST_FAILURE,
                "hosts: " + hosts + ", hostMemory: " + memory + "GB, vmMemory: "
                        + random.nextInt(memory * (hosts - 1), 2 * memory * hosts) + "GB, vcpus: "
                        + random.nextInt(60, 128 * (hosts + 2)),
                NO_HEADROOM);

        compare(
                scenario,
                List.of(new Architecture(CLUSTER, false)),
                List.of(
                        options(Piece.HOSTS, HOSTS, above(hosts, 7)),
                        options(Piece.MEMORY, HOST_MEMORY, memoryAbove(memory)),
                        options(Piece.PROCESSORS, HOST_CORES, above(4, 12).map(step -> 8 * step))));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void poolOrNewSharedStorage(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int hosts = random.nextInt(3, 6);
        Scenario scenario = SoundScenario.of(
                SoundScenario.HOST_FAILURE,
                SoundScenario.POOL + ", hosts: " + hosts + ", vmMemory: " + random.nextInt(500, 600 * hosts)
                        + "GB, vmStorage: " + random.nextInt(6 * hosts, 24 * hosts) + "TB, writes: "
                        + random.nextInt(10, 3000) + "MB/s",
                NO_HEADROOM);

        compare(
                scenario,
                List.of(new Architecture(CLUSTER, true), new Architecture(CLUSTER, false)),
                List.of(
                        options(Piece.HOSTS, HOSTS, above(hosts, 3)),
                        options(Piece.MEMORY, HOST_MEMORY, memoryAbove(512).limit(3)),
                        options(Piece.DRIVES, CAPACITY_DRIVES, above(6, 18)),
                        options(Piece.NETWORK, STORAGE_NETWORK, Stream.of(25_000_000_000L)),
                        options(Piece.SHARED_STORAGE, SHARED_STORAGE, Stream.of(true))));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void ownedSecondSite(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int hosts = random.nextInt(1, 4);
        Scenario scenario = SoundScenario.of(
                SITE_FAILURE,
                "secondSiteHosts: " + hosts + ", secondSiteHostMemory: 256GB, vmMemory: " + random.nextInt(200, 1900)
                        + "GB, replicasSeeded: yes, secondSiteStorage: 8TB, betweenSites: 100Mbit/s, writes: "
                        + random.nextInt(7, 14) + "MB/s",
                NO_HEADROOM);

        compare(
                scenario,
                List.of(REPLICA),
                List.of(
                        options(Piece.HOSTS, SECOND_SITE_HOSTS, above(hosts, 3)),
                        options(Piece.MEMORY, SECOND_SITE_HOST_MEMORY, memoryAbove(256)),
                        options(
                                Piece.DRIVES,
                                SECOND_SITE_STORAGE,
                                above(8, 3).map(terabytes -> terabytes * 1024L * GB)),
                        options(
                                Piece.LINE,
                                BETWEEN_SITES,
                                Stream.of(200, 300, 500).map(megabits -> megabits * 1_000_000L))));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void newSecondSite(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Scenario scenario = SoundScenario.of(
                SITE_FAILURE,
                "secondSite: no, secondSiteHosts: unknown, secondSiteHostMemory: unknown, secondSiteHostCores: 32, buy: [secondSite], "
                        + "vmCount: " + random.nextInt(8, 30) + ", vmMemory: " + random.nextInt(40, 1400)
                        + "GB, vcpus: " + random.nextInt(30, 500),
                NO_HEADROOM);

        compare(
                scenario,
                List.of(REPLICA),
                List.of(
                        options(Piece.SECOND_SITE, SECOND_SITE, Stream.of(true)),
                        options(Piece.SECOND_SITE, SECOND_SITE_HOSTS, above(0, 8)),
                        options(
                                Piece.SECOND_SITE,
                                SECOND_SITE_HOST_MEMORY,
                                memoryAbove(0).filter(size -> size <= 512 * GB))));
    }

    /// The grid must also reach the advisor's own purchases, so that a grid without solutions cannot pass.
    private static void compare(Scenario scenario, List<Architecture> architectures, List<List<Change>> dimensions) {
        DesignResult advised = Assessments.designFor(Assessments.ASSESSOR.assess(scenario), DesignAim.LEAST_COST);
        List<BillLine> least = Purchases.of(advised.design(), advised.changes());
        String description = advised.title() + Assessments.changes(advised);
        assertThat(advised.state()).as(description).isIn(VerdictState.MET, VerdictState.MET_IF);

        DesignEvaluator rules = new DesignEvaluator(Advisor.shipped(), scenario);
        boolean matched = false;
        for (List<Change> changes : combinations(dimensions)) {
            Scenario changed = Change.applyAll(scenario, changes);
            for (Architecture architecture : architectures) {
                var design = InfrastructureDesign.build(scenario.have(), changed, architecture, rules.limits());
                int order = PurchaseOrder.CHEAPEST_FIRST.compare(Purchases.of(design, changes), least);
                if (order <= 0 && isMet(rules.evaluate(design))) {
                    assertThat(order)
                            .as(
                                    "%s against %s",
                                    changes.stream().map(Change::text).toList(), description)
                            .isZero();
                    matched = true;
                }
            }
        }
        assertThat(matched).as("the grid reaches %s", description).isTrue();
    }

    private static boolean isMet(DesignPlan plan) {
        return plan.designResults().stream().allMatch(result -> result.state() == VerdictState.MET)
                && plan.count(VerdictState.MET) == plan.results().size();
    }

    /// Returns every choice of at most one change from each dimension.
    private static List<List<Change>> combinations(List<List<Change>> dimensions) {
        List<List<Change>> all = new ArrayList<>(List.of(List.of()));
        for (List<Change> dimension : dimensions) {
            for (List<Change> chosen : List.copyOf(all)) {
                dimension.forEach(change -> all.add(
                        Stream.concat(chosen.stream(), Stream.of(change)).toList()));
            }
        }
        return all;
    }

    private static <T> List<Change> options(Piece piece, ScenarioField<T> field, Stream<T> values) {
        return values.map(value -> Change.of(piece, field.key() + ": " + value, field, value))
                .toList();
    }

    private static Stream<Integer> above(int present, int steps) {
        return IntStream.rangeClosed(present + 1, present + steps).boxed();
    }

    private static Stream<Long> memoryAbove(int gigabytes) {
        return OrderableSizes.HOST_MEMORY.stream().filter(size -> size > gigabytes * GB);
    }
}
