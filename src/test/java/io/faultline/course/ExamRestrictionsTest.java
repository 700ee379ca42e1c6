package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.ProfileAccounts;
import io.faultline.account.person.PersonName;
import io.faultline.blueprint.edit.EnvironmentDocument;
import io.faultline.course.administration.ClassLifecycle;
import io.faultline.course.assignments.ClassCopyPlan;
import io.faultline.course.assignments.ClassState;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.classes.JoinResult;
import io.faultline.course.exams.ExamPolicy;
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.ExamTables;
import io.faultline.lab.Mode;
import io.faultline.planning.workshop.BrowserToken;
import io.faultline.planning.workshop.WorkshopServicesFixture;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.RestrictedException;
import io.faultline.workbench.model.Restrictions;
import io.faultline.workbench.model.RetryPoint;
import io.faultline.workbench.model.Task;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.security.access.AccessDeniedException;

@Tag("database")
class ExamRestrictionsTest {

    private static final Task SANDBOX = new Task.FreeBench("two-nodes-san");

    private final ExamClass school = new ExamClass();
    private final CourseRoom room = school.room;
    private final Workbench workbench = school.workbench;

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void anExamWithholdsItsLabByDefaultUntilItsGradesAreReleased() {
        var earlier = workbench.enter(workbench.open(ExamClass.LAB));
        var exam = school.assign(Mode.EXAM, new LateRule.PerDay(10));
        assertThat(workbench.enter(earlier.id()).isReadOnly()).as("staff").isTrue();
        assertThat(workbench.open(ExamClass.LAB)).as("staff").isNotNull();
        school.tick();

        room.accounts.actAs(school.zoe);
        for (Mode mode : Mode.values()) {
            assertRestricted(() -> workbench.open(ExamClass.LAB, mode), "grades of “Final”");
        }
        assertThat(workbench.mine()).hasSize(1);
        assertRestricted(() -> workbench.enter(earlier.id()), "Final");
        assertRestricted(() -> workbench.retry(earlier.id(), new RetryPoint.Start()), "Final");
        assertRestricted(() -> workbench.goOnFrom(earlier.id()), "Final");
        assertRestricted(earlier::look, "Final");
        assertThat(school.enter(earlier, "Get-VM").toString()).contains("not available for practice");
        assertThat(school.start(exam, school.zoe).access().refusal()).isEmpty();

        room.accounts.actAsNobody();
        assertThat(workbench.restrictions().ofPractice(ExamClass.LAB)).isPresent();
        room.accounts.actAs(room.accounts.guests.create());
        assertRestricted(() -> workbench.open(ExamClass.LAB), "Guests cannot open it");
        ProfileAccounts profiles = room.get(ProfileAccounts.class);
        room.accounts.actAs(profiles.create(new PersonName("Ada", "ada"), profiles.drawPhrase())
                .orElseThrow());
        assertRestricted(() -> workbench.open(ExamClass.LAB), "Guests cannot open it");

        room.assignmentTables.release(exam.id(), Optional.of(school.opens));
        assertThat(workbench.restrictions()).isEqualTo(Restrictions.NONE);
        room.accounts.actAs(school.zoe);
        assertRestricted(() -> workbench.enter(earlier.id()), "until you submit");
        room.bench.handIn(school.start(exam, school.zoe).id());
        school.tick();
        assertThat(workbench.enter(earlier.id()).look()).isCompleted();
    }

