package io.faultline.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.Witness;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Snapshot;
import io.faultline.testing.Fabrics;
import io.faultline.testing.Story;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Every way to lose up to three groups of nodes, one group after the other, against the rules of quorum written down a
/// second time: sets of names, counted on fingers.
@Tag("long")
class QuorumByHandTest {

    /// Where some losses have led.
    private record Stand(int nodes, boolean witness, Snapshot<FabricState> fabric, List<Integer> losses, boolean up) {}

    @TestFactory
    Stream<DynamicTest> everyOrderOfLosses() {
        List<DynamicTest> all = new ArrayList<>();
        for (int nodes = 2; nodes <= 7; nodes++) {
            for (boolean witness : new boolean[] {false, true}) {
                int count = nodes;
                all.add(DynamicTest.dynamicTest(
                        nodes + " nodes" + (witness ? " and a witness" : ""),
                        () -> every(begun(count, witness), count < 7 ? 3 : 2)));
            }
        }
        return all.stream();
    }

    private static void every(Stand before, int more) {
        int gone = before.losses.stream().reduce(0, (one, other) -> one | other);
        for (int loss = 1; more > 0 && loss < 1 << before.nodes; loss++) {
            if ((loss & gone) == 0) {
                every(check(before, gone, loss), more - 1);
            }
        }
    }

    private static Stand begun(int nodes, boolean witness) {
        Story story = Story.of(Fabrics.cluster(nodes));
        if (witness) {
            story.when(new OperatorCommand.SetQuorum(
                    story.state().clusters().getFirst().id(), new Witness(Witness.Kind.DISK, "Cluster Disk 1", true)));
        }
        return new Stand(nodes, witness, story.simulation().snapshot(), List.of(), true);
    }

    private static Stand check(Stand before, int gone, int loss) {
        Story story = Story.of(before.fabric);
        Set<String> alive = names(~gone, before.nodes);
        Set<String> lost = names(loss, before.nodes);
        Set<String> voters = story.voters();
        boolean witnessVotes = before.witness && (alive.size() % 2 == 0 || alive.size() == 1);
        int sum = voters.size() + (witnessVotes ? 1 : 0);
        voters.removeAll(lost);
        alive.removeAll(lost);
        int kept = alive.isEmpty() ? 0 : voters.size() + (witnessVotes ? 1 : 0);
        boolean up = before.up && 2 * kept > sum;
        List<Integer> losses = new ArrayList<>(before.losses);
        losses.add(loss);
        story.fails(lost.toArray(String[]::new)).settle();
        assertThat(story.state().clusters().getFirst().up())
                .as("%d nodes, witness %s, losses %s", before.nodes, before.witness, losses)
                .isEqualTo(up);
        if (up && !before.witness) {
            assertThat(story.voters()).hasSize(alive.size() % 2 == 0 ? alive.size() - 1 : alive.size());
        }
        return new Stand(before.nodes, before.witness, story.simulation().snapshot(), losses, up);
    }

    /// Of the nodes whose bits are set.
    static Set<String> names(int bits, int nodes) {
        Set<String> names = new TreeSet<>();
        for (int i = 0; i < nodes; i++) {
            if ((bits >> i & 1) == 1) {
                names.add("HV%02d".formatted(i + 1));
            }
        }
        return names;
    }
}
