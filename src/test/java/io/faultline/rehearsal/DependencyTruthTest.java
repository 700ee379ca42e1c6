package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// An action is not said to depend on a skipped task if the learner can do it anyway.
@NullMarked
@Tag("long")
class DependencyTruthTest {

    static List<String> labs() {
        return Sweep.every(
                3,
                SolutionPlayback.labs(Mode.GUIDED).stream()
                        .filter(lab -> LabLibrary.shipped().lab(lab).hasFabric())
                        .toList());
    }

    /// Skips each task that another needs, and runs its commands only just before those of that other task.
    @ParameterizedTest
    @MethodSource("labs")
    void anActionThatPassesWithoutATaskWasNotSaidToDependOnIt(String id) {
        Play play = Play.of(LabLibrary.shipped().lab(id), 1, Mode.GUIDED);
        TaskRoute route = TaskRoute.ofSolution(
                TaskRoute.ofText(play),
                WayOn.read(LabLibrary.shipped().folder(id), "golden.yaml", play).orElseThrow());
        List<String> untrue = new ArrayList<>();
        for (Check check : play.lab().checks()) {
            for (String needed : check.tense().isDeed() ? check.needs() : List.<String>of()) {
                int skipped = legOf(route, needed);
                int own = legOf(route, check.id());
                if (skipped >= 0 && skipped < own) {
                    LabRun run = LabRun.start(play);
                    follow(route, run, 0, skipped - 1);
                    run.grader().skip(needed);
                    follow(route, run, skipped + 1, own - 1);
                    route.legs().get(skipped).moves().forEach(run::attempt);
                    String said = verdict(run, check.id()).seen();
                    follow(route, run, own, own);
                    if (said.contains("This depends on")
                            && verdict(run, check.id()).state() == Verdict.State.PASSED
                            && verdict(run, needed).state() != Verdict.State.PASSED) {
                        untrue.add(check.id() + ": " + said);
                    }
                }
            }
        }
        assertThat(untrue).isEmpty();
    }

    private static void follow(TaskRoute route, LabRun run, int first, int last) {
        if (first <= last) {
            route.follow(run.stage(), first, last, _ -> true, true);
        }
    }

    private static int legOf(TaskRoute route, String check) {
        return route.legs().stream()
                .map(leg -> leg.task().checks().contains(check))
                .toList()
                .indexOf(true);
    }

    private static Verdict verdict(LabRun run, String check) {
        return run.grader().sheet().verdict(check).orElseThrow();
    }
}
