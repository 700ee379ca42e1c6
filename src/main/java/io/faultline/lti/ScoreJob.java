package io.faultline.lti;

import io.faultline.coordination.JobLocks;
import io.faultline.course.access.PeriodicJob;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.CannotCreateTransactionException;

/// Runs the [ScorePublisher] on a thread of its own, so that a slow platform does not delay other periodic jobs.
/// That thread takes a lock of its own, so one server at a time sends grades.
@Component
final class ScoreJob implements PeriodicJob, DisposableBean {

    private static final Logger LOG = LoggerFactory.getLogger(ScoreJob.class);
    private static final String LOCK = "lti-grades";
    private static final long SHUTDOWN_SECONDS = 2;

    private final PlatformRepository platforms;
    private final LaunchRepository launches;
    private final ScorePublisher publisher;
    private final JobLocks locks;

    /// One run at a time and at most one waiting. The thread exists only while there is work.
    private final ThreadPoolExecutor worker = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(1),
            Thread.ofPlatform().daemon().name("lti-grades").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    ScoreJob(PlatformRepository platforms, LaunchRepository launches, ScorePublisher publisher, JobLocks locks) {
        this.platforms = platforms;
        this.launches = launches;
        this.publisher = publisher;
        this.locks = locks;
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
        worker.execute(this::publish);
    }

    /// Does not interrupt the thread, because that would close the file of the embedded database.
    @Override
    public void destroy() throws InterruptedException {
        publisher.stop();
        worker.shutdown();
        if (!worker.awaitTermination(SHUTDOWN_SECONDS, TimeUnit.SECONDS)) {
            LOG.debug("A grade that is being sent will be sent again after the next start");
        }
    }

    private void publish() {
        try {
            locks.runExclusively(LOCK, publisher::publish);
        } catch (DataAccessException | CannotCreateTransactionException outage) {
            LOG.debug("Grades will be sent when the database is available", outage);
        }
    }
}
