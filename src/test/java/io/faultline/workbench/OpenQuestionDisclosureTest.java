package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.fabric.state.FabricState;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Step;
import io.faultline.lab.TextBlock;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.lab.view.UserOutages;
import io.faultline.pool.SpeedHistory;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.SolutionPlayback;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.view.CheckView;
import io.faultline.workbench.view.LearnerView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Follows the solution files of the shipped labs. Pages get only the view that is checked here.
@NullMarked
@Tag("long")
class OpenQuestionDisclosureTest {

    private final SoftAssertions softly = new SoftAssertions();

    static Stream<Arguments> solutions() {
        return SolutionPlayback.labs(Mode.ASSISTED).stream()
                .flatMap(lab -> Stream.concat(
                                Stream.of("golden.yaml"), Sweep.every(8, SolutionPlayback.solutions(lab)).stream())
                        .distinct()
                        .map(name -> Arguments.of(lab, name)));
    }

    @ParameterizedTest
    @MethodSource("solutions")
    void aLearnerGetsNothingBehindAnOpenQuestionAndAnInstructorEverything(String id, String solution) {
        Play play = Play.of(LabLibrary.shipped().lab(id), 1, Mode.ASSISTED);
        Lab lab = play.lab().filled(play.variant());
        FabricState state = lab.fabric(play.variant());
        List<Sheet> sheets = new SolutionPlayback(play, solution).sheets();

        for (Mode mode : List.of(Mode.GUIDED, Mode.ASSISTED, Mode.CHALLENGE)) {
            var learner = new DisclosedAttempt(lab, false, _ -> new Disclosure(mode, false));
            var instructor = new DisclosedAttempt(lab, false, _ -> new Disclosure(mode, true, true, false));
            for (Sheet sheet : sheets) {
                learner.present(view(state, sheet));
                LearnerView shown = learner.view();
                checkTasks(lab, sheet, shown.lab(), shown);
                checkQuestions(lab, sheet, shown);
                assertThat(instructor.present(view(state, sheet)).sheet()).contains(sheet);
                assertThat(instructor.lab().steps()).noneMatch(step -> step.hidden() || step.partial());
            }
        }
        softly.assertAll();
    }

    private void checkTasks(Lab lab, Sheet sheet, Lab disclosed, LearnerView shown) {
        List<TextBlock.Task> tasks = tasks(lab);
        int answered = (int) tasks.stream()
                .takeWhile(task -> task.checks().stream()
                        .noneMatch(id -> isOpenQuestion(lab.check(id).orElseThrow(), sheet)))
                .count();
        int readable = Math.min(tasks.size(), answered + 1);

        softly.assertThat(tasks(disclosed).stream().map(TextBlock.Task::html).toList())
                .as("readable tasks")
                .isEqualTo(
                        tasks.stream().limit(readable).map(TextBlock.Task::html).toList());
        softly.assertThat(tasks.stream()
                        .skip(readable)
                        .flatMap(task -> task.checks().stream())
                        .map(shown::check)
                        .filter(check -> !(check.feedback() + check.why() + check.undoneReason()).isEmpty())
                        .map(check -> check.check().id()))
                .as("feedback of later tasks")
                .isEmpty();
    }

    private void checkQuestions(Lab lab, Sheet sheet, LearnerView shown) {
        lab.checks().stream().filter(check -> isOpenQuestion(check, sheet)).forEach(check -> {
            CheckView question = shown.check(check.id());
            softly.assertThat(question.why())
                    .as("explanation of %s", check.id())
                    .isEmpty();
            if (check.failRevealsAnswer() && !check.isPrediction()) {
                softly.assertThat(question.feedback())
                        .as("feedback of %s", check.id())
                        .isIn("", "Incorrect.");
            }
        });
    }

    private static boolean isOpenQuestion(Check check, Sheet sheet) {
        return check.question().isPresent()
                && check.isSkippable()
                && sheet.verdict(check.id()).orElseThrow().state() == Verdict.State.OPEN
                && sheet.answer(check.id())
                        .filter(answer -> !answer.isLocked() && !(check.isPrediction() && answer.isGiven()))
                        .isPresent();
    }

    private static List<TextBlock.Task> tasks(Lab lab) {
        return lab.steps().stream().map(Step::tasks).flatMap(List::stream).toList();
    }

    private static BenchView view(FabricState state, Sheet sheet) {
        return new BenchView(
                new AttemptId(1),
                1,
                true,
                SimTime.ZERO,
                Pace.START,
                state,
                List.of(),
                List.of(),
                Optional.empty(),
                List.of(),
                SpeedHistory.begun(state),
                Optional.of(sheet),
                List.of(),
                List.of(),
                List.of(),
                UserOutages.NONE);
    }
}