    @Test
    void otherClassesKeepTheLabAndTheSwitchWorksForAnyAssignment() {
        var homework = school.assign(Mode.GUIDED, new LateRule.PerDay(10));
        assertThat(school.exams.withholding(homework.classId())).isEmpty();
        assertThat(school.exams.configure(homework.id(), ExamClass.HOUR)).isPresent();
        school.exams.configure(homework.id(), new ExamSettings(Optional.empty(), true, false, false, false));
        room.courses.createClass(room.theClass().course(), "Other");
        var other = room.courses.classes().stream()
                .filter(one -> one.name().equals("Other"))
                .findFirst()
                .orElseThrow();

        room.accounts.actAs(
                ((JoinResult.Joined) room.joining.join(other.code().printed(), "Bo", "10.0.0.1")).admission());
        assertThat(workbench.restrictions()).isEqualTo(Restrictions.NONE);

        assertThat(school.start(homework, school.zoe).access().refusal()).isEmpty();
        assertRestricted(() -> workbench.open(ExamClass.LAB), "Homework");
    }

    @Test
    void theAdvisorTheSandboxAndHomeworkOfTheLabAreClosedOnlyWhileSitting() {
        var homework = school.assign(Mode.GUIDED, new LateRule.PerDay(10));
        var exam = school.exam(new ExamSettings(Optional.empty(), true, true, true, false));
        var work = school.start(homework, school.zoe);
        var sandbox = workbench.enter(workbench.open(SANDBOX));
        var workshops = new WorkshopServicesFixture(room.accounts, workbench);
        var workshop = workshops.facilitation.create("Plan");
        List<Restrictions> heard = new ArrayList<>();
        workbench.watchRestrictions(heard::add);

        var attempt = school.start(exam, school.zoe);
        school.tick();

        assertThat(heard.getLast().advisor()).isPresent();
        assertRestricted(() -> workbench.open(SANDBOX), "The sandbox is closed");
        assertRestricted(() -> workbench.openFile("a.yaml", ""), "The sandbox is closed");
        var environment = EnvironmentDocument.read("a.yaml", "hosts: [HV01]");
        assertRestricted(() -> room.bench.environments.start(environment), "The sandbox is closed");
        assertThat(sandbox.step()).isCompletedExceptionally();
        assertThat(work.step()).isCompletedExceptionally();
        assertThat(room.assignments.start(homework.id())).isInstanceOf(StartResult.Unavailable.class);
        assertRestricted(() -> workshops.workshops.find(workshop, BrowserToken.NONE), "advisor and workshops");
        assertRestricted(() -> workshops.facilitation.rename(workshop, "New"), "advisor and workshops");

        room.bench.handIn(attempt.id());
        school.tick();

        assertThat(heard.getLast().advisor()).isEmpty();
        assertThat(sandbox.access().refusal()).isEmpty();
        assertThat(work.access().refusal()).isEmpty();
    }

    @Test
    void aNewExamClosesOtherLabsAndExamsUnlessThatIsTurnedOff() {
        Task otherLab = new Task.OfLab("one-host-too-many");
        var practice = workbench.enter(workbench.open(otherLab));
        var exam = school.assign(Mode.EXAM, new LateRule.PerDay(10));
        var second = school.assign(Mode.EXAM, new LateRule.PerDay(10));
        var sitting = school.start(exam, school.zoe);
        school.tick();

        assertRestricted(() -> workbench.enter(practice.id()), "until you submit the exam “Final”");
        assertRestricted(() -> workbench.open(otherLab), "until you submit");
        assertThat(practice.withheldBy(workbench.restrictions())).isPresent();
        assertThat(practice.step()).isCompletedExceptionally();
        assertThat(room.assignments.start(second.id())).isInstanceOf(StartResult.Unavailable.class);
        assertThat(school.start(exam, school.zoe).id()).isEqualTo(sitting.id());
        assertThat(sitting.withheldBy(workbench.restrictions())).isEmpty();

        room.atTheDesk();
        school.exams.configure(exam.id(), new ExamSettings(Optional.empty(), false, false, false, false));
        school.exams.configure(second.id(), school.exams.settings(exam.id()));
        room.accounts.actAs(school.zoe);
        assertThat(workbench.enter(practice.id()).access().refusal()).isEmpty();
        assertRestricted(() -> workbench.open(ExamClass.LAB), "results of this lab are closed");
    }

