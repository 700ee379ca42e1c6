package io.faultline.planning.workshop.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.AccountRoom;
import io.faultline.advisor.Advisor;
import io.faultline.coordination.gate.LoadSignal;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.TestGates;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkLimits;
import io.faultline.coordination.gate.WorkOwner;
import io.faultline.coordination.gate.WorkSteps;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.workshop.BrowserToken;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.planning.workshop.WorkshopServicesFixture;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CancellationTest {

    private final Deque<Runnable> work = new ArrayDeque<>();
    private final AtomicInteger reports = new AtomicInteger();
    private final WorkGate gate = new WorkGate();
    private final ScenarioAnalysis analysis = new ScenarioAnalysis(
            Advisor.shipped(),
            TestInventories.environment(TestInventories.cluster(2, 40), "needs: { unplannedHostFailure: yes }")
                    .scenario(),
            gate);

    @Test
    void aCancelledAssessmentStopsAndStartsAgain() {
        List<CompletableFuture<Assessment>> started = new ArrayList<>();
        started.add(start((_, _) -> {
            if (reports.incrementAndGet() == 2) {
                started.getFirst().cancel(false);
            }
        }));
        work.remove().run();
        assertThat(started.getFirst()).isCancelled();
        assertThat(reports.getAndSet(0)).isEqualTo(2);

        assertThat(reportsOfAnotherRun()).as("the first run left no result").isGreaterThan(2);
        assertThat(reportsOfAnotherRun()).as("a finished assessment is shared").isZero();
    }

    @Test
    void cancellingARecordStopsItsSweeps() {
        var accounts = new AccountRoom();
        var services = new WorkshopServicesFixture(accounts);
        accounts.actAs(accounts.guests.create());
        WorkshopId id = services.facilitation.create("Plan");
        services.facilitation.importInventory(id, TestInventories.cluster(2, 4));
        WorkshopInputs inputs = services.workshops.inputs(id, BrowserToken.NONE);
        accounts.actAsNobody();
        Deque<WorkSteps> steps = new ArrayDeque<>();
        var calculator = new DesignCalculator(
                Advisor.shipped(), new ScenarioAnalyses(new SimulationQueue(TestGates.stepping(steps::add))));
        var writer = new RecordDraft(
                new FailureSweeps(new SimulationQueue(TestGates.stepping(steps::add))),
                calculator.designs(inputs, (_, _) -> {}),
                0);

        var cancelled = writer.findings(WorkOwner.SERVER, calculator, _ -> {}, (_, _) -> {});
        assertThat(steps.element().next()).isTrue();
        cancelled.cancel(false);
        assertThat(steps).isNotEmpty().noneMatch(WorkSteps::next);
        steps.clear();

        var restarted = writer.findings(
                WorkOwner.SERVER, calculator, _ -> {}, (done, total) -> reports.set(100 * done / total));
        while (!steps.isEmpty()) {
            steps.removeIf(sweep -> !sweep.next());
            assertThat(reports.get()).isBetween(0, 100);
        }
        assertThat(reports).hasValue(100);
        assertThat(restarted.join().orElseThrow().currentFailures()).isNotEmpty();
    }

    @Test
    void aBusyServerRefusesOnlyScenariosThatAreNotAssessedYet() {
        TestGates.overload(gate);
        assertThatThrownBy(analysis::assessment).isInstanceOf(ServerBusyException.class);
        gate.setLoadSignal(LoadSignal.IDLE);
        Assessment finished = analysis.assessment();
        TestGates.overload(gate);
        assertThat(analysis.assessment()).isSameAs(finished);
    }

    @Test
    void thirtyPagesOfOneScenarioNeedOneSlot() {
        gate.withLimits(WorkKind.ASSESSMENT, WorkLimits.of(1, 0, 1));
        var pages = IntStream.range(0, 30)
                .mapToObj(page -> BackgroundCalculation.start(
                        analysis::assessment,
                        (_, _) -> {},
                        gate,
                        TestGates.request(WorkKind.CALCULATION, "learner " + page)))
                .toList();
        assertThat(pages).allSatisfy(page -> assertThat(page.join()).isSameAs(analysis.assessment()));
    }

    @Test
    void aSweepBeyondItsBudgetHasNoResults() {
        var nanos = new AtomicLong();
        var sweeps = new FailureSweeps(new SimulationQueue(TestGates.timedBy(nanos::get)));
        var subject = AnalysisSubject.current(
                TestInventories.environment(TestInventories.cluster(2, 4), "needs: { unplannedHostFailure: yes }"));
        var ended = new CompletableFuture<SweepProgress>();
        sweeps.subscribe(TestGates.request(WorkKind.FAILURE_SWEEP, "Ada"), subject, true, progress -> {
            nanos.addAndGet(Duration.ofHours(2).toNanos() * progress.results().size());
            if (progress.isFinished()) {
                ended.complete(progress);
            }
        });

        assertThat(ended.join().problem())
                .contains("The simulation was stopped because it takes more than 60 minutes.");
        assertThat(ended.join().results()).isEmpty();
    }

    private int reportsOfAnotherRun() {
        CompletableFuture<Assessment> result = start((_, _) -> reports.incrementAndGet());
        work.remove().run();
        assertThat(result).isCompleted();
        return reports.getAndSet(0);
    }

    private CompletableFuture<Assessment> start(CalculationProgress listener) {
        return BackgroundCalculation.start(
                analysis::assessment,
                listener,
                TestGates.executing(work::add),
                TestGates.request(WorkKind.CALCULATION, "Ada"));
    }
}
