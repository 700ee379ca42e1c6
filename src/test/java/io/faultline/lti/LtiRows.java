package io.faultline.lti;

import io.faultline.account.person.PersonId;
import io.faultline.course.CourseRoom;
import io.faultline.course.ReleasedGrades;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.grades.GradeCell;
import io.faultline.lti.grades.ScoreValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/// Fills every table of this module without a platform, for the tests of the database.
public final class LtiRows {

    private LtiRows() {}

    /// Links the class of an assignment, which must have a learner. Does nothing if a platform is registered.
    public static void fill(CourseRoom room, Assignment assignment) {
        PlatformRepository platforms = room.get(PlatformRepository.class);
        if (!platforms.findAll().isEmpty()) {
            return;
        }
        String url = "https://moodle.example";
        platforms.insert(new PlatformSettings("Moodle", url, "client", List.of("1"), url, url, url, List.of(), ""));
        long platformId = platforms.findAll().getFirst().id();
        platforms.setEnabled(platformId, false);
        room.get(ToolKeys.class).signingKey();
        var course = new PlatformCourse(platformId, "1", "7", "Course", url, url, List.of(LtiNames.SCORE_SCOPE));
        var user = new PlatformUser("3", PlatformRole.LEARNER, "Ada", "", "");
        room.get(LaunchRepository.class)
                .insert("nonce", "ticket", new LaunchMessage(course, user, Optional.empty(), "", Optional.empty()));
        CourseLinkRepository links = room.get(CourseLinkRepository.class);
        CourseLink link = links.insert(assignment.classId(), course);
        links.setStaffRole(assignment.classId(), room.accounts.firstInstructor.id(), PlatformRole.INSTRUCTOR);
        room.get(LineItems.class).remember(link, assignment.id(), url + "/lineitem");
        PersonId learner =
                room.roll.of(assignment.classId()).getFirst().person().id();
        room.get(ScoreQueue.class)
                .insert(
                        link,
                        "3",
                        new ReleasedGrades.Grade(
                                assignment, learner, GradeCell.graded(BigDecimal.ONE), Optional.empty(), List.of()),
                        new ScoreValue(ScoreValue.Kind.GRADE, Optional.of(BigDecimal.ONE), 10, ""));
        room.accounts
                .database
                .sql()
                .sql("insert into lti_assignment_copy (copy_id, source_id) values (?, 1000000)")
                .param(assignment.id().value())
                .update();
    }
}
