package io.faultline.lti;

import io.faultline.course.Assignments;
import io.faultline.course.CourseRoom;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.classes.ClassId;
import io.faultline.lab.Mode;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import org.springframework.context.ApplicationContext;

/// Steps that the tests with an application context share.
public final class LtiTestActions {

    private LtiTestActions() {}

    /// Creates an open assignment with the title `Homework`.
    public static Assignment assignHomework(Assignments assignments, ClassId classId) {
        var plan = new AssignmentPlan(
                CourseRoom.LAB,
                "Homework",
                Mode.ASSISTED,
                Dates.from(Instant.now()),
                new AttemptRule(1, List.of(1.0)),
                new LateRule.NotAccepted(),
                SeedKind.PER_LEARNER,
                BigDecimal.ONE);
        return ((AssignmentResult.Done) assignments.create(classId, plan)).assignment();
    }

    /// Does now, on this thread, what the background job does every 15 seconds.
    public static void sendGrades(ApplicationContext beans) {
        beans.getBean(ScorePublisher.class).publish();
    }
}
