package io.faultline.course;

import io.faultline.course.access.PeriodicJob;
import io.faultline.course.exams.ExamSchedules;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.workbench.Collector;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.AttemptId;
import java.time.InstantSource;
import java.util.ArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Submits the attempts whose time is up or whose assignment has closed, whether or not a page is open. The
/// workbench has accepted nothing since the deadline, and [Grades] counts them as submitted then.
final class Deadlines implements PeriodicJob {

    private static final Logger LOG = LoggerFactory.getLogger(Deadlines.class);
    private static final int AT_ONCE = 500;

    private final AssignedAttempts attempts;
    private final ExamSchedules schedules;
    private final Collector collector;
    private final InstantSource clock;

    Deadlines(AssignedAttempts attempts, ExamSchedules schedules, Collector collector, InstantSource clock) {
        this.attempts = attempts;
        this.schedules = schedules;
        this.collector = collector;
        this.clock = clock;
    }

    /// To be called now and then. Returns at once; what is handed in is in the journal a moment later.
    @Override
    public void runPeriodically() {
        var due = new ArrayList<AttemptId>();
        schedules.accessTo(attempts.closing(clock.instant())).forEach((id, access) -> {
            if (access.state() == AttemptAccess.State.TIME_UP) {
                due.add(id);
            }
        });
        int submitted = 0;
        for (int i = 0; i < due.size() && submitted < AT_ONCE; i++) {
            submitted += collect(due.get(i)) ? 1 : 0;
        }
    }

    /// Tried again the next time when it goes wrong; one bad attempt does not stop the others.
    boolean collect(AttemptId id) {
        try {
            if (collector.handIn(id).isEmpty()) {
                attempts.collected(id, clock.instant()); // it is closed, and can never be submitted
            }
            return true;
        } catch (RuntimeException | Error fault) {
            LOG.warn("Attempt {} could not be submitted at its deadline", id, fault);
            return false;
        }
    }
}
