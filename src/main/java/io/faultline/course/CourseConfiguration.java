package io.faultline.course;

import io.faultline.coordination.JobLocks;
import io.faultline.coordination.JobScheduler;
import io.faultline.course.access.Audit;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Teaching;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.AuditTables;
import io.faultline.course.store.AwardTable;
import io.faultline.course.store.CourseTables;
import io.faultline.course.store.EnrolmentTable;
import io.faultline.course.store.GuestTables;
import io.faultline.course.store.MarkTables;
import io.faultline.course.store.RegradeTables;
import io.faultline.course.store.RegradedResults;
import io.faultline.workbench.Regrader;
import io.faultline.workbench.library.Labs;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/// Wires this room.
@Configuration(proxyBeanMethods = false)
@Import({
    AssignedAttempts.class,
    AssignmentTables.class,
    Audit.class,
    AuditTables.class,
    AutomaticResults.class,
    AwardTable.class,
    ClassRoll.class,
    CourseClock.class,
    CourseTables.class,
    Deadlines.class,
    Details.class,
    EnrolmentTable.class,
    Grades.class,
    GuestTables.class,
    MarkTables.class,
    RegradePublishing.class,
    RegradeTables.class,
    RegradedResults.class,
    Starting.class,
    Teaching.class
})
class CourseConfiguration {

    @Bean
    RegradeRunner regradeRunner(
            RegradeTables tables, Regrader regrader, Labs labs, JobLocks locks, JobScheduler scheduler) {
        return new RegradeRunner(tables, regrader, labs, locks, work -> scheduler.runOnce("Regrade", work));
    }
}
