package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.course.administration.AdministrationFixture;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.StartResult;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.workbench.BenchRoom;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.AttemptTry;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.model.RetryPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.security.access.AccessDeniedException;

@Tag("database")
class AssignedRetryTest {
    @Test
    void aRetryCountsWithoutUsingUpAnAttemptAndTheInstructorSeesAllTries() {
        var room = new CourseRoom().started();
        var assignment = room.assign(room.plan());
        var bench = new BenchRoom(
                room.accounts,
                AdministrationFixture.oversight(room.tables),
                LabLibrary.shipped(),
                new GivenAttempts(room.accounts.database.sql()));
        var learner = room.learner("Ann");
        AttemptId first = ((StartResult.At) room.starting.start(assignment.id())).attempt();

        var started = bench.workbench.retry(first, new RetryPoint.Start());
        bench.commit();
        AttemptId second = started.join();

        assertThat(room.attempts.of(assignment.id()))
                .singleElement()
                .returns(second, AssignedAttempt::id)
                .returns(1, AssignedAttempt::number);
        assertThat(room.starting.start(assignment.id())).isEqualTo(new StartResult.At(second, 1, false));
        assertThat(bench.workbench.enter(first).purpose()).isEqualTo(Purpose.UNRELEASED);

        room.learner("Bo");
        assertThatThrownBy(() -> bench.workbench.tries(first)).isInstanceOf(AccessDeniedException.class);

        room.atTheDesk();
        assertThat(bench.workbench.tries(second)).extracting(AttemptTry::id).containsExactly(first, second);
        assertThat(bench.workbench.canRetry(second)).isFalse();
        assertThatThrownBy(() -> bench.workbench.retry(second, new RetryPoint.Start()))
                .isInstanceOf(AccessDeniedException.class);

        room.accounts.actAs(learner);
        bench.handIn(second);
        assertThat(bench.workbench.canRetry(first)).isFalse();
    }
}
