package io.faultline.ui.lab.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprint;
import io.faultline.planning.environment.LargeEnvironments;
import io.faultline.testing.Story;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.pane.Glances;
import io.faultline.ui.lab.words.Things;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The timeline of a cluster with more hosts, volumes and VMs than it has room for.
class LargeTimelineTest {
    private static final String FAILED_HOST = LargeEnvironments.hostName(4);

    private final Story story = Story.of(Blueprint.read("prod.yaml", LargeEnvironments.blueprint(10, 120))
                    .state())
            .failsPower(FAILED_HOST)
            .advance(Duration.ofSeconds(25));

    @Test
    void theFailedHostAndItsVmsComeBeforeTheVolumesThatMoved() {
        List<String> lanes = lanes(Optional.empty());

        assertThat(lanes).hasSize(10);
        assertThat(lanes.subList(0, 2)).contains(FAILED_HOST);
        assertThat(lanes.subList(2, 8))
                .allMatch(vm -> story.machine(vm).owner().name().equals(FAILED_HOST));
        assertThat(lanes.subList(8, 10)).allMatch(volume -> volume.startsWith("DS_"));
    }

    @Test
    void theSelectedVmGetsALane() {
        String last = LargeEnvironments.vmName(114);

        assertThat(lanes(Optional.empty())).doesNotContain(last);
        assertThat(lanes(Optional.of(Things.vm(last)))).contains(last).hasSize(10);
    }

    private List<String> lanes(Optional<Thing> selected) {
        return new LanesViews(LocalTime.NOON)
                .next(Glances.of(story), List.of(), selected).runs().values().stream()
                        .flatMap(run -> run.lanes().entrySet().stream())
                        .sorted(Comparator.comparingInt(lane -> lane.getValue().order()))
                        .map(Map.Entry::getKey)
                        .toList();
    }
}
