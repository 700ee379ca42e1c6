package io.faultline.ui.lab.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.ScriptLine;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.testing.QuorumLab;
import io.faultline.testing.Story;
import io.faultline.ui.fabric.view.VolumeView;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Glances;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The List view shows what the cmdlets return.
@NullMarked
class ListCmdletParityTest {
    private final Rehearsal run =
            Rehearsal.of(Play.of(LabLibrary.shipped().lab("two-nodes-one-missing-vote"), 1, Mode.GUIDED));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Invoke-Fault -PowerLoss HV01; Repair-Fault -PowerLoss HV01; Invoke-Fault -PowerLoss HV02",
                "Invoke-Fault -Network 'Migration network'",
                "Invoke-Fault -NetworkPort HV02 -Network 'Migration network'",
                "Move-ClusterGroup 'Cluster Group' -Node HV02",
                "Suspend-ClusterNode HV01 -Drain",
                "Set-ClusterQuorum -NoWitness; Stop-ClusterResource 'Cluster Disk 1'",
                "Get-ClusterSharedVolume | Suspend-ClusterResource -Force"
            })
    void theColumnsMatchDuringAndAfterAChange(String script) {
        type(QuorumLab.DISK_WITNESS);
        Stream.of(script.split("; ", -1)).forEach(line -> {
            type(line);
            run.advanceTo(run.now().plus(Duration.ofSeconds(25)));
            compare();
            run.settle();
            compare();
        });
    }

    @Test
    void theMapConnectsTheWitnessDiskToItsOwner() {
        type(QuorumLab.DISK_WITNESS);
        type("Invoke-Fault -PowerLoss HV01");
        run.advanceTo(run.now().plus(Duration.ofSeconds(25)));

        VolumeView disk = VolumeViews.of(
                Glances.view(Story.of(run.stage().snapshot())),
                run.state().volumes().getLast(),
                run.state().clusters().getFirst());

        assertThat(disk.paths()).isEqualTo(Map.of("HV02", VolumeView.Path.DIRECT));
    }

    private void compare() {
        Glance glance = Glances.of(Story.of(run.stage().snapshot()));
        // As in Failover Cluster Manager, Status shows StatusInformation unless that is Normal.
        assertThat(cells(ListRows.nodes(glance), 0, 1, 2, 3))
                .isEqualTo(
                        query("Get-ClusterNode", "Name", "State", "StatusInformation", "NodeWeight", "DynamicWeight")
                                .stream()
                                .map(row -> row.replace(" Normal", "").replace("Down Isolated", "Isolated"))
                                .toList());
        assertThat(cells(ListRows.networks(glance), 0, 1))
                .hasSameElementsAs(query("Get-ClusterNetwork", "Name", "State"));
        assertThat(cells(ListRows.roles(glance), 0, 2)).isSubsetOf(query("Get-ClusterGroup", "Name", "OwnerNode"));
        assertThat(cells(ListRows.disks(glance), 1, 3))
                .containsExactly(
                        query("Get-ClusterSharedVolume", "State", "OwnerNode").getFirst(),
                        query("Get-ClusterResource 'Cluster Disk 1'", "State", "OwnerNode")
                                .getFirst());
    }

    /// Leaves out the details that follow a state, as in "Paused, drained".
    private static List<String> cells(List<ListRow> rows, int... columns) {
        return rows.stream()
                .map(row -> IntStream.of(columns)
                        .mapToObj(column -> row.cells().get(column).text().replaceFirst(",.*", ""))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private List<String> query(String command, String... properties) {
        type(command + " | Select-Object " + String.join(", ", properties));
        return run.run().answers().getLast().rows().values().stream()
                .map(row -> Stream.of(properties)
                        .map(property -> String.valueOf(row.get(property)))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private void type(String line) {
        assertThat(run.play(ScriptLine.of(line))).as(line).isTrue();
    }
}
