package io.faultline.workshop.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.advisor.Advisor;
import io.faultline.assessment.Assessment;
import io.faultline.assessment.PlanningProgress;
import io.faultline.environment.TestInventories;
import io.faultline.workbench.Errands;
import io.faultline.workshop.BrowserToken;
import io.faultline.workshop.WorkshopId;
import io.faultline.workshop.WorkshopInputs;
import io.faultline.workshop.WorkshopServicesFixture;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CancellationTest {

    private final Deque<Runnable> work = new ArrayDeque<>();
    private final AtomicInteger reports = new AtomicInteger();
    private final ScenarioAnalysis analysis = new ScenarioAnalysis(
            Advisor.shipped(),
            TestInventories.environment(TestInventories.cluster(2, 40), "needs: { unplannedHostFailure: yes }")
                    .scenario());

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
        Deque<Errands.Steps> steps = new ArrayDeque<>();
        var calculator = new DesignCalculator(Advisor.shipped(), new AnalysisQueue(steps::add));
        var writer = new RecordDraft(new FailureSweeps(steps::add), calculator.designs(inputs, (_, _) -> {}), 0);

        var cancelled = writer.findings(calculator, _ -> {}, (_, _) -> {});
        assertThat(steps.element().next()).isTrue();
        cancelled.cancel(false);
        assertThat(steps.remove().next()).isFalse();

        var restarted = writer.findings(calculator, _ -> {}, (done, total) -> reports.set(100 * done / total));
        while (steps.element().next()) {
            assertThat(reports.get()).isBetween(0, 100);
        }
        assertThat(reports).hasValue(100);
        assertThat(restarted.join().orElseThrow().currentFailures()).isNotEmpty();
    }

    private int reportsOfAnotherRun() {
        CompletableFuture<Assessment> result = start((_, _) -> reports.incrementAndGet());
        work.remove().run();
        assertThat(result).isCompleted();
        return reports.getAndSet(0);
    }

    private CompletableFuture<Assessment> start(PlanningProgress listener) {
        return BackgroundCalculation.start(analysis::assessment, listener, work::add);
    }
}
