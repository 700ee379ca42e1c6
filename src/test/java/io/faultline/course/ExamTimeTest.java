package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.exams.Exams;
import io.faultline.lab.Mode;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.Speed;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@Tag("long")
class ExamTimeTest {

    private static final String COMMAND = "Set-VMHost -ComputerName HV01 -MaximumVirtualMachineMigrations 3";

    private final ExamClass school = new ExamClass();
    private final CourseRoom room = school.room;
    private final Exams exams = school.exams;
    private final Assignment exam = school.exam(ExamClass.HOUR);
    private final PersonId zoe = school.zoe.person().id();

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void theFirstSettingsOfAnExamAreNotLoggedAsAChange() {
        var created = school.assign(Mode.EXAM, new LateRule.PerDay(10));
        assertThat(exams.setUp(created.id(), ExamClass.HOUR)).isEmpty();
        assertThat(exams.settings(created.id())).isEqualTo(ExamClass.HOUR);
        assertThat(room.audited()).containsOnlyOnce(AuditKind.EXAM_SET_UP, AuditKind.EXAM_SETTINGS_CHANGED);
    }

    @Test
    void nothingIsAcceptedOnceTheLimitIsUpAndTheAttemptIsThenSubmitted() {
        school.pass(10);
        var attempt = school.start(exam, school.zoe);
        school.pass(59);
        assertThat(school.enter(attempt, COMMAND)).isInstanceOf(Outcome.Accepted.class);
        room.deadlines.runPeriodically();
        room.bench.commit();
        assertThat(school.grade(exam).standing().handedIn()).isEmpty();

        school.pass(1);

        assertThat(school.enter(attempt, COMMAND))
                .isEqualTo(new Outcome.Told("The command was not run. " + AttemptAccess.TIME_UP.reason()));
        assertThat(attempt.answer("any", "1")).isCompletedExceptionally();
        assertThat(attempt.step()).isCompletedExceptionally();
        school.pass(600);
        room.deadlines.runPeriodically();
        room.bench.commit();
        assertThat(school.grade(exam).standing().handedIn()).isPresent();
        assertThat(school.grade(exam).late()).isEmpty();
    }

    @Test
    void aPauseStopsTheSimulationScriptsAndQueuedLinesUntilItEnds() {
        var attempt = sleepingScriptWithAQueuedLine();
        room.atTheDesk();
        exams.setPaused(exam.id(), Optional.empty(), true);
        var before = school.look(attempt);
        assertThat(attempt.speed(Speed.X60)).isCompletedExceptionally();

        school.pass(30);
        runSeconds(10);

        assertThat(school.look(attempt).now()).isEqualTo(before.now());
        assertThat(school.look(attempt).newCommands()).isEmpty();
        assertThat(school.enter(attempt, COMMAND).toString()).contains("The command was not run.", "paused the exam");
        assertThat(attempt.handIn()).isCompletedExceptionally();

        exams.setPaused(exam.id(), Optional.empty(), false);
        runSeconds(10);

        assertThat(school.minutesLeft(attempt)).isEqualTo(60);
        assertThat(school.look(attempt).newCommands()).hasSize(2);
        assertThat(room.audited()).contains(AuditKind.EXAM_PAUSED, AuditKind.EXAM_RESUMED);
    }

    @Test
    void scriptsAndQueuedLinesDoNotRunAfterTheLimit() {
        var attempt = sleepingScriptWithAQueuedLine();

        school.pass(60);
        runSeconds(10);
        school.tick();

        assertThat(school.look(attempt).newCommands()).isEmpty();
        assertThat(school.grade(exam).standing().handedIn()).isPresent();
    }

    private Attempt sleepingScriptWithAQueuedLine() {
        var attempt = school.start(exam, school.zoe);
        attempt.subscribe(_ -> {});
        var _ = attempt.start();
        school.enter(attempt, "Start-Sleep -Seconds 3; " + COMMAND);
        school.enter(attempt, COMMAND.replace('3', '4'));
        return attempt;
    }

    private void runSeconds(int seconds) {
        for (int i = 0; i < seconds; i++) {
            room.bench.tick();
        }
    }

    @Test
    void overlappingPausesCountOnceAndALearnersPauseConcernsNobodyElse() {
        var adam = room.learner("Adam");
        var his = school.start(exam, adam);
        var hers = school.start(exam, school.zoe);
        room.atTheDesk();
        exams.setPaused(exam.id(), Optional.of(zoe), true);
        school.pass(10);
        exams.setPaused(exam.id(), Optional.empty(), true);
        exams.setPaused(exam.id(), Optional.empty(), true);
        school.pass(5);
        exams.setPaused(exam.id(), Optional.empty(), false);

        assertThat(hers.access().state()).isEqualTo(AttemptAccess.State.PAUSED);
        assertThat(exams.status(exam.id()).learners())
                .extracting(one -> one.person().name() + " " + one.paused() + " "
                        + one.remaining().orElseThrow())
                .containsExactly("Adam false PT50M", "Zoë true PT1H");
        assertThat(his.access().refusal()).isEmpty();
    }

