package io.faultline.ui.lab.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HostEvent;
import io.faultline.fabric.event.NetworkEvent;
import io.faultline.fabric.event.PoolEvent;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.event.VmEvent;
import io.faultline.fabric.host.DownReason;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Snapshot;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.quorum.Formation;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.ReferenceSolution;
import io.faultline.rehearsal.Stage;
import io.faultline.rehearsal.guidance.NotableTimers;
import io.faultline.simulation.FabricSimulation;
import io.faultline.testing.Story;
import io.faultline.ui.fabric.text.Causes;
import io.faultline.ui.lab.pane.Glances;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares forecasts, vote counts and causes with what happens in the reference run of every lab. Forecasts are
/// checked on a copy of the simulation after each line, so nothing intervenes.
@Tag("long")
class ExplanationsTest {
    private static final Duration HORIZON = Duration.ofMinutes(15);
    private static final List<Sample> SAMPLES = new ArrayList<>();
    private static final Map<String, List<Recorded<Event>>> HISTORIES = new TreeMap<>();

    private record Sample(String name, Snapshot<FabricState> snapshot) {}

    @BeforeAll
    static void playReferenceSolutions() {
        LabLibrary labs = LabLibrary.shipped();
        for (String id : labs.ids()) {
            if (!labs.lab(id).hasFabric()) {
                continue;
            }
            Play play = Play.of(labs.lab(id), 1, Mode.GUIDED);
            List<Recorded<Event>> events = new ArrayList<>();
            var simulation = FabricSimulation.start(
                    play.lab().fabric(play.variant()), play.variant().seed());
            Stage stage = new Stage(simulation, Optional.of(play), (event, _) -> events.add(event));
            new ReferenceSolution(labs, id)
                    .play(play, stage, () -> SAMPLES.add(new Sample(id + " at " + stage.now(), stage.snapshot())));
            HISTORIES.put(id, events);
        }
    }

    @Test
    void theAnnouncedEventHappensAtTheAnnouncedTime() {
        for (Sample sample : SAMPLES) {
            Story story = Story.of(sample.snapshot());
            var simulation = story.simulation();
            SimTime end = simulation.now().plus(HORIZON);
            for (var next = announced(story); next.isPresent(); next = announced(story)) {
                SimTime due = new SimTime(next.get().dueAt());
                if (due.isAfter(end)) {
                    break;
                }
                Timer timer = (Timer) next.get().what();
                String text = Due.words(story.state(), timer);
                long before = simulation.history().count();
                simulation.advanceTo(due);
                List<Event> events = simulation.history().since(before).stream()
                        .filter(entry -> entry.at().equals(due))
                        .map(Recorded::event)
                        .toList();
                assertThat(cameTrue(timer, events, story.state()))
                        .as("%s: %s at %s", sample.name(), text, due)
                        .isTrue();
            }
        }
    }

    private static Optional<Snapshot.Pending> announced(Story story) {
        return NotableTimers.first(Glances.view(story).pending());
    }

    private static boolean cameTrue(Timer timer, List<Event> events, FabricState after) {
        return switch (timer) {
            case Timer.RestSent _, Timer.PoolRebalances _ -> true; // these steps have no event of their own
            case Timer.HeartbeatsMissed t -> !events.isEmpty() && !after.isMember(t.node());
            case Timer.ResiliencyEnds t ->
                events.contains(new ClusterEvent.NodeDown(t.node(), DownReason.RESILIENCY_PERIOD_ENDED));
            case Timer.PartitionNoticed _ ->
                events.stream()
                        .anyMatch(e -> e instanceof ClusterEvent.PartStopped || e instanceof ClusterEvent.QuorumLost);
            default -> !events.isEmpty();
        };
    }

