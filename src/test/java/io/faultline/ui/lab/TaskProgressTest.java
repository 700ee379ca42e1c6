package io.faultline.ui.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.grading.Grader;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.grading.task.CheckProgress;
import io.faultline.grading.task.TaskList;
import io.faultline.grading.task.TaskProgress;
import io.faultline.lab.Check;
import io.faultline.lab.Mode;
import io.faultline.lab.Step;
import io.faultline.lab.TextBlock;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.rehearsal.SolutionPlayback;
import io.faultline.testing.PlayedLab;
import io.faultline.testing.QuorumLab;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@NullMarked
@Tag("long")
class TaskProgressTest {
    static Stream<String> labs() {
        return LabLibrary.shipped().ids().stream();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void followingTheInstructionsNeverLowersTheCount(String id) {
        PlayedLab played = PlayedLab.of(LabLibrary.shipped().lab(id), Mode.GUIDED);
        for (Step step : played.lab().steps()) {
            for (TextBlock block : step.text()) {
                if (block instanceof TextBlock.Run run) {
                    int before = progress(played).finished();
                    int typed = progress(played.type(run.line())).finished();
                    int settled = progress(played.settle()).finished();

                    assertThat(List.of(before, typed, settled))
                            .as("%s, %s: %s", id, step.id(), run.line())
                            .isSorted();
                }
            }
        }
    }

    @Test
    void aRecoveryCountsOnlyAfterTheFailuresThatItNeeds() {
        PlayedLab played = QuorumLab.withWitness();

        assertThat(Stream.of(
                                "Invoke-Fault -PowerLoss HV01",
                                "Repair-Fault -PowerLoss HV01",
                                "Invoke-Fault -PowerLoss HV02",
                                "Repair-Fault -PowerLoss HV02")
                        .map(line -> progress(played.type(line).settle()).finished()))
                .containsExactly(9, 9, 10, 11);
    }

    @Test
    void noShippedLabStartsWithAFinishedTask() {
        LabLibrary library = LabLibrary.shipped();
        for (String id : library.ids()) {
            assertThat(progress(PlayedLab.of(library.lab(id), Mode.GUIDED)).finished())
                    .as(id)
                    .isZero();
        }
    }

    @Test
    void aSavedPredictionIsFinishedBeforeItIsDecided() {
        PlayedLab played = PlayedLab.in(Mode.GUIDED).throughThePause();
        int before = progress(played).finished();

        assertThat(before).isPositive();
        assertThat(progress(played.answer("guess", "1")).finished()).isEqualTo(before + 1);
    }

    @Test
    void theLastAnswerCompletesTheCount() {
        PlayedLab played = PlayedLab.in(Mode.GUIDED).throughEverything();
        int total = progress(played).total();

        assertThat(progress(played).finished()).isEqualTo(total - 1);
        assertThat(progress(played.answer("essay", "Long enough to be read.")))
                .isEqualTo(new TaskList.Count(total, total, false));
    }

    @Test
    void aBuildAfterTheLastQuestionIsNotShownAsFinished() {
        PlayedLab played = PlayedLab.of(LabLibrary.shipped().lab("design-for-two-sites"), Mode.CHALLENGE)
                .answer("choose-host-failure", "clustering")
                .answer("choose-old-disks", "storage-migration")
                .answer("choose-site-failure", "replica")
                .answer("choose-maintenance", "live-migration");

        assertThat(progress(played)).isEqualTo(new TaskList.Count(4, 5, false));
        assertThat(progress(played.answer("choose-storage", "s2d")).total()).isZero();
    }

    @Test
    void stepsAreCountedWhileTheTasksAreWithheld() {
        PlayedLab played = PlayedLab.in(Mode.EXAM).throughThePause();

        assertThat(new TaskList(played.lab(), played.sheet(), false).progress())
                .isEqualTo(new TaskList.Count(1, 3, true));
    }

    @ParameterizedTest
    @MethodSource("labsWithSolutions")
    void aTaskThatShowsAsPassedIsCounted(String id) {
        Play play = Play.of(LabLibrary.shipped().lab(id), 1, Mode.ASSISTED);

        for (Sheet sheet : new SolutionPlayback(play, "golden.yaml").sheets()) {
            var tasks = new TaskList(play.lab(), sheet, true);
            assertThat(play.lab().steps().stream().flatMap(step -> tasks.tasksOf(step).stream()))
                    .filteredOn(task -> task.result() == Verdict.State.PASSED)
                    .allMatch(TaskProgress::isFinished);
        }
    }

    @ParameterizedTest
    @MethodSource("labsWithSolutions")
    void skippedWorkIsNeitherCountedNorTicked(String id) {
        Play play = Play.of(LabLibrary.shipped().lab(id), 1, Mode.ASSISTED);
        Grader grader = Rehearsal.of(play).stage().grader().orElseThrow();

        play.lab().checks().forEach(check -> grader.skip(check.id()));

        var tasks = new TaskList(play.lab(), grader.sheet(), true);
        for (Step step : play.lab().steps()) {
            assertThat(tasks.tasksOf(step))
                    .filteredOn(task -> task.checks().stream().anyMatch(CheckProgress::isStillSkipped))
                    .allSatisfy(task -> {
                        assertThat(task.isFinished() || task.awaitsGrading()).isFalse();
                        assertThat(tasks.stateOf(step)).isNotEqualTo(TaskList.StepState.COMPLETE);
                    });
        }
        assertThat(grader.sheet().skipped().isEmpty())
                .isEqualTo(play.lab().checks().stream().noneMatch(Check::isSkippable));
    }

    static List<String> labsWithSolutions() {
        return SolutionPlayback.labs(Mode.ASSISTED);
    }

    private static TaskList.Count progress(PlayedLab played) {
        return new TaskList(played.lab(), played.sheet(), true).progress();
    }
}
