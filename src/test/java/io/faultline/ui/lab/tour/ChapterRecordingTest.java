package io.faultline.ui.lab.tour;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.blueprint.ScriptLine;
import io.faultline.fabric.event.HostEvent.HostPowerLost;
import io.faultline.fabric.event.MigrationEvent.LiveMigrationCompleted;
import io.faultline.fabric.event.ReplicationEvent.ReplicaFailoverStarted;
import io.faultline.fabric.event.StorageEvent.StorageMigrationCompleted;
import io.faultline.fabric.event.VmEvent.VmHeartbeatOk;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.testing.Scripted;
import io.faultline.ui.fabric.view.MapView;
import io.faultline.workbench.ScriptedRun;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The tour's figures equal those of the same commands in `simulate`, and its text says what the run does.
@NullMarked
class ChapterRecordingTest {

    @Test
    void aLiveMigrationOnlyPausesTheVm() {
        var moved = simulate(1, command(1, "migrate"), "settle")
                .all(LiveMigrationCompleted.class)
                .getFirst();

        assertThat(text(1, "result")).contains(millis(moved.totalMillis()), millis(moved.blackoutMillis()));
        assertThat(recording(1).downtime()).isEqualTo("None (" + millis(moved.blackoutMillis()) + " pause)");
        assertThat(recording(1).dataLoss()).isEqualTo("None");
    }

    @Test
    void aFailoverTakesTheDefaultTimes() {
        Scripted run = simulate(2, command(1, "migrate"), "+1m " + command(2, "silence"), "settle");

        assertThat(recording(2).downtime()).isEqualTo(outage(run)).isEqualTo("5\u00a0min\u00a05\u00a0s");
        assertThat(recording(2).dataLoss()).isEqualTo("Unsaved work");
        assertThat(text(2, "silence")).contains("after 20\u00a0s without");
        assertThat(text(2, "failover"))
                .contains("waits 4\u00a0min,", "on " + run.vm("WEB01").owner().name());
    }

    @Test
    void theReplicaLosesWhatWasNotSent() {
        Scripted run = simulate(3, "+8m " + command(3, "failure"), "+10m " + command(3, "result"), "+2m");
        String lost = millis(run.all(ReplicaFailoverStarted.class).getFirst().lostMillis());

        assertThat(recording(3).downtime()).isEqualTo(outage(run));
        assertThat(recording(3).dataLoss()).isEqualTo("The last " + lost);
        assertThat(requireNonNull(map(3, "failure").replicas()).values())
                .singleElement()
                .satisfies(arrow ->
                        assertThat(arrow.details()).contains("The copy is " + lost.replace('\u00a0', ' ') + " behind"));
        assertThat(text(3, "changes")).startsWith("Every 5\u00a0min,");
    }

    @Test
    void storageSpacesDirectHidesADriveFailureButNotANodeFailure() {
        Scripted run = simulate(4, command(4, "drive"), "+1h " + command(4, "node"), "+10m");

        assertThat(recording(4).downtimeInDetail()).startsWith("None for a drive, " + outage(run));
        assertThat(volumeStatus("drive")).containsExactly("Online, with 3 copies of all data");
        assertThat(volumeStatus("node")).containsExactly("Online, with 2 of 3 complete copies");
        assertThat(volumeStatus("limit")).containsExactly("Offline");
    }

    @Test
    void aStorageMigrationKeepsTheHostAndTheUsers() {
        var moved = simulate(5, command(5, "move"), "settle")
                .all(StorageMigrationCompleted.class)
                .getFirst();

        assertThat(moved.volume().name()).isEqualTo("CSV2");
        assertThat(text(5, "move")).contains("stays on HV01");
        assertThat(text(5, "result")).contains(millis(moved.totalMillis()));
        assertThat(List.of(recording(5).downtime(), recording(5).dataLoss())).containsOnly("None");
    }

