package io.faultline.ui.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.Mode;
import io.faultline.lab.Step;
import io.faultline.lab.TextBlock;
import io.faultline.lab.reader.LabLibrary;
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
                .containsExactly(9, 9, 11, 12);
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
        assertThat(progress(played.answer("essay", "Long enough to be read.")).text())
                .isEqualTo(total + " of " + total + " tasks");
    }

    @Test
    void aBuildAfterTheLastQuestionIsNotShownAsFinished() {
        PlayedLab played = PlayedLab.of(LabLibrary.shipped().lab("design-for-two-sites"), Mode.CHALLENGE)
                .answer("choose-host-failure", "clustering")
                .answer("choose-old-disks", "storage-migration")
                .answer("choose-site-failure", "replica")
                .answer("choose-maintenance", "live-migration");

        assertThat(progress(played).text()).isEqualTo("4 of 5 tasks");
        assertThat(progress(played.answer("choose-storage", "s2d")).total()).isZero();
    }

    @Test
    void stepsAreCountedWhileTheTasksAreWithheld() {
        PlayedLab played = PlayedLab.in(Mode.EXAM).throughThePause();

        assertThat(TaskProgress.of(played.lab(), List.of(), played.sheet()).text())
                .isEqualTo("1 of 3 steps");
    }

    private static TaskProgress progress(PlayedLab played) {
        List<List<String>> tasks = played.lab().steps().stream()
                .flatMap(step -> step.tasks().stream())
                .map(TextBlock.Task::checks)
                .toList();
        return TaskProgress.of(played.lab(), tasks, played.sheet());
    }
}
