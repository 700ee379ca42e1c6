package io.faultline.lti;

import io.faultline.coordination.JobLocks;
import io.faultline.coordination.JobScheduler;
import io.faultline.course.access.PeriodicJob;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.CannotCreateTransactionException;

/// Runs the [ScorePublisher] in the background, periodically and on request. Each run takes a lock of its own, so
/// one server at a time sends grades.
@Component
final class ScoreJob implements PeriodicJob {

    private static final Logger LOG = LoggerFactory.getLogger(ScoreJob.class);
    private static final String LOCK = "lti-grades";

    private final PlatformRepository platforms;
    private final LaunchRepository launches;
    private final ScorePublisher publisher;
    private final JobLocks locks;
    private final JobScheduler scheduler;

    /// One run at a time and at most one waiting.
    private final AtomicBoolean waiting = new AtomicBoolean();

    ScoreJob(
            PlatformRepository platforms,
            LaunchRepository launches,
            ScorePublisher publisher,
            JobLocks locks,
            JobScheduler scheduler) {
        this.platforms = platforms;
        this.launches = launches;
        this.publisher = publisher;
        this.locks = locks;
        this.scheduler = scheduler;
    }

    @Override
    public void runPeriodically() {
        launches.deleteExpired();
        if (!platforms.findAll().isEmpty()) {
            start();
        }
    }

    /// Returns at once.
    void start() {
        if (waiting.compareAndSet(false, true)) {
            scheduler.runOnce("ScorePublisher", this::publish);
        }
    }

    /// Ends the current run after the grade that is being sent, before the scheduler waits for it.
    @EventListener(ContextClosedEvent.class)
    void stop() {
        publisher.stop();
    }

    private synchronized void publish() {
        waiting.set(false);
        try {
            locks.runExclusively(LOCK, publisher::publish);
        } catch (DataAccessException | CannotCreateTransactionException outage) {
            LOG.debug("Grades will be sent when the database is available", outage);
        }
    }
}
