package io.faultline.course;

import io.faultline.course.access.PeriodicJob;
import io.faultline.course.exams.ExamSchedules;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.workbench.Collector;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.AttemptId;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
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

    /// The attempt at which the previous run stopped.
    private long lastTried;

    Deadlines(AssignedAttempts attempts, ExamSchedules schedules, Collector collector, InstantSource clock) {
        this.attempts = attempts;
        this.schedules = schedules;
        this.collector = collector;
        this.clock = clock;
    }

    /// Submits a limited number of attempts; they are in the journal a moment later. An attempt that another server
    /// holds stays due until that server submits it or loses it, so each run continues where the last one stopped.
    @Override
    public void runPeriodically() {
        submitDue(AT_ONCE, this::collect);
    }

    /// Passes the attempts that are due to `submit`, until it has returned true for `limit` of them.
    void submitDue(int limit, Predicate<AttemptId> submit) {
        long after = lastTried;
        List<AttemptId> due = schedules.accessTo(attempts.closing(clock.instant())).entrySet().stream()
                .filter(entry -> entry.getValue().state() == AttemptAccess.State.TIME_UP)
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparing((AttemptId id) -> id.value() <= after)
                        .thenComparingLong(AttemptId::value))
                .toList();
        int submitted = 0;
        for (int i = 0; i < due.size() && submitted < limit; i++) {
            lastTried = due.get(i).value();
            submitted += submit.test(due.get(i)) ? 1 : 0;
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
