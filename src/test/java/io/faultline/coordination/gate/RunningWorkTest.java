package io.faultline.coordination.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunningWorkTest {

    private static final long SECOND = 1_000_000_000L;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final WorkRequest REQUEST = TestGates.request(WorkKind.SANDBOX, "Ada");

    private final AtomicLong now = new AtomicLong();
    private final WorkGate gate = TestGates.timedBy(new WorkClock() {
        @Override
        public long nanos() {
            return now.get();
        }

        @Override
        public void pause(long nanos) {
            now.addAndGet(nanos);
        }
    });

    @ParameterizedTest
    @CsvSource({"NEW_WORK, true, 600", "NEW_WORK, false, 60", "EXAM, true, 60"})
    void yieldingToLabsDoesNotUseUpTheBudget(WorkPriority priority, boolean lagging, long seconds) {
        try (WorkPermit permit = gate.enter(REQUEST.withPriority(priority))) {
            if (lagging) {
                TestGates.overload(gate);
            }
            for (int second = 0; second < 60; second++) {
                now.addAndGet(SECOND);
                permit.checkpoint();
            }
            assertThat(now).hasValue(seconds * SECOND);

            now.addAndGet(SECOND);
            assertThatThrownBy(permit::checkpoint).hasMessageContaining("takes more than 60 seconds");
        }
    }

    @ParameterizedTest
    @CsvSource({"NEW_WORK, 0, 0", "NEW_WORK, 300, 300", "NEW_WORK, 9000, 1000", "OPEN_ATTEMPT, 300, 0", "EXAM, 300, 0"})
    void onlyNewWorkWaitsForLabsToCatchUp(WorkPriority priority, long behindMillis, long waitMillis) {
        gate.setLoadSignal(new LoadSignal() {
            @Override
            public boolean isOverloaded() {
                return false;
            }

            @Override
            public boolean isLagging() {
                return true;
            }

            @Override
            public boolean isNearOverload() {
                return now.get() < behindMillis * SECOND / 1000;
            }
        });

        try (var _ = gate.enterThrottled(REQUEST.withPriority(priority), WaitListener.NONE)) {
            assertThat(now).hasValue(waitMillis * SECOND / 1000);
            assertThat(gate.countUnfinished(REQUEST.kind())).isOne();
        }
    }

    @Test
    void cancelledWorkStopsAtItsCheckpointAndFreesItsSlot() {
        var running = new CompletableFuture<Boolean>();
        var endless = gate.submit(REQUEST, permit -> {
            while (true) {
                running.complete(true);
                permit.checkpoint();
            }
        });
        running.join();
        var next = gate.submit(REQUEST, _ -> true);
        endless.cancel(false);
        assertThat(next).succeedsWithin(TIMEOUT);
    }

    @Test
    void workThatRunsOutOfMemoryFailsAlone() {
        var oversized = gate.submit(REQUEST, _ -> {
            throw new OutOfMemoryError();
        });
        assertThatThrownBy(oversized::join).hasMessageContaining("needs more memory");
        assertThat(gate.submit(REQUEST, _ -> true)).succeedsWithin(TIMEOUT);
    }

    @Test
    void aStepThatFailsEndsOnlyItsOwnWork() {
        var failure = new CompletableFuture<Throwable>();
        var next = new CompletableFuture<Boolean>();
        gate.submitSteps(
                REQUEST,
                () -> {
                    throw new StackOverflowError();
                },
                failure::complete);
        gate.submitSteps(REQUEST, () -> !next.complete(true), _ -> {});
        assertThat(next).succeedsWithin(TIMEOUT);
        assertThat(failure.join()).isInstanceOf(StackOverflowError.class);
    }

    @Test
    void tinyStepsGetAsMuchTimeAsLongOnes() {
        var bothQueued = new CompletableFuture<Boolean>();
        var finishedAt = new CompletableFuture<Long>();
        var left = new AtomicLong(10_000);
        WorkSteps slow = () -> {
            bothQueued.join();
            now.addAndGet(SECOND);
            return !finishedAt.isDone();
        };
        WorkSteps tiny = () -> {
            now.addAndGet(SECOND / 1_000);
            return left.decrementAndGet() > 0 || !finishedAt.complete(now.get());
        };
        gate.submitSteps(REQUEST.withKind(WorkKind.DESIGN_SIMULATION), slow, _ -> {});
        gate.submitSteps(REQUEST.withKind(WorkKind.RUNBOOK), tiny, _ -> {});
        bothQueued.complete(true);
        assertThat(finishedAt.join()).isBetween(19 * SECOND, 21 * SECOND);
    }
}
