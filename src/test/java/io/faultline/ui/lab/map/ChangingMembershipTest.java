package io.faultline.ui.lab.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.host.Host;
import io.faultline.lab.view.LabView;
import io.faultline.rehearsal.json.StateJson;
import io.faultline.testing.Story;
import io.faultline.ui.fabric.text.EventLines;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.actions.Actions;
import io.faultline.ui.lab.pane.Changes;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Glances;
import io.faultline.ui.lab.words.Facts;
import io.faultline.ui.lab.words.Things;
import java.time.LocalTime;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// The map, its list twin, the cards and the menus of a fabric whose nodes and clusters come and go.
class ChangingMembershipTest {
    private static final LocalTime TEN = LocalTime.of(10, 0);

    @Test
    void everyHostIsShownWhileNodesAndClustersComeAndGo() {
        Changes.ofMembership(ChangingMembershipTest::seen);
    }

    @Test
    void everyHostIsShownDuringARunAndAnUpgrade() {
        Changes.ofSoftware(ChangingMembershipTest::seen);
    }

    private static void seen(Story story) {
        Glance glance = Glances.of(story);
        assertThat(MapViews.of(glance, TEN).hosts()).hasSameSizeAs(story.state().hosts());
        assertThat(ListRows.roles(glance)).hasSameSizeAs(story.state().vms());
        assertThat(ListRows.nodes(glance)).hasSameSizeAs(story.state().hosts());
        assertThat(ListRows.disks(glance)).hasSameSizeAs(story.state().volumes());
        assertThat(ListRows.networks(glance)).hasSameSizeAs(story.state().networks());
        assertThat(EventLines.of(glance.events(), new TreeMap<>())).hasSameSizeAs(glance.events());
        LabView.of(story.state(), story.simulation().now());
        StateJson.of(story.state(), story.simulation().now());
        for (Host host : story.state().hosts()) {
            Thing thing = Things.host(host.id().name());
            assertThat(Facts.of(story.state(), host)).isNotEmpty();
            assertThat(Actions.of(story.state(), thing)).isNotEmpty();
            assertThat(Things.belief(story.state(), thing)).isPresent();
            Fuses.on(glance, host);
        }
    }
}
