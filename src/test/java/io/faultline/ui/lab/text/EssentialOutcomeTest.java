package io.faultline.ui.lab.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.html.NativeButton;
import io.faultline.Sweep;
import io.faultline.lab.Check;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.ui.verdict.Grade;
import io.faultline.workbench.view.ResultTotals;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Plays the core labs on their pages, with and without work of the learner's own.
@NullMarked
class EssentialOutcomeTest {
    private static final LabLibrary LABS = LabLibrary.shipped();
    private static final int MAX_ACTIONS = 300;

    static Stream<Arguments> variants() {
        return FadingGuidanceTest.guidedLabs()
                .flatMap(id -> Stream.iterate(1, seed -> seed + 1)
                        .limit(Sweep.of(1, 10))
                        .map(seed -> Arguments.of(id, seed)));
    }

    @ParameterizedTest
    @MethodSource("variants")
    void runButtonsAloneDoNotPass(String lab, int seed) {
        try (var page = new GuidedPage(lab, seed)) {
            pressOnlyRunButtons(page);

            assertThat(page.view().openWork().steps()).isEmpty();
            assertThat(grade(lab, page.submit())).isEqualTo(Grade.NOT_PASSED);
        }
    }

    /// Presses each run button once, waits, and skips what is left.
    private static void pressOnlyRunButtons(GuidedPage page) {
        Set<RunLine> pressed = new HashSet<>();
        int waits = 0;
        for (int i = 0; i < MAX_ACTIONS; i++) {
            Optional<RunLine> run = page.visible(RunLine.class)
                    .filter(line -> !pressed.contains(line))
                    .findFirst();
            Optional<NativeButton> wait = page.button("skip-wait", "next");
            List<Check> open =
                    page.currentTask().map(task -> task.skippable(page.view())).orElse(List.of());
            if (wait.isPresent() && waits++ < 3) {
                page.click(wait.get());
            } else if (run.isPresent()) {
                pressed.add(run.get());
                page.click(run.get());
                waits = 0;
            } else if (!open.isEmpty()) {
                open.forEach(check -> page.skip(check.id()));
                page.update();
                waits = 0;
            } else if (page.button("go-on").isPresent()) {
                page.click(page.button("go-on").orElseThrow());
            } else {
                return;
            }
        }
    }

    @ParameterizedTest
    @MethodSource("variants")
    void allTasksButYourTurnDoNotPass(String lab, int seed) {
        try (var page = new GuidedPage(lab, seed)) {
            var learner = new ScreenLearner(page);
            assertThat(learner.goOnUntil(() -> learner.showCommandButton().isPresent()))
                    .isTrue();
            assertThat(page.currentTask().orElseThrow().title()).startsWith("Your turn");
            page.currentTask().orElseThrow().skippable(page.view()).forEach(check -> page.skip(check.id()));
            page.update();
            int earned = page.view().totals().score().earned();

            ResultTotals result = page.submit();

            assertThat(earned).isGreaterThanOrEqualTo(60);
            assertThat(result.score().earned())
                    .isLessThan(LABS.lab(lab).scoring().needed(LABS.lab(lab).points()));
            assertThat(result.health().missed().checks()).isNotEmpty();
            assertThat(grade(lab, result)).isEqualTo(Grade.NOT_PASSED);
        }
    }

    @ParameterizedTest
    @MethodSource("variants")
    void yourTurnPassesWithItsCommandsShown(String lab, int seed) {
        try (var page = new GuidedPage(lab, seed)) {
            var learner = new ScreenLearner(page);

            assertThat(learner.finish()).as(learner::trail).isTrue();

            assertThat(page.view().hintsRead())
                    .anyMatch(hint -> hint.commandStep().isPresent());
            assertThat(grade(lab, page.submit())).isEqualTo(Grade.PASSED);
        }
    }

    private static Grade grade(String lab, ResultTotals totals) {
        return Grade.of(totals.passing(), LABS.lab(lab).scoring());
    }
}
