package io.faultline.planning.workshop.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.coordination.gate.TestGates;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkOwner;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.coordination.gate.WorkSteps;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.runbook.RunbookRun;
import io.faultline.planning.search.Assessor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunbookSimulationsTest {

    private static final Scenario SCENARIO = Scenario.of("sample", """
                format: faultline/scenario/1
                needs: { plannedHostMaintenance: yes }
                have: { hosts: 2, oneCluster: yes, sharedStorage: yes, hostMemory: 128GB, vmMemory: 16GB, vmCount: 2 }
                """);
    private static final DesignResult DESIGN = assess();

    private final List<WorkSteps> started = new ArrayList<>();
    private final RunbookSimulations simulations =
            new RunbookSimulations(new SimulationQueue(TestGates.stepping(started::add)));

    @Test
    void pagesShareOneRunThatContinuesWhenOneLeaves() {
        var first = subscribe(DESIGN);
        var notified = new AtomicInteger();
        var second = simulations.subscribe(
                WorkRequest.of(WorkKind.RUNBOOK, WorkOwner.SERVER),
                SCENARIO,
                DESIGN,
                ProductLimits.shipped(),
                notified::incrementAndGet);
        first.cancel();

        while (started.getFirst().next()) {
            assertThat(second.state()).isInstanceOf(RunbookSimulations.Running.class);
        }

        assertThat(started).hasSize(1);
        assertThat(notified).hasValueGreaterThan(1);
        assertThat(second.state())
                .isEqualTo(new RunbookSimulations.Finished(
                        RunbookRun.complete(SCENARIO, DESIGN, ProductLimits.shipped())));
    }

    @Test
    void theRunStopsWhenTheLastPageLeavesAndCanStartAgain() {
        var page = subscribe(DESIGN);
        assertThat(started.getFirst().next()).isTrue();

        page.cancel();

        assertThat(started.getFirst().next()).isFalse();
        assertThat(subscribe(DESIGN).state()).isEqualTo(new RunbookSimulations.Running(0, 0));
        assertThat(started).hasSize(2);
    }

    @Test
    void aPageThatReturnsGetsTheFinishedRunbookAtOnce() {
        var page = subscribe(DESIGN);
        while (started.getFirst().next()) {
            assertThat(page.state()).isInstanceOf(RunbookSimulations.Running.class);
        }
        page.cancel();

        assertThat(subscribe(DESIGN).state()).isInstanceOf(RunbookSimulations.Finished.class);
        assertThat(started).hasSize(1);
    }

    @Test
    void aRunBeyondTheLimitWaitsUntilAnotherEnds() {
        var pages = Stream.generate(() -> subscribe(assess()))
                .limit(WorkKind.RUNBOOK.limits().running())
                .toList();

        assertThat(subscribe(DESIGN).state()).isInstanceOf(RunbookSimulations.Waiting.class);
        pages.getFirst().cancel();
        assertThat(started.getFirst().next()).isFalse();
        assertThat(subscribe(DESIGN).state()).isInstanceOf(RunbookSimulations.Running.class);
    }

    private RunbookSimulations.Subscription subscribe(DesignResult design) {
        return simulations.subscribe(
                WorkRequest.of(WorkKind.RUNBOOK, WorkOwner.SERVER),
                SCENARIO,
                design,
                ProductLimits.shipped(),
                () -> {});
    }

    private static DesignResult assess() {
        return new Assessor(Advisor.shipped()).assess(SCENARIO).recommended();
    }
}
