package io.faultline.authoring;

import io.faultline.rehearsal.exercise.ExerciseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/// Analyzes one recording at a time in the background, because each analysis occupies a core.
@Component
final class ExerciseWorker {

    static final Duration TIME_LIMIT = Duration.ofMinutes(3);
    static final int MAX_WAITING = 10;

    private final InstantSource clock;
    private final Executor executor = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(MAX_WAITING),
            Thread.ofPlatform().daemon().name("exercise-generator").factory());

    ExerciseWorker(InstantSource clock) {
        this.clock = clock;
    }

    /// Queues a job. Its result fails with an [AuthoringException] if the job is refused or takes too long.
    ///
    /// @param job must call its argument regularly
    <T> CompletableFuture<T> submit(Function<Runnable, T> job) {
        try {
            return CompletableFuture.supplyAsync(() -> run(job), executor);
        } catch (RejectedExecutionException full) {
            return CompletableFuture.failedFuture(
                    new AuthoringException("The server is analyzing other recordings. Try again in a minute."));
        }
    }

    private <T> T run(Function<Runnable, T> job) {
        Instant deadline = clock.instant().plus(TIME_LIMIT);
        try {
            return job.apply(() -> {
                if (clock.instant().isAfter(deadline)) {
                    throw new AuthoringException("The recording takes more than " + TIME_LIMIT.toMinutes()
                            + " minutes to analyze. Record a shorter solution, or use a smaller environment.");
                }
            });
        } catch (ExerciseException refused) {
            throw new AuthoringException(String.valueOf(refused.getMessage()));
        }
    }
}
