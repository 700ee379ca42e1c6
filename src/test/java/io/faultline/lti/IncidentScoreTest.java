package io.faultline.lti;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.IncidentClass;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.assignments.StartResult;
import io.faultline.lab.Mode;
import io.faultline.testing.TestLtiPlatform;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An incident exam is linked and graded like any other assignment.
@NullMarked
@Tag("long")
class IncidentScoreTest extends ScoreTestBase {
    @Test
    void theScoreOfAnIncidentExamIsSentAfterRelease() {
        Assignment exam = IncidentClass.assign(room, IncidentClass.SERIES, Mode.EXAM, SeedKind.PER_LEARNER);
        assertThat(lti.addActivity(exam)).singleElement().asString().contains("Final");
        room.accounts.actAs(lti.launch("3", TestLtiPlatform.PLAIN_LAUNCH).admission());
        room.bench.handIn(((StartResult.At) room.assignments.start(exam.id())).attempt());
        publish();
        assertThat(received()).doesNotContain("3: 0");

        room.gradebook.release(exam.id());
        publishAfter(60);
        assertThat(received()).contains("3: 0");
    }
}