    @ParameterizedTest
    @CsvSource({
        "1, result, true",
        "1, limit, false",
        "2, silence, false",
        "2, failover, true",
        "2, limit, false",
        "3, failure, false",
        "3, result, true",
        "4, drive, true",
        "4, node, true",
        "4, limit, false",
        "5, move, true",
        "5, limit, false"
    })
    void aSceneEndsAsItsTextSays(int chapter, String scene, boolean online) {
        assertThat(readings(chapter, scene).getFirst()).startsWith(online ? "Can work" : "Offline for");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host",
                "virtual machine (VM)",
                "cluster",
                "node",
                "live migration",
                "failover",
                "heartbeat",
                "shared storage",
                "SAN",
                "virtual hard disk",
                "Cluster Shared Volume (CSV)",
                "Hyper-V Replica",
                "primary",
                "replica",
                "Storage Spaces Direct (S2D)",
                "storage migration",
                "downtime",
                "data loss",
                "backup"
            })
    void theTourExplainsATermThatTheLabsUse(String term) {
        String all = Chapters.ALL.stream()
                .flatMap(chapter -> chapter.scenes().stream().map(ChapterRecording.of(chapter)::text))
                .collect(Collectors.joining(" "));

        assertThat(all.toLowerCase(Locale.ROOT))
                .contains("**" + term.toLowerCase(Locale.ROOT) + "**")
                .doesNotContain("{");
    }

    @Test
    void theMapShowsNothingOfLaterUnits() {
        for (Chapter chapter : Chapters.ALL) {
            assertThat(chapter.scenes())
                    .flatMap(ChapterRecording.of(chapter)::frames)
                    .noneMatch(frame -> frame.map().toString().matches("(?s).*([qQ]uorum|\\d votes|BROKER).*"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster", "heartbeat", "CSV", "SAN", "standalone", "ReFS", "NTFS"})
    void theMapUsesAWordOnlyOnceTheTextHasExplainedIt(String word) {
        var used = Pattern.compile("(?i)\\b" + word);
        var explained = Pattern.compile("\\*\\*(\\w[\\w ]*\\()?" + word + "\\)?\\*\\*");
        for (Chapter chapter : Chapters.ALL) {
            for (TourScene scene : chapter.scenes()) {
                if (explained.matcher(scene.text()).find()) {

                    return;
                }
                assertThat(words(chapter, scene)).as(scene.id()).doesNotContainPattern(used);
            }
        }
    }

    /// Returns the values in the maps of a scene, and the word that the browser adds to a host outside a cluster.
    private static String words(Chapter chapter, TourScene scene) {
        return ChapterRecording.of(chapter).frames(scene).stream()
                .map(frame -> frame.map().toString().replace("clustered=false", "standalone"))
                .map(map -> map.replaceAll("kind=\\w+|=REFS|\\b[a-z]\\w*=", ""))
                .collect(Collectors.joining());
    }

    @Test
    void theMapUsesAWordFromTheSceneThatExplainsIt() {
        assertThat(words(chapter(1), scene(1, "disk"))).contains("SAN1").doesNotContain("CSV1");
        assertThat(words(chapter(2), scene(2, "cluster"))).contains("heartbeat");
        assertThat(words(chapter(2), scene(2, "csv"))).contains("CSV1", "Cluster Shared Volume on SAN1");
        assertThat(recording(3).frames(scene(3, "replica")))
                .as("HV11 is not in the cluster")
                .allMatch(frame -> frame.map().title() == null);
    }

    @Test
    void eachTechnologyAnswersOneQuestion() {
        assertThat(TourQuestion.ALL).map(TourQuestion::answer).containsExactlyInAnyOrder(TourTechnology.values());
        assertThat(TourStep.all()).map(TourStep::id).doesNotHaveDuplicates();
    }

    @Test
    void aRefusedCommandIsAnErrorInsteadOfAStillPicture() {
        var run = new ScriptedRun(ChapterRecording.blueprint(chapter(1)));
        run.execute("Invoke-Fault -PowerLoss HV02");

        assertThatThrownBy(() -> run.execute(command(1, "migrate"))).hasMessageContaining("was refused");
    }

    private static Scripted simulate(int chapter, String... lines) {
        var blueprint = ChapterRecording.blueprint(chapter(chapter));
        return new Scripted(Rehearsal.run(
                blueprint,
                blueprint.seed(),
                Stream.of(lines).map(ScriptLine::of).toList()));
    }

    private static String outage(Scripted run) {
        return SceneFigures.format(run.at(VmHeartbeatOk.class).minus(run.at(HostPowerLost.class)));
    }

    private static String millis(long millis) {
        return SceneFigures.format(Duration.ofMillis(millis));
    }

    private static List<String> readings(int chapter, String scene) {
        return recording(chapter).frames(scene(chapter, scene)).getLast().readings().stream()
                .map(Frame.Reading::value)
                .toList();
    }

    private static MapView map(int chapter, String scene) {
        return recording(chapter).frames(scene(chapter, scene)).getLast().map();
    }

    private static Stream<String> volumeStatus(String scene) {
        return requireNonNull(map(4, scene).pooled()).values().stream()
                .map(volume -> volume.status().word());
    }

    private static String text(int chapter, String scene) {
        return recording(chapter).text(scene(chapter, scene));
    }

    private static String command(int chapter, String scene) {
        return scene(chapter, scene).action().command();
    }

    private static TourScene scene(int chapter, String id) {
        return chapter(chapter).scenes().stream()
                .filter(scene -> scene.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private static ChapterRecording recording(int chapter) {
        return ChapterRecording.of(chapter(chapter));
    }

    private static Chapter chapter(int number) {
        return Chapters.ALL.get(number - 1);
    }
}
