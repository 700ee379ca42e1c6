package io.faultline.ui.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.grading.Score;
import io.faultline.grading.Verdict.State;
import io.faultline.grading.task.TaskProgress;
import io.faultline.lab.Mode;
import io.faultline.lab.Scoring;
import io.faultline.testing.PlayedLab;
import io.faultline.testing.Screens;
import io.faultline.workbench.view.Aid;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CheckStateTest {

    @Test
    void aTaskWithTwoChecksNeedsBoth() {
        assertThat(TaskProgress.combine(List.of(State.PASSED, State.OPEN))).isEqualTo(State.OPEN);
        assertThat(TaskProgress.combine(List.of(State.PASSED, State.FAILED))).isEqualTo(State.FAILED);
        assertThat(TaskProgress.combine(List.of(State.PASSED, State.PASSED))).isEqualTo(State.PASSED);
    }

    @Test
    void whatNobodyCanGradeIsNotHeldAgainstAnybody() {
        assertThat(TaskProgress.combine(List.of(State.NOT_GRADABLE))).isEqualTo(State.NOT_GRADABLE);
        assertThat(TaskProgress.combine(List.of(State.NOT_MODELLED, State.PASSED)))
                .isEqualTo(State.PASSED);
        assertThat(CheckState.NOT_GRADABLE.word()).contains("no points lost");
        assertThat(CheckState.NOT_MODELLED.word()).contains("no points lost");
    }

    @Test
    void everyStateHasAShapeAndAWord() {
        assertThat(Stream.of(State.values()).map(CheckState::of))
                .allSatisfy(state -> assertThat(Screens.text(state.sign())).isEqualTo(state.word()))
                .doesNotHaveDuplicates();
    }

    @Test
    void helpShrinksWithTheModeUntilItIsOver() {
        assertThat(aids(PlayedLab.in(Mode.GUIDED))).containsExactly(Aid.POINTS, Aid.FEEDBACK, Aid.ANSWERS);
        assertThat(aids(PlayedLab.in(Mode.CHALLENGE))).containsExactly(Aid.POINTS);
        assertThat(aids(PlayedLab.in(Mode.EXAM))).isEmpty();
        assertThat(aids(PlayedLab.in(Mode.EXAM).handIn())).containsExactly(Aid.POINTS, Aid.FEEDBACK, Aid.ANSWERS);
    }

    private static Stream<Aid> aids(PlayedLab played) {
        return Stream.of(Aid.POINTS, Aid.FEEDBACK, Aid.ANSWERS).filter(played.view()::allows);
    }

    @Test
    void pointsThatWaitMayStillDecide() {
        Scoring sixty = new Scoring(60, List.of(1.0));
        assertThat(Grade.of(new Score(60, 100, 0, 0, false), sixty)).isEqualTo(Grade.PASSED);
        assertThat(Grade.of(new Score(59, 100, 1, 0, false), sixty)).isEqualTo(Grade.UNDECIDED);
        assertThat(Grade.of(new Score(59, 100, 0, 0, false), sixty)).isEqualTo(Grade.NOT_PASSED);
        assertThat(Grade.of(new Score(0, 100, 0, 0, true), sixty)).isEqualTo(Grade.VOIDED);
        assertThat(Grade.needed(33, sixty))
                .as("a part of a point is a whole one")
                .isEqualTo(20);
    }
}
