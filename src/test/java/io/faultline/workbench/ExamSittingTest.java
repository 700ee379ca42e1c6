package io.faultline.workbench;

import static io.faultline.workbench.ModeSeat.sheet;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.console.CommandTraits;
import io.faultline.grading.Sheet;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Question;
import io.faultline.lab.Step;
import io.faultline.lab.TextBlock;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.view.Aid;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Takes the shipped labs as exams, with only what the attempt discloses.
@NullMarked
@Tag("long")
class ExamSittingTest {

    static Stream<String> exams() {
        LabLibrary shipped = LabLibrary.shipped();
        return shipped.ids().stream().filter(id -> shipped.lab(id).modes().contains(Mode.EXAM));
    }

    @ParameterizedTest
    @MethodSource("exams")
    void everyTaskAppearsForALearnerWhoAnswersTheQuestionsAndCanDoNoAction(String id) {
        sit(id, true);
    }

    @ParameterizedTest
    @MethodSource("exams")
    void everyTaskAppearsForALearnerWhoSkipsEverything(String id) {
        sit(id, false);
    }

    @Test
    void explanationsAppearWithTheResultsAndNotBefore() {
        try (var seat = new ModeSeat("two-nodes-one-missing-vote", Mode.EXAM)) {
            String[] explanations = {"more than half of the votes", "picks one at random", "does not move back"};
            Attempt learner = seat.learner(Purpose.PRACTICE);
            Attempt unreleased = seat.learner(Purpose.WITHHELD);
            assertThat(shown(seat.instructor()).toString()).contains(explanations);
            assertThat(shown(learner).toString()).doesNotContain(explanations);

            var _ = learner.handIn();
            seat.bench.commit();

            assertThat(shown(learner).toString()).contains(explanations);
            assertThat(shown(unreleased).toString()).doesNotContain(explanations);
        }
    }

    private static void sit(String id, boolean answers) {
        try (var seat = new ModeSeat(id, Mode.EXAM)) {
            Attempt learner = seat.learner(Purpose.PRACTICE);
            Lab complete = shown(seat.instructor());
            Set<String> handled = new HashSet<>();
            for (int turn = 0; turn < complete.checks().size(); turn++) {
                Lab lab = shown(learner);
                assertShowsNothingAfterAnOpenQuestion(learner, complete);
                Check next = tasks(lab).stream()
                        .flatMap(task -> task.checks().stream())
                        .filter(check -> !handled.contains(check))
                        .flatMap(check -> lab.check(check).stream())
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("No task is left after " + handled));
                handled.add(next.id());
                var _ = answers && Disclosure.isGradedQuestion(next)
                        ? learner.answer(next.id(), anyAnswer(next.question().orElseThrow()))
                        : learner.skip(next.id());
                seat.bench.commit();
            }
            Lab last = shown(learner);
            assertThat(tasks(last)).isEqualTo(tasks(complete));
            assertThat(learner.view().allows(Aid.SIMULATOR_HELP)).isTrue();
            assertThat(last.steps().stream().flatMap(step -> step.text().stream()))
                    .noneMatch(ExamSittingTest::givesHelp);
        }
    }

    private static void assertShowsNothingAfterAnOpenQuestion(Attempt learner, Lab complete) {
        Sheet sheet = sheet(learner);
        Lab lab = shown(learner);
        List<TextBlock.Task> tasks = tasks(lab);
        List<TextBlock.Task> open = tasks.stream()
                .filter(task -> task.checks().stream()
                        .filter(check ->
                                Disclosure.isGradedQuestion(lab.check(check).orElseThrow()))
                        .anyMatch(check -> !sheet.answer(check).orElseThrow().isLocked()))
                .toList();
        if (open.isEmpty()) {
            return;
        }
        assertThat(open).containsExactly(tasks.getLast());
        assertThat(learner.view().allows(Aid.MAP)
                        || learner.view().allows(Aid.SIMULATOR_HELP)
                        || learner.view().allows(Aid.CAUSES))
                .isFalse();
        assertThat(learner.look().join().pending()).isEmpty();
        tasks(complete).stream()
                .skip(tasks.size())
                .flatMap(task -> task.checks().stream())
                .flatMap(check -> lab.check(check).orElseThrow().question().stream())
                .forEach(question -> {
                    assertThat(question.ask()).isEmpty();
                    assertThat(question.options()).isEmpty();
                });
    }

    private static boolean givesHelp(TextBlock block) {
        return switch (block) {
            case TextBlock.Note _ -> true;
            case TextBlock.Run run -> CommandTraits.simulatorCmdlet(run.line()).isEmpty();
            case TextBlock.Html text ->
                !CommandTraits.windowsCmdlets(text.html()).isEmpty();
            case TextBlock.Task _, TextBlock.Panel _, TextBlock.Outcome _, TextBlock.Wait _ -> false;
        };
    }

    private static String anyAnswer(Question question) {
        return question.options().isEmpty()
                ? "1"
                : question.options().getFirst().id();
    }

    private static Lab shown(Attempt attempt) {
        sheet(attempt);
        return attempt.lab().orElseThrow();
    }

    private static List<TextBlock.Task> tasks(Lab lab) {
        return lab.steps().stream().map(Step::tasks).flatMap(List::stream).toList();
    }
}
