package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.Admission;
import io.faultline.course.administration.AdministrationFixture;
import io.faultline.course.administration.Undo;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.RemovalCounts;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.grades.CheckResult;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.marks.MarkGiven;
import io.faultline.grading.Verdict;
import io.faultline.lab.Mode;
import io.faultline.workbench.model.AttemptId;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.security.access.AccessDeniedException;

@Tag("database")
class AssignmentRemovalTest {

    private final CourseRoom room = new CourseRoom().started();
    private final Undo undo = room.get(Undo.class);
    private final Admission zoe = room.learner("Zoë");
    private final Assignment exam = assignExam();

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void undoRestoresGradesExceptionsAndTheRelease() {
        AttemptId graded = submit(1);
        submit(2);
        room.marking.mark(graded, new MarkGiven("explained", BigDecimal.TEN, List.of(), "Good.", 0));
        var allowance = new Allowance(zoe.person().id(), 60, Optional.empty(), "Ill.");
        room.get(Extensions.class).grant(exam.id(), List.of(allowance));
        room.gradebook.release(exam.id());
        Assignment before = room.assignments.find(exam.id());
        List<GradeRow> rows = room.gradebook.rows(exam.id());
        assertThat(room.assignments.removalCounts(exam.id())).isEqualTo(new RemovalCounts(2, 2, 1, 0, true));

        room.assignments.takeBack(exam.id(), "Wrong class.");
        assertThatThrownBy(() -> room.assignments.takeBack(exam.id(), "Again."))
                .isInstanceOf(AccessDeniedException.class);
        room.accounts.actAs(zoe);
        assertThat(room.assignments.mine()).isEmpty();
        room.atTheDesk();
        assertThat(undo.undo(undo.list().getFirst().id())).isEmpty();

        assertThat(room.assignments.of(exam.classId())).containsExactly(before);
        assertThat(room.gradebook.rows(exam.id())).isEqualTo(rows);
        assertThat(room.assignments.allowances(exam.id())).containsExactly(allowance);
        assertThat(room.audited(AuditKind.ASSIGNMENT_RESTORED)).hasSize(1);
    }

    @Test
    void aRemovedExamWithholdsItsResultsUntilTheRemovalIsFinal() {
        AttemptId attempt = submit(1);
        GivenAttempts givens = room.get(GivenAttempts.class);
        room.assignments.takeBack(exam.id(), "Wrong class.");
        passAndExpire(Duration.ofHours(23));
        assertThat(givens.of(List.of(attempt))).containsExactly(attempt);
        assertThat(givens.isWithheld(attempt)).isTrue();

        passAndExpire(Duration.ofHours(1));
        assertThat(givens.of(List.of(attempt))).isEmpty();
        assertThat(undo.list()).isEmpty();
        assertThat(room.assignments.of(exam.classId())).isEmpty();
    }

    @Test
    void anOpenAttemptIsSubmittedAtTheClosingTimeAlthoughTheAssignmentIsRemoved() {
        room.accounts.actAs(zoe);
        room.assignments.start(exam.id());
        room.atTheDesk();
        room.assignments.takeBack(exam.id(), "Wrong class.");
        room.accounts.clock.pass(Duration.ofHours(3));
        room.deadlines.runPeriodically();
        room.bench.commit();

        undo.undo(undo.list().getFirst().id());
        assertThat(room.gradebook.attempts(exam.id(), zoe.person().id()))
                .singleElement()
                .satisfies(grade -> {
                    assertThat(grade.isHandedIn()).isTrue();
                    assertThat(grade.late()).isEmpty();
                });
    }

    @Test
    void learnersDoNotSeeTheAssignmentsOfADeletedClass() {
        room.accounts
                .database
                .sql()
                .sql("update course_class set deleted_at = created_at")
                .update();
        room.accounts.actAs(zoe);
        assertThat(room.assignments.mine()).isEmpty();
    }

    private void passAndExpire(Duration time) {
        room.accounts.clock.pass(time);
        room.get(AdministrationFixture.UNDO_EXPIRY).runPeriodically();
    }

    private Assignment assignExam() {
        room.atTheDesk();
        AssignmentPlan plan = room.plan();
        Instant now = room.accounts.clock.instant();
        Instant end = now.plus(Duration.ofHours(2));
        return room.assign(new AssignmentPlan(
                "one-host-too-many",
                "",
                Mode.EXAM,
                Dates.of(now, end, end),
                plan.attempts(),
                plan.late(),
                plan.seeds(),
                plan.weight()));
    }

    private AttemptId submit(int number) {
        return room.judged(
                exam, zoe.person(), number, List.of(new CheckResult("explained", Verdict.State.WAITING, 0, 20)));
    }
}
