package io.faultline.ui.lab.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprint;
import io.faultline.blueprint.Blueprints;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.network.SiteLine;
import io.faultline.testing.Story;
import io.faultline.testing.TwoSites;
import io.faultline.ui.fabric.view.MapView;
import io.faultline.ui.fabric.view.PartView;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.actions.LineFaults;
import io.faultline.ui.lab.pane.Glances;
import io.faultline.ui.lab.words.Chosen;
import io.faultline.ui.lab.words.Things;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Sites with a line between them, and clusters beside each other, are grounds of their own on the map.
class GroundsTest {
    private final Story story =
            Story.of(Blueprints.shipped("two-sites-two-clusters").state());

    @Test
    void eachSiteSaysWhatRunsThereAndHowFastItsLineIs() {
        assertThat(ground("Lyon").votes()).isEqualTo("LYON 3 of 3 votes, 2 required");
        assertThat(ground("Lyon").say()).isEqualTo("to Turin 100 Mbit/s");
        assertThat(ground("Turin").votes()).isEqualTo("TURIN 3 of 3 votes, 2 required, 1 standalone host");
        assertThat(ground("Lyon").joined()).isTrue();
        assertThat(Objects.requireNonNull(map().hosts().get("TU09")).part()).isEqualTo("Turin");
    }

    @Test
    void aLostLineIsABreakAndNeitherClusterMindsIt() {
        SiteLine line = line();
        story.when(new Incident.FailSiteLine(line.one(), line.other())).advance(Duration.ofMinutes(1));
        assertThat(ground("Lyon").joined()).isFalse();
        assertThat(ground("Lyon").say()).isEqualTo("WAN link to Turin is down");
        assertThat(ground("Turin").state().word()).isEqualTo("Has quorum");
    }

    @Test
    void aClusterThatIsDownIsSeenOnItsGround() {
        story.failsPower("TU01").failsPower("TU02").advance(Duration.ofMinutes(1));
        assertThat(ground("Turin").state().word()).isEqualTo("No quorum");
        assertThat(ground("Lyon").state().word()).isEqualTo("Has quorum");
    }

    @Test
    void sitesFollowTheBlueprintAndEmptyOnesAreDrawnOnRequest() {
        var glance = Glances.of(Story.of(Blueprint.read("test.yaml", """
                        sites: [Primary, Spare, Secondary]
                        clusters: [{ nodes: [{ name: HV01, site: Secondary }, { name: HV02, site: Secondary }] }]
                        hosts: [{ name: HV03, site: Primary }]
                        """).state()));
        MapView lab = MapViews.of(glance, LocalTime.MIDNIGHT);

        assertThat(frames(lab)).containsExactlyInAnyOrder("0 Primary: Up", "1 Secondary: Has quorum");
        assertThat(frames(MapViews.withEmptySites(glance, LocalTime.MIDNIGHT)))
                .containsExactlyInAnyOrder("0 Primary: Up", "1 Spare: No hosts", "2 Secondary: Has quorum");
        assertThat(lab.note()).startsWith("2 nodes, 1 standalone host, 0 VMs");
    }

    @Test
    void aLongSubtitleIsShortenedBesideAWitness() {
        String blueprint = """
                clusters: [{ nodes: [HV01, HV02]%s }]
                hosts: [HV03, HV04, HV05, HV06, HV07, HV08, HV09, HV10, HV11, HV12]
                vms: [{ name: VM1, on: HV03 }, { name: VM2, on: HV04 }]
                """;

        assertThat(note(blueprint.replace("%s", ""))).startsWith("2 nodes, 10 standalone hosts, 2 VMs, Windows");
        assertThat(note(blueprint.replace("%s", ", witness: { kind: cloud, name: Witness1 }")))
                .startsWith("12 hosts, 2 VMs, Windows");
    }

    private static String note(String blueprint) {
        var glance = Glances.of(Story.of(Blueprint.read("test.yaml", blueprint).state()));
        return MapViews.of(glance, LocalTime.MIDNIGHT).note();
    }

    @Test
    void aSiteOfAStretchClusterDoesNotClaimTheVotesOfTheWholeCluster() {
        MapView map = MapViews.of(Glances.of(TwoSites.story()), LocalTime.MIDNIGHT);

        assertThat(frames(map)).containsExactly("0 Lyon: Up", "1 Turin: Up");
        assertThat(Objects.requireNonNull(map.parts()).values())
                .allSatisfy(site -> assertThat(site.votes()).matches("\\d nodes? of CLU1"));
    }

    private static List<String> frames(MapView map) {
        return Objects.requireNonNull(map.parts()).entrySet().stream()
                .map(frame -> frame.getValue().order() + " " + frame.getKey() + ": "
                        + frame.getValue().state().word())
                .toList();
    }

    @Test
    void clustersOfOneSiteAreGroundsToo() {
        Story beside = Story.of(
                Blueprint.read("test.yaml", "clusters: [{ nodes: [HV01, HV02] }, { nodes: [HV03] }]\nhosts: [HV04]")
                        .state());
        assertThat(Objects.requireNonNull(
                        MapViews.of(Glances.of(beside), LocalTime.MIDNIGHT).parts()))
                .containsOnlyKeys("CLU1", "CLU2", "Standalone");
    }

    @Test
    void whatIsChosenSaysWhichClusterIsMeant() {
        assertThat(Chosen.cluster(story.state(), Optional.empty()).map(Cluster::id))
                .hasToString("Optional[LYON]");
        assertThat(Chosen.cluster(story.state(), Optional.of(Things.vm("APP01")))
                        .map(Cluster::id))
                .hasToString("Optional[TURIN]");
        assertThat(Chosen.cluster(story.state(), Optional.of(Things.volume("CSV-T1")))
                        .map(Cluster::id))
                .hasToString("Optional[TURIN]");
    }

    @Test
    void aWholeLineCanBeCutOrSlowedDownAndABrokenOneMended() {
        assertThat(LineFaults.of(line()))
                .extracting(Action::words)
                .containsExactly("WAN link failure…", "Limit bandwidth to 10 Mbit/s");
        story.when(new Incident.ChangeSiteLine(line().one(), line().other(), 5, 80, 0));
        assertThat(LineFaults.of(line())).extracting(Action::words).containsExactly("Restore WAN link");
    }

    private SiteLine line() {
        return story.state().places().lines().getFirst();
    }

    private PartView ground(String name) {
        return Objects.requireNonNull(Objects.requireNonNull(map().parts()).get(name));
    }

    private MapView map() {
        return MapViews.of(Glances.of(story), LocalTime.MIDNIGHT);
    }
}
