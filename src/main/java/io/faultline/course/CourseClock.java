package io.faultline.course;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.transaction.CannotCreateTransactionException;

/// What this room does by itself: it goes on with regrades that a restart cut off, comes round to deadlines
/// and deletes expired guests.
final class CourseClock implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(CourseClock.class);
    private static final long EVERY_SECONDS = 15;

    private final Deadlines deadlines;
    private final RegradeRunner regrades;
    private final GuestExpiry guests;
    private final ScheduledExecutorService rounds = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("course-clock").factory());
    private volatile boolean running;

    CourseClock(Deadlines deadlines, RegradeRunner regrades, GuestExpiry guests) {
        this.deadlines = deadlines;
        this.regrades = regrades;
        this.guests = guests;
    }

    @Override
    public void start() {
        running = true;
        regrades.resume();
        rounds.scheduleWithFixedDelay(this::round, EVERY_SECONDS, EVERY_SECONDS, TimeUnit.SECONDS);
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

    private void round() {
        try {
            deadlines.collect();
            guests.deleteExpired();
        } catch (DataAccessResourceFailureException | CannotCreateTransactionException outage) {
            LOG.debug("Due dates will be checked again when the database is available", outage);
        } catch (Throwable fault) {
            LOG.error("Checking due dates and guest expiry failed and will be retried", fault);
        }
    }
}
