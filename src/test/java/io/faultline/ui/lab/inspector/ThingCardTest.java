package io.faultline.ui.lab.inspector;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprint;
import io.faultline.planning.environment.LargeEnvironments;
import io.faultline.testing.Screens;
import io.faultline.testing.Story;
import io.faultline.ui.lab.pane.Glances;
import io.faultline.ui.lab.pane.QuietBench;
import io.faultline.ui.lab.words.Things;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ThingCardTest {

    @Test
    void aVmOfALargeEnvironmentShowsWhenItIsExpectedBack() {
        Story story = Story.of(
                Blueprint.read("prod.yaml", LargeEnvironments.blueprint(3, 60)).state());
        var bench = new QuietBench();
        bench.selected = Optional.of(Things.vm(LargeEnvironments.vmName(2)));
        var card = new ThingCard(bench);
        card.show(Glances.of(story));
        assertThat(Screens.text(card)).contains("Müller's Buchhaltung 0002").doesNotContain("Expected online");

        card.show(Glances.of(story.failsPower(LargeEnvironments.hostName(2))));

        assertThat(Screens.text(card)).contains("Expected online", "10:05:05, if a node can host it");
    }
}
