package io.faultline.authoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.blueprint.Blueprints;
import io.faultline.blueprint.ScriptFile.TimedCommand;
import io.faultline.coordination.gate.TestGates;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.course.CourseRoom;
import io.faultline.course.classes.StaffRole;
import io.faultline.kernel.SimTime;
import io.faultline.rehearsal.exercise.Demonstration;
import io.faultline.rehearsal.exercise.ExerciseProposal;
import io.faultline.rehearsal.exercise.ExerciseQuestion;
import io.faultline.rehearsal.exercise.ExerciseSelection;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.RetryPoint;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.sandbox.Prepared;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.security.access.AccessDeniedException;

@Tag("database")
@Timeout(120)
@Tag("long")
class SolutionRecordingsTest {

    private static final String PAUSE = "Suspend-ClusterNode -Name HV02";
    private static final String RESUME = "Resume-ClusterNode -Name HV02";

    private final CourseRoom room = new CourseRoom().started();
    private final AuthoringRoom authoring = new AuthoringRoom(room);
    private final SolutionRecordings recordings = room.get(SolutionRecordings.class);
    private final RecordedExercises exercises = room.get(RecordedExercises.class);
    private final Workbench workbench = room.bench.workbench;
    private final AttemptId sandbox = workbench.open(new Task.FreeBench("two-nodes-san"));

    @Test
    void commandsAtTheSameInstantAreSplitIntoSetupAndSolution() {
        long id = recordResume();
        run("Stop-VM SQL01");

        Demonstration demonstration = exercises.demonstration(id);
        assertThat(demonstration.setup()).extracting(TimedCommand::text).containsExactly(PAUSE);
        assertThat(demonstration.solution())
                .extracting(TimedCommand::text)
                .singleElement()
                .asString()
                .startsWith(RESUME);

        recordings.resume(id);
        assertThatThrownBy(() -> exercises.propose(id)).hasMessageContaining("is running");
        committed(recordings.stop(id));
        assertThat(exercises.demonstration(id).solution()).hasSize(2);
    }

    @Test
    void aRecordingWithoutAChangeKeepsRunningAndIsNotStartedTwice() {
        SolutionRecording recording = committed(recordings.start(sandbox));
        run("Get-VM");

        assertThatThrownBy(() -> committed(recordings.stop(recording.id())))
                .hasMessageContaining("Nothing has been recorded");
        run(PAUSE);
        assertThat(committed(recordings.start(sandbox))).isEqualTo(recording);

        recordings.discard(recording.id());
        assertThat(recordings.enter(sandbox)).isEmpty();
        assertThatThrownBy(() -> committed(recordings.stop(recording.id()))).hasMessageContaining("was discarded");
    }

    @Test
    void aRecordingFollowsARetryAfterItsStartButNotAReset() {
        room.bench.play(sandbox, List.of("Invoke-Fault -PowerLoss HV02"));
        SolutionRecording recording = committed(recordings.start(sandbox));

        AttemptId retry = committed(
                workbench.retry(sandbox, new RetryPoint.At(recording.start().time())));
        assertThat(recordings.enter(retry)).map(SolutionRecording::id).contains(recording.id());

        assertThat(recordings.enter(committed(workbench.retry(retry, new RetryPoint.At(new SimTime(1))))))
                .isEmpty();
        assertThat(recordings.enter(committed(workbench.retry(retry, new RetryPoint.Start()))))
                .isEmpty();
        assertThat(recordings.listUnfinished())
                .extracting(SolutionRecording::sandbox)
                .containsExactly(retry);
    }

