package io.faultline.ui.lab.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.RoleCommand;
import io.faultline.testing.Fabrics;
import io.faultline.testing.Story;
import io.faultline.ui.fabric.text.EventLine;
import io.faultline.ui.fabric.view.MapView;
import io.faultline.ui.lab.pane.AttemptLog;
import io.faultline.ui.lab.pane.Glances;
import java.time.LocalTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A cluster network that an administrator has renamed.
class RenamedNetworkTest {
    @Test
    void theMapTheListAndTheEventsShowItsNewName() {
        Story story = Story.of(Fabrics.cluster(3));
        story.when(new RoleCommand.RenameClusterNetwork(
                story.state().clusters().getFirst().id(),
                story.state().networks().getFirst().id(),
                "Backbone"));

        MapView map = MapViews.of(Glances.of(story), LocalTime.MIDNIGHT);
        assertThat(map.networks()).containsKey("Backbone");
        assertThat(map.hosts().values())
                .allSatisfy(host -> assertThat(host.links()).containsKey("Backbone"));
        assertThat(ListRows.networks(Glances.of(story)).getFirst().cells().toString())
                .contains("Backbone");

        story.when(new Incident.FailNetwork(story.state().networks().getFirst().id()));
        assertThat(new AttemptLog(List.of()).newest(Glances.of(story), 10))
                .extracting(EventLine::text)
                .contains("The switch of Backbone failed");
    }
}
