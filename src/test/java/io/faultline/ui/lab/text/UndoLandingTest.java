package io.faultline.ui.lab.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Follows each guided lab to its end, and then presses Undo until nothing is left.
@NullMarked
@Tag("long")
class UndoLandingTest {

    /// @param results the state and the points of each check that is neither a question nor kept on a retry
    private record Moment(SimTime now, FabricState state, List<String> results) {
        static Moment of(GuidedPage page) {
            return new Moment(
                    page.latest().now(),
                    page.latest().state(),
                    page.latest().sheet().orElseThrow().verdicts().stream()
                            .filter(verdict -> isUndone(
                                    page.play().lab().check(verdict.checkId()).orElseThrow()))
                            .map(verdict -> verdict.checkId() + " " + verdict.state() + " " + verdict.points())
                            .toList());
        }

        private static boolean isUndone(Check check) {
            return check.question().isEmpty() && !check.evidence().keptOnRetry();
        }
    }

    static List<String> labs() {
        return Sweep.every(4, ErringLearnerTest.labs());
    }

    @ParameterizedTest
    @MethodSource("labs")
    void eachUndoReturnsToAnEarlierMomentOfThePage(String lab) {
        try (var page = new GuidedPage(lab, 1)) {
            List<Moment> seen = new ArrayList<>(List.of(Moment.of(page)));
            page.onUpdate(() -> seen.add(Moment.of(page)));
            assertThat(new ScreenLearner(page).finish()).isTrue();
            page.onUpdate(() -> {});
            List<Moment> earlier = List.copyOf(seen);

            while (page.undo()) {
                Moment now = Moment.of(page);
                assertThat(earlier.stream()
                                .filter(moment -> moment.now().equals(now.now())
                                        && moment.state().equals(now.state()))
                                .map(Moment::results))
                        .as("results at %s", now.now())
                        .contains(now.results());
                earlier = earlier.subList(0, earlier.lastIndexOf(now) + 1);
            }

            assertThat(Moment.of(page)).isEqualTo(seen.getFirst());
        }
    }
}
