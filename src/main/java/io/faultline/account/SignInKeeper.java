package io.faultline.account;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Extends the stored sign-ins of open sessions once a minute. It stops before the web server does, whose sessions
/// then end without ending their sign-ins.
@Component
final class SignInKeeper implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(SignInKeeper.class);

    private final Visits visits;
    private final TransactionOperations transactions;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("sign-ins").factory());
    private volatile boolean running;

    SignInKeeper(Visits visits, TransactionOperations transactions) {
        this.visits = visits;
        this.transactions = transactions;
    }

    @Override
    public void start() {
        running = true;
        var _ = timer.scheduleWithFixedDelay(this::extend, 1, 1, TimeUnit.MINUTES);
    }

    @Override
    public void stop() {
        running = false;
        visits.keepStoredSignIns();
        timer.shutdown();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    private void extend() {
        try {
            transactions.executeWithoutResult(_ -> visits.extendStoredSignIns());
        } catch (RuntimeException failure) {
            LOG.debug("Stored sign-ins were not extended; retrying in a minute", failure);
        }
    }
}
