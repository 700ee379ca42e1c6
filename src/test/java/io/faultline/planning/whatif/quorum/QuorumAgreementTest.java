package io.faultline.planning.whatif.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Advisor;
import io.faultline.blueprint.Blueprint;
import io.faultline.blueprint.ScriptLine;
import io.faultline.fabric.task.TaskState;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.whatif.quorum.FailureResult.Cause;
import io.faultline.planning.whatif.quorum.FailureResult.Outcome;
import io.faultline.planning.whatif.quorum.FailureResult.Possibility;
import io.faultline.planning.whatif.quorum.FailureResult.State;
import io.faultline.planning.whatif.quorum.FailureResult.Voter;
import io.faultline.planning.whatif.quorum.FailureStep.Part;
import io.faultline.pool.PoolStatus;
import io.faultline.rehearsal.Entry;
import io.faultline.rehearsal.Rehearsal;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares the answers of the rules with the same failures in the simulator.
@NullMarked
@Tag("long")
class QuorumAgreementTest {

    private static final int LEAST_RUNS = Sweep.of(2, 4);

    /// Enough for a possibility that needs several rolls of the dice.
    private static final int MOST_RUNS = 400;

    private static final WhatIfRules RULES = WhatIfRules.of(Advisor.shipped());

    /// What random cases rarely reach.
    private static final List<String> EDGE_CASES = List.of(
            "nodes=2&nodes-b=2&witness=cloud&preferred-site=room-b&fail=link",
            "nodes=2&nodes-b=2&witness=cloud&san-location=room-b&preferred-site=room-b&fail=link",
            "nodes=3&nodes-b=3&witness=cloud&resiliency=single-parity&fail=room-b",
            "nodes=3&nodes-b=3&witness=cloud&resiliency=three-way-mirror&fail=room-b",
            "nodes=3&nodes-b=3&witness=cloud&resiliency=two-way-mirror&fail=room-b",
            "nodes=8&nodes-b=8&witness=cloud&storage=s2d&fail=room-a&fail=HV16",
            "nodes=8&nodes-b=8&witness=cloud&storage=s2d&fail=HV01,HV08,HV09,HV15",
            "nodes=16&storage=s2d&fail=HV01,HV09,HV16",
            "nodes=16&resiliency=dual-parity&fail=HV01,HV02,HV03",
            "nodes=16&resiliency=dual-parity&fail=HV01,HV02,HV16",
            "nodes=16&resiliency=dual-parity&fail=HV01,HV09,HV16",
            "nodes=32&nodes-b=32&witness-location=room-b&fail=link&fail=HV64");

    static Stream<String> randomCases() {
        return Stream.concat(
                EDGE_CASES.stream(),
                IntStream.range(0, Sweep.of(100, 3_000)).mapToObj(seed -> randomCase(new Random(seed), true)));
    }

    static Stream<String> randomClusters() {
        return Stream.concat(
                Stream.of(new QuorumQuestion().example().query()),
                IntStream.range(0, Sweep.of(8, 150)).mapToObj(seed -> randomCase(new Random(-1 - seed), false)));
    }

    @ParameterizedTest
    @MethodSource("randomCases")
    void enteredFailuresAgree(String query) {
        QuorumAnswer answer = new QuorumQuestion().answer(WhatIfValues.parse(query), RULES);

        assertAgrees(query, answer.cluster(), answer.result());
    }

    @ParameterizedTest
    @MethodSource("randomClusters")
    void everyCellOfTheTableAgrees(String query) {
        FailureTable table =
                new QuorumQuestion().answer(WhatIfValues.parse(query), RULES).table();

        assertThat(table.rows()).isNotEmpty();
        for (FailureTable.Row row : table.rows()) {
            for (int column = 0; column < table.columns().size(); column++) {
                FailureTable.Column heading = table.columns().get(column);
                assertAgrees(
                        query + " / " + row.label() + " / " + heading.title(),
                        heading.cluster(),
                        row.results().get(column));
            }
        }
    }

    /// Every simulated run must be one of the possibilities, and every possibility must occur.
    private static void assertAgrees(String name, QuorumCase cluster, FailureResult result) {
        QuorumSandbox sandbox = QuorumSandbox.of(cluster, result.steps());
        boolean withoutPool = StandIn.of(cluster).contains(StandIn.POOL);
        List<Possibility> expected = result.possibilities().stream()
                .map(each -> withoutPool ? ignoringStorage(each) : each)
                .toList();
        Set<Possibility> seen = new HashSet<>();
        for (int run = 0; run < LEAST_RUNS || (!seen.containsAll(expected) && run < MOST_RUNS); run++) {
            QuorumSimulation simulation = simulate(name, sandbox, run);
            Possibility actual = possibilityOf(name, simulation);
            assertThat(actual).as("%s, run %d", name, run).isIn(expected);
            if (actual.equals(expected.getFirst())) {
                assertSameStates(name, result, simulation);
            }
            seen.add(actual);
        }
        assertThat(seen).as(name).containsAll(expected);
        Set<Outcome> outcomes = seen.stream().map(Possibility::outcome).collect(Collectors.toSet());
        if (!withoutPool) {
            assertThat(result.outcome())
                    .as(name)
                    .isEqualTo(
                            outcomes.size() > 1
                                    ? Outcome.DEPENDS
                                    : outcomes.iterator().next());
        }
    }