    @Test
    void vmsAreOnlineWhenTheTimelineSaysSo() {
        int checked = 0;
        for (Sample sample : SAMPLES) {
            Story story = Story.of(sample.snapshot());
            for (var forecast : Forecast.of(story.state(), Glances.view(story).pending())
                    .answers
                    .entrySet()) {
                SimTime due = new SimTime(forecast.getValue());
                VmId vm = story.state().vm(forecast.getKey()).id();
                story.simulation().advanceTo(due);
                assertThat(story.simulation().history().since(0))
                        .as("%s: %s online at %s", sample.name(), vm, due)
                        .anyMatch(entry -> entry.at().equals(due)
                                && entry.event() instanceof VmEvent.VmHeartbeatOk online
                                && online.vm().equals(vm));
                checked++;
            }
        }
        assertThat(checked).isGreaterThan(50);
    }

    @Test
    void exactlyTheStatedNumberOfVotesRestoresQuorum() {
        int restored = 0;
        for (Sample sample : SAMPLES) {
            for (Cluster cluster : sample.snapshot().state().clusters()) {
                if (!cluster.up() && restoreVoters(sample, cluster)) {
                    restored++;
                }
            }
        }
        assertThat(restored).isGreaterThan(3);
    }

    /// Restores failed voters one at a time, and returns whether there were enough of them.
    private static boolean restoreVoters(Sample sample, Cluster cluster) {
        FabricState state = sample.snapshot().state();
        // A restored vote counts only if the other nodes can reach it.
        Story story = Story.of(sample.snapshot())
                .when(new Incident.RepairNetwork(cluster.id()))
                .advance(HORIZON);
        if (story.state().cluster(cluster.id()).up()) {
            return false; // no failed host was needed
        }
        int missing = -Formation.availableVotes(story.state(), story.state().cluster(cluster.id()))
                .spare();
        for (HostId node : cluster.nodes()) {
            if (missing > 0
                    && state.node(node).vote() > 0
                    && !story.state().host(node).isRunning()) {
                story.isRepaired(node.name()).advance(HORIZON);
                missing--;
                assertThat(story.state().cluster(cluster.id()).up())
                        .as("%s: quorum after restoring %s", sample.name(), node)
                        .isEqualTo(missing == 0);
            }
        }
        return story.state().cluster(cluster.id()).up();
    }

    @Test
    void whyNamesACauseThatCanLeadToTheEvent() {
        HISTORIES.forEach((lab, events) -> {
            Causes causes = new Causes(events, new TreeMap<>());
            for (Recorded<Event> entry : events) {
                List<Recorded<Event>> chain = causes.chain(entry);
                if (chain.size() > 1) {
                    assertThat(canCause(chain.get(1).event(), entry.event()))
                            .as("%s: %s because of %s", lab, entry, chain.get(1))
                            .isTrue();
                }
            }
        });
    }

    private static boolean canCause(Event cause, Event event) {
        return switch (event) {
            case ClusterEvent.NodeIsolated e -> silences(cause, e.node());
            case ClusterEvent.NodeDown e when e.reason() == DownReason.HEARTBEATS_MISSED -> silences(cause, e.node());
            case ClusterEvent.VotesAdjusted _, ClusterEvent.QuorumLost _, ClusterEvent.NodeDown _ ->
                cause instanceof ClusterEvent || cause instanceof HostEvent || cause instanceof NetworkEvent;
            case ClusterEvent.CsvCoordinatorMoved _ -> !(cause instanceof PoolEvent);
            case PoolEvent.StorageJobCompleted e ->
                cause instanceof PoolEvent.StorageJobStarted job && job.storageJob() == e.storageJob();
            case ReplicationEvent.ReplicationFailed _, ReplicationEvent.ReplicationSendFailed _ ->
                !(cause instanceof ReplicationEvent);
            case ReplicationEvent.ChangesReplicated _ -> cause instanceof ReplicationEvent.ReplicationCycleStarted;
            default -> true;
        };
    }

    private static boolean silences(Event cause, HostId node) {
        return cause instanceof HostEvent failure
                ? failure.host().equals(node)
                : cause instanceof ClusterEvent.NetworkCut || cause instanceof NetworkEvent;
    }
}
