package io.faultline.ui.lab.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.command.OperatorCommand.StartVm;
import io.faultline.fabric.command.ReplicationCommand.StartFailover;
import io.faultline.fabric.command.ReplicationCommand.TestFailover;
import io.faultline.testing.Story;
import io.faultline.testing.TwoPlaces;
import io.faultline.ui.fabric.view.VmView;
import io.faultline.ui.lab.pane.Glances;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A replica has the name of its primary: the list and the map say which is which.
class ReplicaRowsTest {
    private final Story story = TwoPlaces.replicating(Duration.ofMinutes(5), 0).advance(Duration.ofMinutes(7));

    private static List<String> texts(ListRow row) {
        return row.cells().stream().map(ListCell::text).toList();
    }

    @Test
    void eachSideHasARowThatStaysWhileTimePasses() {
        List<ListRow> rows = ReplicaRows.of(Glances.of(story), LocalTime.of(10, 0));
        assertThat(rows).hasSize(2);
        assertThat(texts(rows.getLast())).startsWith("SQL01", "Replica", "HV02", "Normal", "Replicating");
        story.advance(Duration.ofMinutes(1));
        assertThat(ReplicaRows.of(Glances.of(story), LocalTime.of(10, 0))).isEqualTo(rows);
    }

    @Test
    void aVmAndItsReplicaCountAsOne() {
        assertThat(MapViews.of(Glances.of(story), LocalTime.of(10, 0)).note()).contains("1 VM with 1 replica");
        assertThat(down()).isEmpty();

        story.failsPower("HV01").when(new StartFailover(story.vm("SQL01@HV02"), null));
        assertThat(down()).containsExactly("HV01");
        story.when(new StartVm(story.vm("SQL01@HV02")));
        assertThat(down()).containsExactly("HV02");
        story.advance(Duration.ofMinutes(5));
        assertThat(down()).isEmpty();
        story.failsPower("HV02");
        assertThat(down()).hasSize(1);
    }

    private List<String> down() {
        return new VmFilter("", "", true)
                .select(story.state()).stream().map(vm -> vm.owner().name()).toList();
    }

    @Test
    void replicasAndTestsAreMarkedAsWhatTheyAre() {
        story.when(new TestFailover(story.vm("SQL01@HV02"), null));
        assertThat(ListRows.roles(Glances.of(story)))
                .extracting(row -> texts(row).getFirst() + ": " + texts(row).getLast())
                .containsExactly(
                        "SQL01: ", "SQL01: Replica of SQL01 on HV01", "SQL01 - Test: Test failover VM for SQL01");
        assertThat(MapViews.of(Glances.of(story), LocalTime.of(10, 0)).vms().values())
                .extracting(VmView::kind)
                .containsExactlyInAnyOrder(null, "replica", "test");
    }
}