    /// The seed decides which node has no vote, and the owner of the core group which room gets the witness.
    private static QuorumSimulation simulate(String name, QuorumSandbox sandbox, int number) {
        Blueprint blueprint = Blueprint.read(name, sandbox.build().orElseThrow().blueprint());
        Rehearsal run = Rehearsal.of(blueprint, number, (_, _) -> {});
        // The first runs take the owner from each room in turn.
        int nodes = sandbox.cluster().nodes();
        int owner = number % 2 == 0 ? number / 2 % nodes : nodes - 1 - number / 2 % nodes;
        if (owner > 0) {
            run.play(ScriptLine.of("Move-ClusterGroup 'Cluster Group' -Node " + QuorumCase.nodeName(owner)));
        }
        QuorumSimulation simulation = QuorumSimulator.run(sandbox, run, () -> {});
        assertThat(blueprint.warnings()).as(name).isEmpty();
        assertThat(run.run().entries()).as(name).noneMatch(Entry.Refused.class::isInstance);
        assertThat(run.state().maintenance().tasks().runs())
                .as(name)
                .allMatch(task -> task.state() == TaskState.COMPLETED);
        return simulation;
    }

    private static Possibility possibilityOf(String name, QuorumSimulation simulation) {
        assertThat(simulation.countRunning()).as("%s: running VMs", name).isIn(0L, (long)
                simulation.vms().size());
        Cause cause = simulation.countRunning() > 0 ? Cause.NONE : causeOf(simulation);
        return new Possibility(
                cause == Cause.NONE ? Outcome.RUNS : Outcome.STOPS, cause, simulation.votes(), simulation.members());
    }

    private static Cause causeOf(QuorumSimulation simulation) {
        if (!simulation.hasQuorum()) {
            return Cause.CLUSTER_QUORUM;
        }
        return simulation
                .pool()
                .map(pool -> pool.status() == PoolStatus.READ_ONLY ? Cause.POOL_QUORUM : Cause.RESILIENCY)
                .orElse(Cause.STORAGE);
    }

    /// A SAN stands in for a pool that the simulator cannot create, so only cluster quorum can be compared.
    private static Possibility ignoringStorage(Possibility possibility) {
        return possibility.cause() == Cause.CLUSTER_QUORUM
                ? possibility
                : new Possibility(Outcome.RUNS, Cause.NONE, possibility.votes(), possibility.members());
    }

    /// The answer draws the first of its possibilities.
    private static void assertSameStates(String name, FailureResult result, QuorumSimulation simulation) {
        for (Voter node : result.nodes()) {
            assertThat(simulation.nodes().get(node.part().index()).state())
                    .as("%s: %s", name, node.name())
                    .isIn(node.state() == State.UNCERTAIN ? List.of(State.UP, State.STOPPED) : List.of(node.state()));
        }
        assertThat(simulation.witness().map(Voter::state))
                .as("%s: witness", name)
                .isEqualTo(result.witness().map(Voter::state));
        if (simulation.hasQuorum()) {
            simulation
                    .pool()
                    .ifPresent(pool ->
                            assertThat(result.poolVotes()).as("%s: pool", name).contains(pool.votes()));
        }
    }

    private static String randomCase(Random random, boolean withFailures) {
        int nodesA = 1 + random.nextInt(random.nextInt(4) == 0 ? 8 : 4);
        int nodesB = switch (random.nextInt(3)) {
            case 0 -> 0;
            case 1 -> nodesA;
            default -> 1 + random.nextInt(4);
        };
        WhatIfValues values = WhatIfValues.NONE
                .with(QuorumOptions.NODES, String.valueOf(nodesA))
                .with(QuorumOptions.NODES_B, String.valueOf(nodesB));
        for (WhatIfOption option : List.of(
                QuorumOptions.WITNESS,
                QuorumOptions.WITNESS_LOCATION,
                QuorumOptions.STORAGE,
                QuorumOptions.SAN_LOCATION)) {
            values = values.with(option, pick(random, option.choices()).value());
        }
        for (WhatIfOption option :
                List.of(QuorumOptions.RESILIENCY, QuorumOptions.WINDOWS, QuorumOptions.PREFERRED_SITE)) {
            values = values.with(
                    option,
                    random.nextInt(3) == 0 ? pick(random, option.choices()).value() : "");
        }
        int nodes = nodesA + nodesB;
        if (random.nextInt(5) == 0) {
            values = values.with(
                    QuorumOptions.NO_VOTE,
                    random.ints(random.nextInt(nodes), 0, nodes)
                            .mapToObj(QuorumCase::nodeName)
                            .collect(Collectors.joining(",")));
        }
        return values.with(
                        QuorumOptions.FAIL,
                        withFailures ? randomSteps(random, QuorumOptions.readCluster(values)) : List.of())
                .query();
    }

    private static List<String> randomSteps(Random random, QuorumCase cluster) {
        List<Part> parts = Stream.concat(
                        IntStream.range(0, cluster.nodes()).mapToObj(Part::node),
                        Stream.of(Part.room(Room.A), Part.room(Room.B), Part.LINK, Part.LINK, Part.WITNESS))
                .filter(cluster::has)
                .toList();
        return Stream.generate(() -> new FailureStep(Stream.generate(() -> pick(random, parts))
                                .limit(pick(random, List.of(1, 1, 1, 2, 2, 3)))
                                .toList())
                        .text())
                .limit(1 + random.nextInt(4))
                .toList();
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
