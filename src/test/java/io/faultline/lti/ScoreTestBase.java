package io.faultline.lti;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.person.Person;
import io.faultline.course.CourseRoom;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.ClassId;
import io.faultline.course.marks.GradeOverride;
import io.faultline.course.marks.MarkResult;
import io.faultline.course.marks.OverrideGiven;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/// A linked class with one assignment and two learners, and the steps that send their grades.
abstract class ScoreTestBase {

    final LtiFixture lti = new LtiFixture().linked();
    final CourseRoom room = lti.room;
    final ClassId classId = lti.courseClass.id();
    final Assignment assignment = room.assign(room.plan());
    final Person ada = lti.launch("3");
    final Person bo = lti.launch("4");

    @AfterEach
    void stop() {
        lti.close();
    }

    void releaseBoth() {
        award(ada, "1");
        award(bo, "2");
        room.gradebook.release(assignment.id());
    }

    void award(Person learner, String points) {
        long version = room.awardTable
                .of(assignment.id(), learner.id())
                .map(GradeOverride::version)
                .orElse(0L);
        assertThat(room.awards.give(
                        assignment.id(),
                        learner.id(),
                        OverrideGiven.total(new BigDecimal(points), "Oral exam", version)))
                .isInstanceOf(MarkResult.Done.class);
    }

    void publishAfter(int seconds) {
        room.accounts.clock.pass(Duration.ofSeconds(seconds));
        publish();
    }

    void publish() {
        room.accounts.actAsNobody();
        room.get(ScorePublisher.class).publish();
        room.atTheDesk();
    }

    PlatformStatus status() {
        return lti.courses.status(classId).orElseThrow();
    }

    List<String> received() {
        return lti.services.scores().stream()
                .map(score -> score.userId() + ": "
                        + score.points()
                                .map(points -> points.stripTrailingZeros().toPlainString())
                                .orElse("cleared"))
                .toList();
    }
}
