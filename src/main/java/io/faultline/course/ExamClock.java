package io.faultline.course;

import io.faultline.course.exams.ServerHeartbeat;
import io.faultline.workbench.Collector;
import io.faultline.workbench.model.AttemptId;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/// Every second: writes the heartbeat, applies pauses and deadlines to the attempts in memory, and submits those
/// whose time is up. It has a thread of its own, because a slow periodic job would look like downtime. It starts
/// after the web server and stops before it.
@Component
final class ExamClock implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(ExamClock.class);

    private final ServerHeartbeat heartbeat;
    private final Collector collector;
    private final Deadlines deadlines;
    private volatile @Nullable ScheduledExecutorService thread;
    private boolean failing;

    ExamClock(ServerHeartbeat heartbeat, Collector collector, Deadlines deadlines) {
        this.heartbeat = heartbeat;
        this.collector = collector;
        this.deadlines = deadlines;
    }

    void tick() {
        if (collector.isCommitHanging()) {
            collector.pauseExams();
            return;
        }
        try {
            heartbeat.beat();
            for (AttemptId expired : collector.refreshAccess()) {
                deadlines.collect(expired);
            }
            failing = false;
        } catch (RuntimeException | Error failure) {
            collector.pauseExams();
            if (!failing) {
                LOG.warn("Exam deadlines cannot be checked; running exams are paused: {}", failure.toString());
            }
            failing = true;
        }
    }

    @Override
    public void start() {
        var started = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("exam-clock").factory());
        var _ = started.scheduleWithFixedDelay(this::tick, 0, 1, TimeUnit.SECONDS);
        thread = started;
    }

    /// Waits for the current tick, because the database closes next.
    @Override
    public void stop() {
        var running = thread;
        thread = null;
        if (running != null) {
            running.shutdown();
            try {
                var _ = running.awaitTermination(2, TimeUnit.SECONDS);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public boolean isRunning() {
        return thread != null;
    }
}
