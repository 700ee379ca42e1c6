package io.faultline.coordination;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.transaction.CannotCreateTransactionException;

/// Runs the background jobs of this server on Spring's scheduler. It starts after the web server and stops before it.
///
/// The pool has as many threads as there are jobs, so no job waits for another. Threads are never interrupted,
/// because that would close H2's file. Spring's scheduler is not exposed as a bean, because Vaadin and Spring Boot
/// would adopt it as their executor. Job names appear in the JSON log, so they must not contain user data.
public final class JobScheduler implements SmartLifecycle, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JobScheduler.class);
    private static final Duration SHUTDOWN_WAIT = Duration.ofSeconds(2);

    private record RepeatedJob(String name, Duration firstDelay, Duration delay, Runnable work) {}

    private final ThreadPoolTaskScheduler pool = new ThreadPoolTaskScheduler();
    private final List<RepeatedJob> repeated = new ArrayList<>();
    private final List<Future<?>> schedules = new ArrayList<>();
    private int singleRuns;
    private int repeatedRuns;
    private boolean running;
    private boolean closed;

    public JobScheduler() {
        ThreadFactory threads = Thread.ofPlatform()
                .daemon()
                .inheritInheritableThreadLocals(false)
                .name("job-", 1)
                .factory();
        // These threads would get the system class loader, which cannot see the JDBC drivers and the other
        // libraries inside the executable jar.
        ClassLoader application = Thread.currentThread().getContextClassLoader();
        pool.setThreadFactory(work -> {
            Thread thread = threads.newThread(work);
            thread.setContextClassLoader(application);
            return thread;
        });
        pool.setWaitForTasksToCompleteOnShutdown(true); // otherwise shutdown() interrupts
        pool.initialize();
    }

    /// Repeats a job while the server runs, also after it has failed. Its runs do not overlap.
    ///
    /// @param firstDelay from the start of the server, or from now if it has started
    /// @param delay from the end of one run to the start of the next
    public synchronized void repeat(String name, Duration firstDelay, Duration delay, Runnable work) {
        var job = new RepeatedJob(name, firstDelay, delay, work);
        repeated.add(job);
        if (running) {
            schedule(job);
        }
    }

    /// Starts one run of a job and returns at once. The caller limits how many it starts, and keeps the work in a
    /// table: a run is not repeated after a failure, and is dropped once the scheduler is closed.
    public synchronized void runOnce(String name, Runnable work) {
        if (closed) {
            return;
        }
        singleRuns++;
        growPool();
        pool.execute(() -> {
            try {
                runLogged(name, work);
            } finally {
                synchronized (this) {
                    singleRuns--;
                    notifyAll();
                }
            }
        });
    }

    @Override
    public synchronized void start() {
        running = true;
        repeated.forEach(this::schedule);
    }

    /// Ends the schedules and waits up to 2 s for the current runs, because the database closes next.
    @Override
    public synchronized void stop() {
        running = false;
        schedules.forEach(schedule -> schedule.cancel(false));
        schedules.clear();
        long deadline = System.nanoTime() + SHUTDOWN_WAIT.toNanos();
        try {
            while (singleRuns + repeatedRuns > 0 && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return running;
    }

    @Override
    public synchronized void close() {
        running = false;
        closed = true;
        pool.shutdown();
    }

    private void schedule(RepeatedJob job) {
        growPool();
        Instant first = pool.getClock().instant().plus(job.firstDelay());
        schedules.add(pool.scheduleWithFixedDelay(() -> runRepeated(job), first, job.delay()));
    }

    private void growPool() {
        int threads = repeated.size() + singleRuns;
        if (threads > pool.getScheduledThreadPoolExecutor().getCorePoolSize()) {
            pool.setPoolSize(threads);
        }
    }

    private void runRepeated(RepeatedJob job) {
        synchronized (this) {
            if (!running) {
                return;
            }
            repeatedRuns++;
        }
        try {
            runLogged(job.name(), job.work());
        } finally {
            synchronized (this) {
                repeatedRuns--;
                notifyAll();
            }
        }
    }

    private static void runLogged(String name, Runnable work) {
        try {
            work.run();
        } catch (DataAccessResourceFailureException | CannotCreateTransactionException outage) {
            LOG.debug("{} will run again when the database is available", name, outage);
        } catch (RuntimeException | Error failure) {
            LOG.error("{} failed and will be retried", name, failure);
        }
    }
}
