package io.faultline.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.fabric.cluster.CoreResource;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.command.RoleCommand;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Snapshot;
import io.faultline.testing.Fabrics;
import io.faultline.testing.Sizes;
import io.faultline.testing.Story;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Nodes and the witness are lost in any order and together, and the witness comes back, under every way to vote:
/// against the rules written down a second time, counted on fingers.
@Tag("long")
class QuorumWithWitnessByHandTest {

    private enum Way {
        DYNAMIC(WindowsVersion.WS2022),
        WITNESS_ALWAYS(WindowsVersion.WS2012),
        FIXED(WindowsVersion.WS2019),
        DISK_ONLY(WindowsVersion.WS2016);

        private final WindowsVersion version;

        Way(WindowsVersion version) {
            this.version = version;
        }
    }

    private enum Fate {
        STAYS,
        GOES,
        RETURNS
    }

    /// What is lost at one instant.
    private record Act(int nodes, Fate witness) {}

    /// Where some acts have led.
    private record Stand(Way way, int nodes, Snapshot<FabricState> fabric, int gone, boolean online, List<Act> acts) {}

    @TestFactory
    Stream<DynamicTest> everyOrderOfLosses() {
        List<DynamicTest> all = new ArrayList<>();
        for (Way way : Way.values()) {
            for (int nodes = 2; nodes <= Sweep.of(5, 7); nodes++) {
                int count = nodes;
                all.add(DynamicTest.dynamicTest(
                        nodes + " nodes, " + way, () -> every(begun(count, way), count < 4 ? 3 : 2)));
            }
        }
        return all.stream();
    }

    /// From six nodes on at most two are lost at once.
    private static void every(Stand before, int more) {
        int nodes = before.nodes;
        for (int lost = 0; more > 0 && lost < 1 << nodes; lost++) {
            if ((lost & before.gone) == 0 && (nodes < 6 || Integer.bitCount(lost) <= 2)) {
                for (Fate fate : Fate.values()) {
                    check(before, new Act(lost, fate)).ifPresent(after -> every(after, more - 1));
                }
            }
        }
    }

    private static Stand begun(int nodes, Way way) {
        Story story = Story.of(Fabrics.cluster(nodes, way.version, Sizes.gib(64)));
        story.when(new OperatorCommand.SetQuorum(
                id(story), new Witness(Witness.Kind.DISK, "Cluster Disk 1", true), way == Way.DISK_ONLY));
        if (way == Way.FIXED) {
            story.when(new OperatorCommand.SetClusterProperty(id(story), ClusterProperty.DYNAMIC_QUORUM, 0));
        }
        return new Stand(way, nodes, story.simulation().snapshot(), 0, true, List.of());
    }

    /// @return where it leads, unless the cluster is down
    private static Optional<Stand> check(Stand before, Act act) {
        Story story = Story.of(before.fabric);
        Way way = before.way;
        Set<String> alive = QuorumByHandTest.names(~before.gone, before.nodes);
        Set<String> lost = QuorumByHandTest.names(act.nodes, before.nodes);
        Set<String> voters = story.voters();
        boolean votes = witnessVotes(way, alive.size(), before.online);
        int total = way == Way.DISK_ONLY ? 1 : voters.size() + (votes ? 1 : 0);
        boolean goes = act.witness == Fate.GOES && before.online;
        boolean returns = act.witness == Fate.RETURNS && !before.online;
        alive.removeAll(lost);
        voters.retainAll(alive);
        boolean online = before.online && !goes;
        int kept = alive.isEmpty() ? 0 : voters.size() + (votes && online ? 1 : 0);
        story.fails(lost.toArray(String[]::new));
        if (goes) {
            story.when(new Incident.FailWitness(id(story)));
        }
        story.settle();
        List<Act> acts = new ArrayList<>(before.acts);
        acts.add(act);
        String what = "%d nodes, %s, %s".formatted(before.nodes, way, acts);
        boolean up = 2 * kept > total;
        assertThat(story.state().clusters().getFirst().up()).as(what).isEqualTo(up);
        if (!up) {
            return Optional.empty();
        }
        if (returns) {
            story.when(new Incident.RepairWitness(id(story)))
                    .when(new RoleCommand.SetCoreResource(id(story), CoreResource.WITNESS, true))
                    .settle();
            online = true;
        }
        assertThat(story.voters().size()).as(what).isEqualTo(count(way, before.nodes, alive.size(), online));
        assertThat(story.state().clusters().getFirst().quorum().witnessWeight())
                .as(what)
                .isEqualTo(witnessVotes(way, alive.size(), online) ? 1 : 0);
        return Optional.of(
                new Stand(way, before.nodes, story.simulation().snapshot(), before.gone | act.nodes, online, acts));
    }

    private static boolean witnessVotes(Way way, int alive, boolean online) {
        return switch (way) {
            case DYNAMIC -> online && (alive % 2 == 0 || alive == 1);
            case WITNESS_ALWAYS -> online;
            case FIXED, DISK_ONLY -> true;
        };
    }

    private static int count(Way way, int nodes, int alive, boolean online) {
        return switch (way) {
            case DYNAMIC, WITNESS_ALWAYS -> online || alive % 2 == 1 ? alive : alive - 1;
            case FIXED -> nodes;
            case DISK_ONLY -> 0;
        };
    }

    private static ClusterId id(Story story) {
        return story.state().clusters().getFirst().id();
    }
}
