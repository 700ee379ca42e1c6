package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentTerms;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.ExamConditions;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.exams.ExamPolicy;
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.ExamStatus;
import io.faultline.course.exams.MakeUpExams;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.MyGrade;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.RestrictedException;
import io.faultline.workbench.model.Restrictions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
class MakeUpExamsTest {

    private static final StartResult ENDED = new StartResult.Unavailable(ExamConditions.RELEASED);

    private final ExamClass school = new ExamClass();
    private final CourseRoom room = school.room;
    private final MakeUpExams makeUps = room.get(MakeUpExams.class);
    private final List<PersonId> zoe = List.of(school.zoe.person().id());
    private final Assignment exam = school.exam(new ExamSettings(Optional.empty(), false, false, false, false));

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void releaseEndsNewAttemptsAndAnOpenOneContinuesWithoutResults() {
        AttemptId first = school.start(exam, school.zoe).id();
        room.bench.handIn(first);
        AttemptId second = school.start(exam, school.zoe).id();
        assertThat(status().canStart()).isTrue();
        room.gradebook.release(exam.id());
        assertThat(status().canStart()).isFalse();
        assertThat(makeUps.activeExams(exam.classId())).containsExactly(exam.id());
        assertThat(makeUps.grant(exam.id(), zoe, 1, "Ill").orElseThrow()).contains("still sitting");

        assertThat(start()).isEqualTo(new StartResult.At(second, 2, false));
        assertThatThrownBy(() -> school.workbench.enter(first)).isInstanceOf(RestrictedException.class);
        assertThat(room.gradebook.mine(first)).isInstanceOf(MyGrade.NotYet.class);
        assertThat(room.gradebook.mine(second)).isInstanceOf(MyGrade.NotYet.class);
        assertThat(room.gradebook.history(first)).isEmpty();

        room.bench.handIn(second);
        assertThat(room.gradebook.mine(first)).isInstanceOf(MyGrade.Seen.class);
        assertThat(start()).isEqualTo(ENDED);
        room.atTheDesk();
        assertThat(makeUps.activeExams(exam.classId())).isEmpty();
    }

    @Test
    void aMakeUpIsOneMoreAttemptWithItsOwnDates() {
        room.assignments.change(exam.id(), new AssignmentTerms("", AttemptRule.ONCE, exam.late()));
        room.bench.handIn(school.start(exam, school.zoe).id());
        school.pass(600);
        room.atTheDesk();
        room.gradebook.release(exam.id());
        assertThat(makeUps.grant(exam.id(), zoe, 2, "Power outage")).isEmpty();
        assertThat(status().makeUpCloses()).contains(school.at(720));
        assertThat(room.audited(AuditKind.MAKE_UP_GRANTED).map(AuditEntry::reason))
                .containsExactly("Power outage");

        var attempt = school.start(exam, school.zoe);
        assertThat(school.minutesLeft(attempt)).isEqualTo(120);
        room.bench.handIn(attempt.id());

        assertThat(school.grade(exam).late()).isEmpty();
        assertThat(start()).isInstanceOf(StartResult.Closed.class);
    }

    @Test
    void aMakeUpIsSubmittedWhenItCloses() {
        room.gradebook.release(exam.id());
        makeUps.grant(exam.id(), zoe, 1, "Ill");
        school.start(exam, school.zoe);

        school.pass(60);
        room.deadlines.runPeriodically();
        room.bench.commit();

        assertThat(school.grade(exam).standing().handedIn()).isPresent();
        assertThat(start()).isEqualTo(ENDED);
    }

    @Test
    void anInvalidRevokedOrExpiredMakeUpStartsNothing() {
        assertThat(makeUps.grant(exam.id(), zoe, 1, "Ill").orElseThrow()).contains("Add an exception");
        room.gradebook.release(exam.id());
        assertThat(makeUps.grant(exam.id(), zoe, 0, "Ill").orElseThrow()).contains("not 0");
        assertThat(makeUps.grant(exam.id(), zoe, 1, " ")).contains("Enter a reason.");
        assertThat(makeUps.revoke(exam.id(), zoe)).isZero();

        makeUps.grant(exam.id(), zoe, 1, "Ill");
        assertThat(makeUps.revoke(exam.id(), zoe)).isOne();
        assertThat(room.audited(AuditKind.MAKE_UP_REVOKED)).hasSize(1);
        assertThat(start()).isEqualTo(ENDED);

        room.atTheDesk();
        makeUps.grant(exam.id(), zoe, 1, "Ill");
        school.pass(60);
        assertThat(start()).isEqualTo(new StartResult.Closed(school.at(60)));
    }

    @Test
    void aReleasedExamIsMissingForAnAbsentLearnerUntilAMakeUpIsGranted() {
        assertThat(cell()).isEqualTo(GradeCell.Status.NOT_DUE);
        room.gradebook.release(exam.id());
        assertThat(cell()).isEqualTo(GradeCell.Status.MISSING);
        makeUps.grant(exam.id(), zoe, 1, "Ill");
        assertThat(cell()).isEqualTo(GradeCell.Status.NOT_DUE);
    }

    @Test
    void aWithheldLabIsClosedToGuestsOnlyWhileAMakeUpIsInProgress() {
        Assignment withheld = school.exam(new ExamSettings(Optional.empty(), true, true, true, true));
        ExamPolicy policy = room.get(ExamPolicy.class);
        room.gradebook.release(withheld.id());
        makeUps.grant(withheld.id(), zoe, 1, "Ill");
        assertThat(policy.restrictionsOfGuests()).isEqualTo(Restrictions.NONE);

        AttemptId attempt = school.start(withheld, school.zoe).id();
        assertThat(policy.restrictionsOfGuests().toString())
                .contains(withheld.lab().id(), "closed to guests");

        room.bench.handIn(attempt);
        assertThat(policy.restrictionsOfGuests()).isEqualTo(Restrictions.NONE);
    }

    private GradeCell.Status cell() {
        return room.gradebook
                .matrix(exam.classId())
                .rows()
                .getFirst()
                .cells()
                .getFirst()
                .status();
    }

    private StartResult start() {
        room.accounts.actAs(school.zoe);
        return room.assignments.start(exam.id());
    }

    private ExamStatus.Learner status() {
        room.atTheDesk();
        return school.exams.status(exam.id()).learners().getFirst();
    }
}
