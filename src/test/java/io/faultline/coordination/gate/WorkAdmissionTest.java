package io.faultline.coordination.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.coordination.gate.ServerBusyException.Reason;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkAdmissionTest {

    private static final WorkKind KIND = WorkKind.RUNBOOK;

    private final Deque<WorkSteps> started = new ArrayDeque<>();
    private final List<String> order = new ArrayList<>();
    private final WorkGate gate = TestGates.stepping(started::add).withLimits(KIND, WorkLimits.of(1, 4, 3));

    @Test
    void workStartsByPriorityAndThenByTurnsOfItsOwners() {
        List.of("Ada", "Ada", "Ada", "Grace", "Grace").forEach(this::submit);
        submit("attempt", WorkPriority.OPEN_ATTEMPT);
        submit("exam", WorkPriority.EXAM);
        runAll();
        assertThat(order).containsExactly("Ada", "exam", "attempt", "Grace", "Ada", "Grace", "Ada");
    }

    @Test
    void limitsRefuseNewWorkUntilSomeIsCancelled() {
        submit("Ada");
        submit("Ada");
        SteppedWork third = submit("Ada");
        assertRefused(() -> submit("Ada"), Reason.OWNER_LIMIT);
        submit("Grace");
        submit("Grace");
        assertRefused(() -> submit("Linus"), Reason.QUEUE_FULL);

        third.cancel();
        submit("Linus");
        runAll();
        assertThat(order).containsExactly("Ada", "Grace", "Linus", "Ada", "Grace");
    }

    @Test
    void overloadRefusesOnlyNewWorkAndIsCounted() {
        var meters = new SimpleMeterRegistry();
        TestGates.overload(gate).bindTo(meters);
        assertRefused(() -> submit("Ada"), Reason.OVERLOAD);
        submit("Grace", WorkPriority.OPEN_ATTEMPT);
        for (int page = 0; page < 10; page++) {
            submit("Linus", WorkPriority.EXAM);
        }

        assertThat(meters.get("faultline.work.refused")
                        .tags("kind", "runbook", "reason", "overload")
                        .functionCounter()
                        .count())
                .isOne();
        assertThat(meters.get("faultline.queue.length")
                        .tag("queue", "background_jobs")
                        .gauge()
                        .value())
                .isEqualTo(11);
    }

    @Test
    void afterTheLongestWaitOnlyNewWorkIsRefused() {
        gate.withLimits(KIND, WorkLimits.of(0, 4, 3).withLongestWait(Duration.ZERO));
        WorkRequest request = TestGates.request(KIND, "Ada");
        assertRefused(() -> gate.enter(request), Reason.WAIT_TIMEOUT);
        gate.enter(request.withPriority(WorkPriority.OPEN_ATTEMPT)).close();
        assertThat(gate.countUnfinished(KIND)).isZero();
    }

    @Test
    void anExamDoesNotWaitForRunningAssessments() {
        gate.withLimits(WorkKind.ASSESSMENT, WorkLimits.of(1, 4, 3));
        WorkRequest request = TestGates.request(WorkKind.ASSESSMENT, "Ada");
        try (var _ = gate.enter(request)) {
            assertThat(gate.submit(request.withPriority(WorkPriority.EXAM), _ -> true))
                    .succeedsWithin(Duration.ofMinutes(1));
        }
    }

    @Test
    void nestedWorkRunsInTheSlotOfItsCaller() {
        WorkRequest request = TestGates.request(KIND, "Ada");
        assertThat(gate.submit(request, outer -> gate.call(request, outer::equals)))
                .succeedsWithin(Duration.ofMinutes(1))
                .isEqualTo(true);
    }

    @Test
    void thePartsOfACalculationTakeTheirOwnSlotsForItsOwner() {
        WorkRequest part = gate.call(
                TestGates.request(WorkKind.CALCULATION, "Ada"),
                _ -> gate.call(WorkGate.nestedRequest(KIND), WorkPermit::request));
        assertThat(part).isEqualTo(TestGates.request(KIND, "Ada"));
    }

    private SteppedWork submit(String owner) {
        return submit(owner, WorkPriority.NEW_WORK);
    }

    private SteppedWork submit(String owner, WorkPriority priority) {
        return gate.submitSteps(
                TestGates.request(KIND, owner).withPriority(priority), () -> !order.add(owner), _ -> {});
    }

    private void runAll() {
        while (!started.isEmpty()) {
            assertThat(started.remove().next()).isFalse();
        }
    }

    private static void assertRefused(Runnable request, Reason reason) {
        assertThatThrownBy(request::run)
                .isInstanceOfSatisfying(
                        ServerBusyException.class,
                        busy -> assertThat(busy.reason()).isEqualTo(reason));
    }
}
