package io.faultline.ui.lab.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Finding;
import io.faultline.blueprint.Blueprint;
import io.faultline.fabric.command.SwitchCommand;
import io.faultline.testing.Story;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.lab.pane.Glances;
import io.faultline.ui.lab.words.States;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// The map and the live rules agree about the uplinks of the adapter lab.
class UplinkFailureTest {
    private final Story story;

    UplinkFailureTest() throws IOException {
        story = Story.of(
                Blueprint.read("blueprint.yaml", Files.readString(Path.of("labs/team-the-uplinks/blueprint.yaml")))
                        .state());
    }

    private void failAdapter(String host) {
        story.when(new SwitchCommand.SetAdapterFault(story.host(host), "NIC1", true));
    }

    private List<String> switches() {
        return MapViews.of(Glances.of(story), LocalTime.NOON).hosts().values().stream()
                .flatMap(host -> Objects.requireNonNull(host.switches()).stream())
                .map(each -> each.state().word() + " "
                        + each.uplinks().stream()
                                .map(uplink -> uplink.state().word())
                                .toList())
                .toList();
    }

    private List<String> findings() {
        return Advisor.shipped().findings(story.state(), story.simulation().now(), _ -> true).stream()
                .map(Finding::text)
                .filter(text -> text.contains("uplink"))
                .toList();
    }

    @Test
    void theMapMarksFailedUplinksAndTheirVms() {
        assertThat(switches()).containsExactly("No team [Up]", "SET team [Up, Up]", "SET team [Up, Up]");
        failAdapter("HV01");
        failAdapter("HV02");

        assertThat(switches())
                .containsExactly("No link [Disconnected]", "Degraded [Disconnected, Up]", "SET team [Up, Up]");
        assertThat(States.belief(story.state(), story.machine("SQL01")))
                .isEqualTo(StateView.of(Mark.ISOLATED, "Running, no network"));
        assertThat(States.truth(story.state(), story.machine("SQL01")))
                .isEqualTo(StateView.cut(Mark.DOWN, "No network"));
        assertThat(States.truth(story.state(), story.machine("DC01"))).isNull();
    }

    @Test
    void theCheckReportsASingleUplinkAndAFailedMember() {
        assertThat(findings()).singleElement().asString().contains("HV01 has only one uplink");
        failAdapter("HV02");

        assertThat(findings()).hasSize(2).anyMatch(text -> text.contains("HV02 has an uplink that is down"));
    }
}
