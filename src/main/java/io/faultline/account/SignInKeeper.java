package io.faultline.account;

import io.faultline.coordination.JobScheduler;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/// Keeps this server's sessions and rate limits in step with the database. It stops before the web server does,
/// whose sessions then end without ending their sign-ins.
@Component
final class SignInKeeper implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(SignInKeeper.class);
    private static final Duration OFTEN = Duration.ofSeconds(5);
    private static final Duration SELDOM = Duration.ofMinutes(1);

    private final Visits visits;
    private final TryCounter tries;
    private volatile boolean running;

    SignInKeeper(Visits visits, Guesses guesses, RateLimitTable limits, JobScheduler scheduler) {
        this.visits = visits;
        this.tries = guesses.counter();
        scheduler.repeat("SignInSync", OFTEN, OFTEN, () -> attempt(visits::synchronize));
        scheduler.repeat("RateLimitSync", OFTEN, OFTEN, () -> attempt(tries::save));
        scheduler.repeat("SignInRenewal", SELDOM, SELDOM, () -> attempt(visits::extendStoredSignIns));
        scheduler.repeat("RateLimitExpiry", SELDOM, SELDOM, () -> attempt(limits::deleteExpired));
    }

    @Override
    public void start() {
        running = true;
    }

    /// Other listeners may close sessions before any bean is stopped.
    @EventListener(ContextClosedEvent.class)
    @Order(Ordered.HIGHEST_PRECEDENCE)
    void keepSignIns() {
        visits.keepStoredSignIns();
    }

    @Override
    public void stop() {
        running = false;
        visits.keepStoredSignIns();
        attempt(visits::completePendingWrites);
        attempt(tries::save);
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    private static void attempt(Runnable job) {
        try {
            job.run();
        } catch (RuntimeException failure) {
            LOG.debug("Sign-ins or rate limits were not updated; the next run tries again", failure);
        }
    }
}
