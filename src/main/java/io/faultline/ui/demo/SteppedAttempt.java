package io.faultline.ui.demo;

import io.faultline.kernel.SimTime;
import io.faultline.rehearsal.SolutionPlayer;
import io.faultline.workbench.Attempt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Operates an attempt as a learner does who pauses the clock and steps from event to event.
final class SteppedAttempt implements SolutionPlayer.Target {
    private static final int MAX_STEPS = 2_000;

    private final Attempt attempt;

    SteppedAttempt(Attempt attempt) {
        this.attempt = attempt;
        await(attempt.pause());
    }

    @Override
    public SimTime advanceTo(SimTime time) {
        SimTime now = await(attempt.look()).now();
        for (int step = 0; step < MAX_STEPS && time.isAfter(now); step++) {
            await(attempt.step());
            now = await(attempt.look()).now();
        }
        return now;
    }

    @Override
    public void run(String command) {
        await(attempt.submit(command));
    }

    @Override
    public void answer(String check, String value) {
        await(attempt.answer(check, value));
    }

    @Override
    public void skip(String check) {
        await(attempt.skip(check));
    }

    void submit() {
        await(attempt.handIn());
    }

    private static <T> T await(CompletableFuture<T> result) {
        return result.orTimeout(1, TimeUnit.MINUTES).join();
    }
}
