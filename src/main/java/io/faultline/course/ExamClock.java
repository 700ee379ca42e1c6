package io.faultline.course;

import io.faultline.coordination.JobScheduler;
import io.faultline.course.exams.ServerHeartbeat;
import io.faultline.workbench.Collector;
import io.faultline.workbench.model.AttemptId;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Every second: writes the heartbeat, applies pauses and deadlines to the attempts in memory, and submits those
/// whose time is up. A late tick would look like downtime, so it must not wait for other jobs.
@Component
final class ExamClock {

    private static final Logger LOG = LoggerFactory.getLogger(ExamClock.class);

    private final ServerHeartbeat heartbeat;
    private final Collector collector;
    private final Deadlines deadlines;
    private boolean failing;

    ExamClock(ServerHeartbeat heartbeat, Collector collector, Deadlines deadlines, JobScheduler scheduler) {
        this.heartbeat = heartbeat;
        this.collector = collector;
        this.deadlines = deadlines;
        scheduler.repeat("ExamClock", Duration.ZERO, Duration.ofSeconds(1), this::tick);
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
            if (failure instanceof OutOfMemoryError) {
                throw failure;
            }
            if (!failing) {
                LOG.warn("Exam deadlines cannot be checked; running exams are paused: {}", failure.toString());
            }
            failing = true;
        }
    }
}