    @Test
    void submittedPracticeOpensAfterTheExamButCannotBeRetriedAndAlwaysShowsItsReceipt() {
        var submitted = workbench.open(ExamClass.LAB);
        var receipt = room.bench.handIn(submitted);
        var unfinished = workbench.open(ExamClass.LAB);
        var exam = school.exam(ExamClass.HOUR);
        room.accounts.actAs(school.zoe);
        assertThatThrownBy(() -> workbench.enter(submitted))
                .isInstanceOfSatisfying(
                        RestrictedException.class,
                        refused -> assertThat(refused.receipt()).contains(receipt));

        room.bench.handIn(school.start(exam, school.zoe).id());
        school.tick();

        assertThat(workbench.enter(submitted).look()).isCompleted();
        assertThat(workbench.canRetry(submitted)).isFalse();
        assertRestricted(() -> workbench.retry(submitted, new RetryPoint.Start()), "grades of “Final”");
        assertRestricted(() -> workbench.enter(unfinished), "grades of “Final”");
        school.start(exam, school.zoe);
        assertRestricted(() -> workbench.enter(submitted), "until you submit");
    }

    @Test
    void aCopiedClassWithholdsNothingBeforeItsFirstAssignmentOpens() {
        var exam = school.exam(ExamClass.HOUR);
        room.gradebook.release(exam.id());
        room.get(ClassLifecycle.class).copy(exam.classId(), new ClassCopyPlan("Next", 98, ZoneOffset.UTC, false));
        room.accounts.actAsNobody();

        school.pass(98 * 24 * 60 - 1);
        assertThat(workbench.restrictions()).isEqualTo(Restrictions.NONE);
        school.pass(1);
        assertThat(workbench.restrictions().ofPractice(ExamClass.LAB)).isPresent();
    }

    @Test
    void aScenarioCannotCloseTheAdvisor() {
        assertThat(new ExamSettings(Optional.empty(), true, true, false, false).problem("decide-53dd38ba", Mode.EXAM))
                .contains("Learners need the advisor to answer a scenario, so it cannot be closed.");
    }

    @Test
    void nothingIsStartedOrContinuedInAnArchivedOrDeletedClass() {
        var exam = school.exam(ExamClass.HOUR);
        var attempt = school.start(exam, school.zoe);

        setNow("archived_at");

        assertThat(room.assignments.start(exam.id())).isEqualTo(new StartResult.Unavailable(ExamPolicy.ARCHIVED));
        assertThat(room.assignments.mine().getFirst().classState()).isEqualTo(ClassState.ARCHIVED);
        assertThat(school.enter(attempt, "Get-VM"))
                .isEqualTo(new Outcome.Told("The command was not run. " + ExamPolicy.ARCHIVED));
        assertThat(workbench.restrictions()).isEqualTo(Restrictions.NONE);

        setNow("deleted_at");

        assertThat(room.assignments.mine()).isEmpty();
        assertThatThrownBy(() -> room.assignments.start(exam.id())).isInstanceOf(AccessDeniedException.class);
        assertThat(attempt.handIn()).isCompletedExceptionally();
    }

    private void setNow(String column) {
        room.accounts
                .database
                .sql()
                .sql("update course_class set " + column + " = created_at")
                .update();
        school.tick();
    }

    @Test
    void aCopyKeepsTheSettings() {
        var settings = new ExamSettings(Optional.of(45), false, true, true, false);
        var source = school.exam(settings);
        var copy = school.assign(Mode.EXAM, new LateRule.PerDay(10));

        room.get(ExamTables.class).copyAssignments(Map.of(source.id(), copy.id()));

        assertThat(school.exams.settings(copy.id())).isEqualTo(settings);
    }

    private static void assertRestricted(ThrowingCallable call, String reason) {
        assertThatThrownBy(call).isInstanceOf(RestrictedException.class).hasMessageContaining(reason);
    }
}
