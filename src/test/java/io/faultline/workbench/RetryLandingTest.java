package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Step;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.SolutionPlayback;
import io.faultline.simulation.FabricSimulation;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Beginning;
import io.faultline.workbench.model.Mark;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.RetryPoint;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.model.Terms;
import io.faultline.workbench.model.Written;
import io.faultline.workbench.replay.Branch;
import io.faultline.workbench.replay.Replay;
import io.faultline.workbench.replay.Run;
import io.faultline.workbench.replay.Tasks;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Retries every step of every shipped lab after its reference solution.
@NullMarked
@Tag("long")
class RetryLandingTest {

    private static final Replay REPLAY = new Replay(FabricSimulation::from);

    static Stream<Arguments> variants() {
        return SolutionPlayback.labs(Mode.ASSISTED).stream()
                .flatMap(lab -> Sweep.of(List.of(1), List.of(1, 2, 3)).stream().map(seed -> Arguments.of(lab, seed)));
    }

    @ParameterizedTest
    @MethodSource("variants")
    void aRetryKeepsTheEarlierStepsAndReopensItsOwn(String id, int seed) {
        Lab lab = LabLibrary.shipped().lab(id);
        Beginning beginning = new Tasks(_ -> lab).of(new Task.OfLab(id), Terms.of(Mode.ASSISTED, seed));
        var played = new SolutionPlayback(beginning.play().orElseThrow(), "golden.yaml");
        Run source = REPLAY.fresh(beginning);
        played.journal().forEach(source::replay);
        source.advanceTo(played.end());
        Sheet end = source.sheet().orElseThrow();
        assertThat(end.score()).isEqualTo(played.sheets().getLast().score());
        Mark last = source.mark(1, played.journal().size(), Pace.START, Mark.Why.CLOCK, Instant.EPOCH);
        var journal = new Written(played.journal(), List.of(last), List.of());

        var softly = new SoftAssertions();
        for (int index = 0; index < lab.steps().size(); index++) {
            Step step = lab.steps().get(index);
            if (passedActions(lab, List.of(step), end).isEmpty()) {
                continue;
            }
            Sheet retried = Branch.of(
                            REPLAY,
                            beginning,
                            journal,
                            new RetryPoint.StepStart(step.id()),
                            Branch.Knowledge.of(new AttemptId(1), source))
                    .run()
                    .sheet()
                    .orElseThrow();
            List<Step> earlier = lab.steps().subList(0, index);
            Sheet before = played.sheets().stream()
                    .filter(sheet -> passedActions(lab, earlier, sheet).equals(passedActions(lab, earlier, end)))
                    .findFirst()
                    .orElseThrow();

            softly.assertThat(retried.open()).as("open after a retry").contains(step.id());
            softly.assertThat(passedActions(lab, earlier, retried))
                    .as("earlier actions after a retry of %s", step.id())
                    .isEqualTo(passedActions(lab, earlier, end));
            softly.assertThat(points(passedActions(lab, earlier, end), retried))
                    .as("their points")
                    .isEqualTo(points(passedActions(lab, earlier, end), end));
            softly.assertThat(passedActions(lab, List.of(step), retried))
                    .as("own actions after a retry of %s", step.id())
                    .isSubsetOf(passedActions(lab, List.of(step), before));
        }
        softly.assertAll();
    }

    private static List<String> passedActions(Lab lab, List<Step> steps, Sheet sheet) {
        return steps.stream()
                .flatMap(step -> lab.checksOf(step).stream())
                .filter(check -> check.tense().isDeed() && !check.evidence().keptOnRetry())
                .map(Check::id)
                .filter(check -> sheet.verdict(check).orElseThrow().state() == Verdict.State.PASSED)
                .toList();
    }

    private static int points(List<String> checks, Sheet sheet) {
        return checks.stream()
                .flatMap(check -> sheet.verdict(check).stream())
                .mapToInt(Verdict::points)
                .sum();
    }
}
