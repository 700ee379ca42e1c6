package io.faultline.course;

import io.faultline.coordination.JobLocks;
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
import org.springframework.util.ClassUtils;

/// Resumes the regrades that a restart interrupted, and runs every [PeriodicJob].
final class CourseClock implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(CourseClock.class);
    private static final long EVERY_SECONDS = 15;

    private final List<PeriodicJob> jobs;
    private final RegradeRunner regrades;
    private final JobLocks locks;
    private final ScheduledExecutorService rounds = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("course-clock").factory());
    private volatile boolean running;

    CourseClock(List<PeriodicJob> jobs, RegradeRunner regrades, JobLocks locks) {
        this.jobs = jobs;
        this.regrades = regrades;
        this.locks = locks;
    }

    @Override
    public void start() {
        running = true;
        run(regrades);
        rounds.scheduleWithFixedDelay(this::runJobs, EVERY_SECONDS, EVERY_SECONDS, TimeUnit.SECONDS);
    }

    void runJobs() {
        jobs.forEach(this::run);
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

    private void run(PeriodicJob job) {
        String name = ClassUtils.getUserClass(job).getSimpleName();
        try {
            if (job.runsOnEveryServer()) {
                job.runPeriodically();
            } else {
                var _ = locks.runExclusively(name, job::runPeriodically);
            }
        } catch (DataAccessResourceFailureException | CannotCreateTransactionException outage) {
            LOG.debug("{} will run again when the database is available", name, outage);
        } catch (Throwable fault) {
            LOG.error("{} failed and will be retried", name, fault);
        }
    }
}
