package io.faultline.workbench;

import io.faultline.coordination.Deployment;
import io.faultline.workbench.live.Surroundings;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/// The threads of this room: one ticks, one commits, and a few do what is asked of attempts.
final class WorkbenchClock implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(WorkbenchClock.class);
    private static final long TICK_MILLIS = 50;
    private static final long COMMIT_MILLIS = 60;
    private static final long TIDY_MILLIS = 30_000;
    private static final long WATCH_MILLIS = 1_000;

    /// Other servers learn who is present from a renewal, so a long lease is renewed as often.
    private static final long LONGEST_RENEWAL_MILLIS = 2_500;

    private static final long LAST_SECONDS = 20;

    private final OpenAttempts attempts;
    private final Surroundings around;
    private final ExecutorService workers;
    private final Runnable watch;
    private final Deployment deployment;
    private final LeaseKeeper leases;
    private final ScheduledExecutorService ticker = Executors.newScheduledThreadPool(
            3, Thread.ofPlatform().daemon().name("bench-clock-", 1).factory());
    private volatile boolean running;

    /// @param watch looks whether a lab on disk has changed
    WorkbenchClock(
            OpenAttempts attempts,
            Surroundings around,
            ExecutorService workers,
            Runnable watch,
            Deployment deployment) {
        this.deployment = deployment;
        this.leases = new LeaseKeeper(attempts, around.leases());
        this.attempts = attempts;
        this.around = around;
        this.workers = workers;
        this.watch = watch;
    }

    @Override
    public void start() {
        running = true;
        ticker.scheduleAtFixedRate(
                safely(() -> attempts.tick(nanos())), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
        ticker.scheduleWithFixedDelay(
                safely(around.journal()::commit), COMMIT_MILLIS, COMMIT_MILLIS, TimeUnit.MILLISECONDS);
        ticker.scheduleWithFixedDelay(
                safely(() -> attempts.tidy(nanos())), TIDY_MILLIS, TIDY_MILLIS, TimeUnit.MILLISECONDS);
        ticker.scheduleWithFixedDelay(safely(watch), WATCH_MILLIS, WATCH_MILLIS, TimeUnit.MILLISECONDS);
        if (deployment.shared()) {
            around.leases().listen(leases);
            long renewal = Math.min(deployment.lease().toMillis() / 4, LONGEST_RENEWAL_MILLIS);
            var _ = ticker.scheduleWithFixedDelay(safely(leases::renew), renewal, renewal, TimeUnit.MILLISECONDS);
        }
    }

    /// Screens are gone by now; every attempt leaves its last mark and its last view. What is being written is waited
    /// for, since the database closes next.
    @Override
    public void stop() {
        running = false;
        try {
            attempts.rest().get(LAST_SECONDS, TimeUnit.SECONDS);
            ticker.shutdown();
            workers.shutdown();
            if (!workers.awaitTermination(LAST_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("Some attempts are still busy at shutdown; their unsaved changes are lost");
            }
        } catch (ExecutionException | TimeoutException late) {
            LOG.warn("The final clock position of some attempts could not be saved", late);
        } catch (InterruptedException goingDown) {
            Thread.currentThread().interrupt();
        }
        around.journal().flush();
        leases.releaseAll();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /// Before everything that the attempts need, after the web server.
    @Override
    public int getPhase() {
        return 0;
    }

    private long nanos() {
        return around.wall().nanos();
    }

    private static Runnable safely(Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (Throwable fault) {
                LOG.error("A scheduled task of the workbench failed; it will run again", fault);
            }
        };
    }
}
