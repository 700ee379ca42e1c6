package io.faultline.bench.learners;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Learners who each enter a command every 20 seconds.
@NullMarked
final class Typists implements AutoCloseable {
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Queue<Duration> answers = new ConcurrentLinkedQueue<>();
    private final AtomicInteger failures = new AtomicInteger();

    /// Returns the page in which the next command is entered.
    interface BeforeCommand {
        Learner prepare(Learner current) throws IOException, InterruptedException;
    }

    void add(Learner first, int seat, BeforeCommand before) {
        threads.execute(() -> {
            try {
                Learner learner = first;
                long pause = new SplittableRandom(seat).nextLong(Lesson.EVERY_MILLIS);
                for (int line = seat; !stopped.await(pause, TimeUnit.MILLISECONDS); line++) {
                    learner = before.prepare(learner);
                    Duration answer = learner.type(LessonCommands.LINES.get(line % LessonCommands.LINES.size()));
                    answers.add(answer);
                    pause = Lesson.EVERY_MILLIS - answer.toMillis();
                }
                learner.close();
            } catch (IOException | InterruptedException | TimeoutException | RuntimeException failure) {
                fail(failure);
            }
        });
    }

    void fail(Exception failure) {
        if (failures.incrementAndGet() <= 3) {
            System.err.println("  A learner failed: " + failure);
        }
    }

    /// Returns the number of unanswered commands and failed pages so far.
    int failures() {
        return failures.get();
    }

    /// Returns the sorted milliseconds of the answers since the last call.
    double[] takeAnswers() {
        return Stream.generate(answers::poll)
                .takeWhile(Objects::nonNull)
                .mapToDouble(answer -> answer.toNanos() / 1e6)
                .sorted()
                .toArray();
    }

    /// Waits for the outstanding answers, and closes the pages.
    @Override
    public void close() {
        stopped.countDown();
        threads.close();
    }
}
