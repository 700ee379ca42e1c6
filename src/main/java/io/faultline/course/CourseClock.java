package io.faultline.course;

import io.faultline.course.access.PeriodicJob;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.transaction.CannotCreateTransactionException;

/// Resumes the regrades that a restart interrupted, and runs every [PeriodicJob].
final class CourseClock implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(CourseClock.class);
    private static final long EVERY_SECONDS = 15;

    private final List<PeriodicJob> jobs;
    private final RegradeRunner regrades;
    private final ScheduledExecutorService rounds = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("course-clock").factory());
    private volatile boolean running;

    CourseClock(List<PeriodicJob> jobs, RegradeRunner regrades) {
        this.jobs = jobs;
        this.regrades = regrades;
    }

    @Override
    public void start() {
        running = true;
        regrades.resume();
        rounds.scheduleWithFixedDelay(
                () -> jobs.forEach(CourseClock::run), EVERY_SECONDS, EVERY_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void stop() {
        running = false;
        rounds.shutdown();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    private static void run(PeriodicJob job) {
        try {
            job.runPeriodically();
        } catch (DataAccessResourceFailureException | CannotCreateTransactionException outage) {
            LOG.debug(
                    "{} will run again when the database is available",
                    job.getClass().getSimpleName(),
                    outage);
        } catch (Throwable fault) {
            LOG.error("{} failed and will be retried", job.getClass().getSimpleName(), fault);
        }
    }
}