    @Test
    void aPausedExamCannotBeStartedAndItsDatesMove() {
        exams.setPaused(exam.id(), Optional.empty(), true);
        school.pass(200);
        room.accounts.actAs(school.zoe);
        assertThat(room.assignments.start(exam.id())).isInstanceOf(StartResult.Unavailable.class);

        room.atTheDesk();
        exams.setPaused(exam.id(), Optional.empty(), false);

        assertThat(school.minutesLeft(school.start(exam, school.zoe))).isEqualTo(60);
        assertThat(room.assignments.mine().getFirst().dates().dueAt()).contains(school.at(320));
    }

    @Test
    void extraTimeExtendsARunningAttemptAndItsDatesButLaterChangesMakeNothingLate() {
        school.pass(70);
        var attempt = school.start(exam, school.zoe);
        room.atTheDesk();
        assertThat(exams.setExtraTime(exam.classId(), List.of(zoe), 301)).isPresent();
        assertThat(exams.setExtraTime(exam.classId(), List.of(zoe), 50)).isEmpty();
        assertThat(school.minutesLeft(attempt)).isEqualTo(90);

        school.pass(75);
        room.accounts.actAs(school.zoe);
        room.bench.handIn(attempt.id());
        room.atTheDesk();
        exams.setExtraTime(exam.classId(), List.of(zoe), 0);

        assertThat(school.grade(exam).late()).isEmpty();
    }

    @Test
    void downtimeIsNotChargedEvenBeforeTheFirstHeartbeatAfterIt() {
        school.tick();
        school.passWhileUp(60);
        var attempt = school.start(exam, school.zoe);
        school.passWhileUp(20);

        school.pass(300);
        room.deadlines.runPeriodically();
        school.tick();

        assertThat(school.minutesLeft(attempt)).isEqualTo(40);
        school.passWhileUp(39);
        room.bench.handIn(attempt.id());
        assertThat(school.grade(exam).late()).isEmpty();
    }

    @Test
    void downtimeBeforeTheStartCountsOnlyOnceTheLimitNoLongerFits() {
        school.tick();
        school.pass(100);
        school.tick();
        room.accounts.actAs(school.zoe);

        assertThat(room.assignments.mine().getFirst().dates().dueAt()).contains(school.at(160));
    }

    @Test
    void downtimeAfterTheLimitGivesNoTimeBack() {
        var attempt = school.start(exam, school.zoe);
        school.passWhileUp(60);
        school.pass(30);
        school.tick();

        assertThat(school.workbench.enter(attempt.id()).handedIn()).isPresent();
    }

    @Test
    void aDatabaseOutagePausesTheExam() {
        var attempt = school.start(exam, school.zoe);
        school.passWhileUp(10);
        var sql = room.accounts.database.sql();
        sql.sql("alter table server_heartbeat rename to unavailable").update();
        school.tick();
        school.pass(90);
        school.tick();
        assertThat(attempt.access().state()).isEqualTo(AttemptAccess.State.PAUSED);

        sql.sql("alter table unavailable rename to server_heartbeat").update();
        school.tick();

        assertThat(attempt.access().refusal()).isEmpty();
        assertThat(school.minutesLeft(attempt)).isEqualTo(50);
    }

    @Test
    void theLimitEndsAtTheDueDateIfLateWorkEarnsNothing() {
        var strict = school.assign(Mode.EXAM, new LateRule.NotAccepted());
        exams.configure(strict.id(), ExamClass.HOUR);
        school.pass(100);

        assertThat(school.minutesLeft(school.start(strict, school.zoe))).isEqualTo(20);
    }

    @Test
    void supervisionListsLearnersBySurname() {
        var homework = school.assign(Mode.ASSISTED, new LateRule.PerDay(10));
        room.learners("Ann Zed", "Yan Adler");

        assertThat(exams.status(homework.id()).learners())
                .extracting(learner -> learner.person().name())
                .containsSubsequence("Yan Adler", "Ann Zed");
    }

    @Test
    void extensionsDoNotKeepAClosedAttemptFromBeingSubmitted() {
        var homework = school.assign(Mode.ASSISTED, new LateRule.PerDay(10));
        var ill = room.learners("Ill").getFirst();
        room.get(Extensions.class)
                .grant(homework.id(), List.of(new Allowance(ill.id(), 600, Optional.empty(), "Was ill")));
        for (int number = 1; number <= 501; number++) {
            room.judged(homework, ill, number, List.of());
        }
        room.accounts
                .database
                .sql()
                .sql("update attempt set handed_in_at = null")
                .update();
        var attempt = school.start(homework, school.zoe);

        school.pass(180);

        assertThat(attempt.step()).isCompletedExceptionally();
        room.deadlines.runPeriodically();
        room.bench.commit();
        assertThat(school.grade(homework).standing().handedIn()).isPresent();
        assertThat(room.attempts.unsubmitted(homework.id())).hasSize(501);
    }
}
