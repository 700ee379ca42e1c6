package io.faultline.workbench.load;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// The threads that run attempts. The tasks of exams go first.
///
/// No task is refused or starved: the queue holds at most one task per attempt, and an exam overtakes only tasks that
/// have waited for less than two seconds.
public final class AttemptWorkers {
    private static final long EXAM_HEAD_START_NANOS = 2_000_000_000L;

    private record ExamTask(Runnable task) implements Runnable {
        @Override
        public void run() {
            task.run();
        }
    }

    private record RankedTask(long rank, Runnable task) implements Runnable, Comparable<RankedTask> {
        @Override
        public void run() {
            task.run();
        }

        @Override
        public int compareTo(RankedTask other) {
            return Long.signum(rank - other.rank);
        }
    }

    private AttemptWorkers() {}

    public static ExecutorService newPool(int threads, LongSupplier nanos) {
        var factory = Thread.ofPlatform().daemon().name("attempt-", 1).factory();
        return new ThreadPoolExecutor(threads, threads, 0, TimeUnit.SECONDS, new PriorityBlockingQueue<>(), factory) {
            @Override
            public void execute(Runnable task) {
                long headStart = task instanceof ExamTask ? EXAM_HEAD_START_NANOS : 0;
                super.execute(new RankedTask(nanos.getAsLong() - headStart, task));
            }
        };
    }

    /// Returns the executor for the tasks of one attempt.
    public static Executor withPriority(Executor pool, BooleanSupplier isExam) {
        return task -> pool.execute(isExam.getAsBoolean() ? new ExamTask(task) : task);
    }
}
