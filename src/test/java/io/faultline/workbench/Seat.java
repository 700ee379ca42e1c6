package io.faultline.workbench;

import io.faultline.lab.Mode;
import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.model.Terms;
import java.time.Duration;
import java.util.Optional;

/// The place of a learner in front of a lab, in a workbench whose wall clock moves when told to.
public final class Seat implements AutoCloseable {
    private final TestBench bench = TestBench.inMemory();
    private final Attempt attempt;

    private Seat(Task task, Mode mode) {
        LiveAttempt live = bench.attempt(bench.open(task, Terms.of(mode, 1)));
        attempt = new Attempt(
                bench.attempts,
                live.opening(),
                Optional.of(live.beginning()),
                Optional.empty(),
                Optional.empty(),
                Purpose.PRACTICE);
    }

    public static Seat at(String lab) {
        return new Seat(new Task.OfLab(lab), Mode.GUIDED);
    }

    /// Returns a seat for a test that departs from the lab's commands. A guided lab then searches for dead ends on
    /// another thread, which could take over the mailbox and deliver views after [#pass] has returned.
    public static Seat unguided(String lab) {
        return new Seat(new Task.OfLab(lab), Mode.CHALLENGE);
    }

    public Attempt attempt() {
        return attempt;
    }

    public void pass(Duration time) {
        bench.pass(time);
    }

    @Override
    public void close() {
        bench.close();
    }
}