    @Test
    void onlyAnAuthorsOwnOrdinarySandboxIsRecorded() {
        long id = recordResume();
        var inventory = new Prepared("Customer", Blueprints.text("two-nodes-san"), List.of(), SimTime.ZERO);
        AttemptId confidential = committed(workbench.openLarge(inventory));
        AttemptId lab = workbench.open(new Task.OfLab(CourseRoom.LAB));
        room.learner("Ada");
        AttemptId ofLearner = workbench.open(new Task.FreeBench("two-nodes-san"));
        assertThat(recordings.canRecord(workbench.enter(ofLearner))).isFalse();

        room.atTheDesk();
        for (AttemptId refused : List.of(confidential, lab, ofLearner)) {
            assertThatThrownBy(() -> committed(recordings.start(refused))).isInstanceOf(AccessDeniedException.class);
        }
        authoring.staff("Colleague", StaffRole.INSTRUCTOR);
        assertThat(recordings.find(id)).isEmpty();
        assertThatThrownBy(() -> exercises.findInput(id)).isInstanceOf(AuthoringException.class);
        recordings.discard(id);

        room.atTheDesk();
        assertThat(recordings.find(id)).isPresent();
    }

    @Test
    void aRecordingBecomesOneLabThatCanBePublishedAndGeneratedAgain() {
        long id = recordResume();
        ExerciseProposal proposal = exercises.propose(id).join();
        var input = new ExerciseInput(select(proposal, "HV02: it's “paused”"), List.of("other"));
        exercises.saveInput(id, input);
        assertThat(exercises.findInput(id)).contains(input);

        String lab =
                exercises.saveLab(id, exercises.generate(id, input.selection()).join());
        assertThat(authoring.runChecks(lab).currentFullReport().orElseThrow().findings())
                .isEmpty();
        assertThat(authoring.drafts.get(lab).title()).isEqualTo("HV02: it's “paused”");
        assertThat(recordings.enter(sandbox)).isEmpty();

        Map<String, String> renamed =
                exercises.generate(id, select(proposal, "Renamed")).join();
        assertThat(exercises.saveLab(id, renamed)).isEqualTo(lab);
        assertThat(authoring.drafts.get(lab).title()).isEqualTo("Renamed");
        assertThat(recordings.findByLab(lab).orElseThrow().labVersion())
                .isEqualTo(authoring.drafts.get(lab).draftVersion());

        assertThat(authoring.drafts.list()).hasSize(1);
        long version = authoring.drafts.get(lab).draftVersion();
        assertThat(authoring.drafts.get(exercises.saveLab(id, renamed)).draftVersion())
                .isEqualTo(version);

        authoring.publishing.delete(lab);
        assertThat(exercises.saveLab(id, renamed)).isNotEqualTo(lab);
    }

    @Test
    void anAnalysisEndsAtItsTimeLimit() {
        var nanos = new AtomicLong();
        WorkGate gate =
                TestGates.timedBy(() -> nanos.addAndGet(Duration.ofMinutes(4).toNanos()));
        var table = room.get(SolutionRecordingTable.class);
        var labs = room.get(AuthoredLabTables.class);
        var access = room.get(DraftAccess.class);
        var slow = new RecordedExercises(table, labs, access, workbench, room.get(LabDrafts.class), gate);

        assertThatThrownBy(slow.propose(recordResume())::join)
                .hasCauseInstanceOf(AuthoringException.class)
                .hasMessageContaining("3 minutes");
    }

    private static ExerciseSelection select(ExerciseProposal proposal, String title) {
        return new ExerciseSelection(
                title,
                "No VM can move to HV02.",
                List.of(new ExerciseSelection.SelectedCheck(
                        proposal.checks().getFirst().id(), 70, "")),
                List.of(proposal.constraints().getFirst().id()),
                List.of(
                        new ExerciseQuestion.MultipleChoice("Which node?", 10, List.of("HV01", "HV02"), 1),
                        new ExerciseQuestion.Numeric("How many nodes?", 10, 2, 0, ""),
                        new ExerciseQuestion.FreeText("Why?", 10, "")));
    }

    private long recordResume() {
        run(PAUSE);
        long id = committed(recordings.start(sandbox)).id();
        run(RESUME);
        return committed(recordings.stop(id)).id();
    }

    private void run(String command) {
        committed(workbench.enter(sandbox).submit(command));
    }

    /// Does the work of the journal's thread until the request has completed.
    private <T> T committed(CompletableFuture<T> request) {
        while (!request.isDone() && !Thread.currentThread().isInterrupted()) {
            room.bench.commit();
            Thread.onSpinWait();
        }
        assertThat(request).isDone();
        return request.join();
    }
}
