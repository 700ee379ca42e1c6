package io.faultline.course;

import io.faultline.coordination.JobLocks;
import io.faultline.coordination.JobScheduler;
import io.faultline.course.access.PeriodicJob;
import java.time.Duration;
import java.util.List;
import org.springframework.util.ClassUtils;

/// Resumes the regrades that a restart interrupted, and runs every [PeriodicJob].
final class CourseClock {

    private static final Duration PERIOD = Duration.ofSeconds(15);

    private final JobLocks locks;

    CourseClock(List<PeriodicJob> jobs, JobLocks locks, JobScheduler scheduler) {
        this.locks = locks;
        for (PeriodicJob job : jobs) {
            Duration firstDelay = job instanceof RegradeRunner ? Duration.ZERO : PERIOD;
            scheduler.repeat(nameOf(job), firstDelay, PERIOD, () -> run(job));
        }
    }

    void run(PeriodicJob job) {
        if (job.runsOnEveryServer()) {
            job.runPeriodically();
        } else {
            var _ = locks.runExclusively(nameOf(job), job::runPeriodically);
        }
    }

    private static String nameOf(PeriodicJob job) {
        return ClassUtils.getUserClass(job).getSimpleName();
    }
}
