package io.faultline.ui.environment;

import static io.faultline.planning.environment.TestInventories.cluster;
import static io.faultline.planning.simulation.sweep.TestEnvironments.environment;
import static io.faultline.ui.advisor.AnswerFixture.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.coordination.gate.TestGates;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkSteps;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.workshop.analysis.FailureSweeps;
import io.faultline.planning.workshop.analysis.SimulationQueue;
import io.faultline.testing.Screens;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

@ViewPackages(classes = EnvironmentScreensTest.class)
class EnvironmentScreensTest extends BrowserlessTest {

    private static final Environment ENVIRONMENT = environment(cluster(5, 60), "");
    private static final AnalysisSubject CURRENT = AnalysisSubject.current(ENVIRONMENT);
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private final Deque<WorkSteps> work = new ArrayDeque<>();
    private final FailureSweeps sweeps = new FailureSweeps(new SimulationQueue(TestGates.stepping(work::add)));

    @Test
    void equalSubjectsShareOneSweepUntilItIsForgotten() {
        var first = sweeps.results(CURRENT);
        var second = sweeps.results(AnalysisSubject.current(environment(cluster(5, 60), "")));
        simulate();

        assertThat(first.resultNow()).hasSize(7);
        assertThat(second.resultNow().getFirst()).isSameAs(first.resultNow().getFirst());
        assertThat(sweeps.results(CURRENT)).isCompleted();

        var withOtherAnswers =
                sweeps.results(AnalysisSubject.current(environment(cluster(5, 60), "have: { witness: yes }")));
        sweeps.forget(ENVIRONMENT);

        assertThat(withOtherAnswers.exceptionNow()).hasMessageContaining("deleted");
        assertThat(sweeps.results(CURRENT)).isNotDone();
    }

    @Test
    void keepsABoundedNumberOfSweepsAndReportsABusyServer() {
        var oldest = sweeps.results(CURRENT);
        simulate();
        assertThat(oldest).isCompleted();
        for (int vms = 1; vms <= FailureSweeps.MOST_KEPT; vms++) {
            sweeps.results(AnalysisSubject.current(environment(cluster(1, vms), "")))
                    .cancel(false);
        }

        assertThat(sweeps.results(CURRENT)).isNotDone();
        var busy = new FailureSweeps(new SimulationQueue(TestGates.overload(new WorkGate())));
        assertThat(busy.results(CURRENT).exceptionNow()).hasMessageContaining("busy");
    }

    @Test
    void thePaneCanBeCancelledAndResumedAndListsTheVmsOfAResult() {
        List<Optional<FailureResult>> opened = new ArrayList<>();
        var pane = show(new FailureComparison(
                List.of(CURRENT), sweeps, Optional.of((_, result) -> opened.add(result)), Optional.empty()));
        press(pane, "Cancel");
        simulate();
        assertThat(Screens.text(pane)).contains("Cancelled after 0 failures.");

        press(pane, "Resume");
        simulate();
        show(pane);
        assertThat(Screens.text(pane)).contains("Simulated 7 failures.", "60 VMs do not return", "12 VMs return");
        assertThat(Screens.all(pane, ResultCell.class)).hasSize(3);
        press(pane, "Show each host");
        assertThat(Screens.all(pane, ResultCell.class)).hasSize(8);

        Screens.click(Screens.all(Screens.all(pane, ResultCell.class).getFirst(), NativeButton.class)
                .getFirst());
        VmOutcomePane dialog = Screens.all(pane, VmOutcomePane.class).getFirst();
        press(dialog, "Next");
        assertThat(Screens.text(dialog)).contains("26 to 50 of 60 VMs", "No node of its cluster is left.");
        Screens.all(dialog, TextField.class).getFirst().setValue("sql");
        assertThat(Screens.text(dialog)).contains("1 to 6 of 6 VMs").doesNotContain("App");

        press(dialog, "Does not return");
        assertThat(Screens.text(dialog)).contains("1 to 6 of 6 VMs");

        press(dialog, "Replay in sandbox");
        press(dialog, "Back to all failures");
        press(pane, "Open in sandbox");
        assertThat(opened)
                .extracting(result -> result.map(one -> one.failure().title()))
                .containsExactly(Optional.of("Site failure: Primary"), Optional.empty());
    }

    @Test
    void viewersOfAPlaybackAreInStepAndALateOneSeesTheEnd() {
        var failure = new SingleFailure(SingleFailure.Kind.HOST, "esx4");
        var subjects = List.of(CURRENT, AnalysisSubject.current(environment(cluster(3, 6), "")));
        IntFunction<FailurePlayback> joinAfter = seconds -> show(
                new FailurePlayback(subjects, failure, NOON, InstantSource.fixed(NOON.plusSeconds(seconds)), sweeps));
        FailurePlayback first = joinAfter.apply(2);
        assertThat(Screens.text(first)).contains("Simulating this failure");
        var results = subjects.stream().map(sweeps::results).toList();
        simulate();
        assertThat(results).allMatch(CompletableFuture::isDone);

        FailurePlayback second = joinAfter.apply(5);
        FailurePlayback late = joinAfter.apply(600);

        assertThat(stage(second).getStyle().get("--elapsed")).isEqualTo("5000ms");
        assertThat(Screens.text(second))
                .contains("12 VMs offline", "Its worst host fails: esx", "2 VMs return")
                .doesNotContain("Has no host");
        assertThat(stage(late).hasClassName("playing")).isFalse();
        assertThat(Screens.text(late))
                .contains("All VMs online", "12 VMs return within")
                .doesNotContain("VMs offline");
    }

    @Test
    void aRequestedFailureIsSimulatedWithoutTheOthers() {
        var failure = new SingleFailure(SingleFailure.Kind.HOST, "esx4");
        FailureSweeps.Subscription subscription =
                sweeps.subscribe(TestGates.request(WorkKind.FAILURE_SWEEP, "Ada"), CURRENT, false, _ -> {});
        simulate();
        subscription.request(failure);
        simulate();

        assertThat(subscription.progress().results()).containsOnlyKeys(failure);
    }

    private static Component stage(FailurePlayback playback) {
        return playback.getComponentAt(1);
    }

    /// Attaches a component anew, which shows the latest progress without waiting for a push.
    private static <C extends Component> C show(C component) {
        component.getElement().removeFromParent();
        UI.getCurrent().add(component);
        return component;
    }

    private void simulate() {
        while (!work.isEmpty()) {
            if (!work.getFirst().next()) {
                work.removeFirst();
            }
        }
    }

    @Test
    void aStorageFailureIsNotCoveredAndMissesNoTarget() {
        var results = sweeps.results(
                AnalysisSubject.current(environment(cluster(3, 6), "needs: { unplannedHostFailure: { rto: 5s } }")));
        simulate();

        assertThat(results.resultNow().getFirst().summary()).contains("miss their targets");
        assertThat(results.resultNow())
                .filteredOn(result -> result.failure().kind() == SingleFailure.Kind.STORAGE)
                .singleElement()
                .satisfies(result -> {
                    assertThat(result.summary()).isEqualTo("6 VMs do not return.");
                    assertThat(result.note()).contains("No RPO or RTO target applies");
                });
    }
}
