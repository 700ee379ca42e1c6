package io.faultline.planning.workshop.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.coordination.gate.TestGates;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkSteps;
import io.faultline.planning.result.failure.FailureImpact;
import io.faultline.planning.result.failure.SingleFailure.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("long")
class CardFocusTest {

    private static final Scenario SCENARIO = Scenario.of("test.yaml", """
            format: faultline/scenario/1
            needs: { unplannedHostFailure: yes, siteDisaster: { rpo: 15m, rto: 4h } }
            have: { hosts: 2, oneCluster: yes, sharedStorage: yes, hostMemory: 128GB, vmCount: 4, vmMemory: 32GB,
              secondSite: no, writes: 2MB/s }
            """);

    private final List<WorkSteps> slots = new ArrayList<>();
    private final SimulationQueue queue = new SimulationQueue(TestGates.stepping(slots::add));
    private final ScenarioAnalyses.Job job =
            new ScenarioAnalyses(queue).open(Advisor.shipped(), SCENARIO, CalculationProgress.NONE);
    private int notifications;

    @Test
    void theVisibleFailureOfTheSelectedCardIsFirstAndAnotherSelectionReordersTheQueue() {
        var page = subscribe("Ada");
        runUntilNotified();
        assertThat(kinds(0)).containsExactly(Kind.SITE);
        assertThat(kinds(1)).isEmpty();
        assertThat(job.analysis().progress().thresholds()).isEmpty();

        page.focusOn(new CardFocus(1, "STORAGE"));
        runUntilNotified();
        assertThat(kinds(0)).containsExactly(Kind.SITE);
        assertThat(kinds(1)).containsExactly(Kind.STORAGE);

        runUntilNotified();
        assertThat(kinds(0)).containsExactly(Kind.STORAGE, Kind.SITE);

        while (job.analysis().progress().proofs().isEmpty()) {
            assertThat(slots.getFirst().next()).isTrue();
        }
        assertThat(job.analysis().progress().proofs()).containsOnlyKeys(1);
    }

    @Test
    void aStaleSelectionFallsBackToTheOrderOfTheDesigns() {
        subscribe("Ada").focusOn(new CardFocus(99, "no such failure"));
        while (slots.getFirst().next()) {
            assertThat(job.analysis().isFinished()).isFalse();
        }

        assertThat(job.analysis().designs())
                .allSatisfy(design -> assertThat(design.impact(Kind.HOST)).isPresent());
    }

    @Test
    void theVisibleFailureTakesTheTurnsOfTheSameVisitorOnly() {
        subscribe("Ada");
        var own = runbook("Ada", 0);
        var others = runbook("Grace", 1);

        assertThat(slots.get(1).next()).isTrue();
        assertThat(slots.get(2).next()).isTrue();

        assertThat(own.state()).isEqualTo(new RunbookSimulations.Running(0, 0));
        assertThat(others.state()).isNotEqualTo(new RunbookSimulations.Running(0, 0));
        while (job.analysis().isWaitingFor(CardFocus.RECOMMENDED)) {
            assertThat(slots.get(1).next()).isTrue();
        }
        assertThat(slots.get(1).next()).isTrue();
        assertThat(own.state()).isNotEqualTo(new RunbookSimulations.Running(0, 0));
        List.of(own, others).forEach(RunbookSimulations.Subscription::cancel);
        assertThat(slots.subList(1, 3)).noneMatch(WorkSteps::next);
    }

    private RunbookSimulations.Subscription runbook(String visitor, int design) {
        return new RunbookSimulations(queue)
                .subscribe(
                        TestGates.request(WorkKind.RUNBOOK, visitor),
                        SCENARIO,
                        job.analysis().designs().get(design),
                        ProductLimits.shipped(),
                        () -> {});
    }

    private SimulationQueue.Subscription<CardFocus> subscribe(String visitor) {
        return job.subscribe(
                TestGates.request(WorkKind.DESIGN_SIMULATION, visitor), CardFocus.RECOMMENDED, () -> notifications++);
    }

    private void runUntilNotified() {
        int before = notifications;
        while (notifications == before) {
            assertThat(slots.getFirst().next()).isTrue();
        }
    }

    private List<Kind> kinds(int design) {
        return job.analysis().designs().get(design).impacts().stream()
                .map(FailureImpact::failure)
                .map(failure -> failure.kind())
                .toList();
    }
}
