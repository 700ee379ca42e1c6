package io.faultline.coordination.gate;

import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Gates that tests control.
public final class TestGates {

    private TestGates() {}

    /// Returns a gate that hands stepped work to the test.
    public static WorkGate stepping(Consumer<WorkSteps> runner) {
        return new WorkGate(System::nanoTime, runner, WorkGate.THREADS);
    }

    /// Returns a gate that hands submitted work to the test.
    public static WorkGate executing(Executor executor) {
        return new WorkGate(System::nanoTime, null, executor);
    }

    public static WorkGate timedBy(WorkClock clock) {
        return new WorkGate(clock, null, WorkGate.THREADS);
    }

    /// Makes a gate refuse new work, and returns it.
    public static WorkGate overload(WorkGate gate) {
        gate.setLoadSignal(new LoadSignal() {
            @Override
            public boolean isOverloaded() {
                return true;
            }

            @Override
            public boolean isLagging() {
                return true;
            }
        });
        return gate;
    }

    public static WorkRequest request(WorkKind kind, String visitor) {
        return WorkRequest.of(kind, WorkOwner.session(visitor));
    }
}
