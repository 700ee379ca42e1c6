package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.person.Person;
import io.faultline.course.administration.AdministrationFixture;
import io.faultline.course.administration.ClassLifecycle;
import io.faultline.course.administration.Undo;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentTerms;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.audit.AuditCheck;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermissionException;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.GuestResult;
import io.faultline.course.classes.Identity;
import io.faultline.course.classes.JoinResult;
import io.faultline.course.grades.CheckResult;
import io.faultline.course.grades.ReleaseResult;
import io.faultline.course.guests.GuestAccess;
import io.faultline.course.guests.GuestFixture;
import io.faultline.course.marks.MarkGiven;
import io.faultline.course.marks.MarkResult;
import io.faultline.course.marks.OverrideGiven;
import io.faultline.course.membership.MergeRequest;
import io.faultline.course.membership.RosterChange;
import io.faultline.course.regrades.RegradePolicy;
import io.faultline.course.regrades.RegradeResult;
import io.faultline.course.roster.RosterChoices;
import io.faultline.course.roster.RosterResult;
import io.faultline.course.store.RegradeTables;
import io.faultline.grading.Verdict;
import io.faultline.workbench.model.AttemptId;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.DefaultApplicationArguments;

/// One server is frozen between its check and its write, while another one does the same thing.
@Tag("database")
class ServerRacesTest {
    private static final String LOCK_COURSE = "from course where id = ? for update";

    @RegisterExtension
    final TwoServers servers = new TwoServers();

    private final CourseRoom first = servers.first;
    private final CourseRoom second = servers.second;

    @Test
    void serversThatStartTogetherCreateOneClass() {
        var arguments = new DefaultApplicationArguments();
        first.accounts.firstInstructor.run(arguments);
        var secondAtLock = new CompletableFuture<Boolean>();
        var secondStart = new FutureTask<>(() -> AdministrationFixture.createFirstClass(second.wiring), true);
        servers.secondConnections.before("update person", () -> secondAtLock.complete(true));
        servers.freezeFirstBefore("insert into course_class", () -> {
            Thread.startVirtualThread(secondStart);
            secondAtLock.join();
        });

        AdministrationFixture.createFirstClass(first.wiring);

        assertThat(secondStart).succeedsWithin(Duration.ofSeconds(60));
        assertThat(servers.count("course")).isOne();
        assertThat(servers.count("course_class")).isOne();
    }

    @Test
    void twoClicksOpenOneAttemptWhereverTheFirstIsInterrupted() {
        AssignmentId id = first.started().assign(first.plan()).id();
        var statements = List.of(
                "learner_id = ? order by attempt_no",
                "from attempt\n where owner_id",
                "order by assignment_id, attempt_no",
                "insert into assigned_attempt");
        for (int i = 0; i < statements.size(); i++) {
            first.atTheDesk();
            first.learner("Learner " + i);
            assertBothStartTheSameAttempt(id, statements.get(i));
            assertThat(servers.count("attempt")).isEqualTo(i + 1);
        }

        servers.sql
                .sql("update attempt set closed_at = opened_at, closed_why = 'The simulator has changed.'")
                .update();
        assertBothStartTheSameAttempt(id, "where attempt_id = ? for update");
        assertThat(servers.count("attempt where continues_id is not null")).isOne();
    }

    private void assertBothStartTheSameAttempt(AssignmentId id, String interruptedBefore) {
        var other = new AtomicReference<StartResult.At>();
        servers.freezeFirstBefore(interruptedBefore, () -> other.set((StartResult.At) second.assignments.start(id)));
        StartResult result = first.assignments.start(id);
        assertThat(other.get()).as(interruptedBefore).isNotNull();
        assertThat(result)
                .isEqualTo(
                        new StartResult.At(Objects.requireNonNull(other.get()).attempt(), 1, false));
    }

    @Test
    void aNameAndTheLastPlaceInAClassAreGivenOnce() {
        CourseClass into = first.started().theClass();
        String code = into.code().printed();
        servers.freezeFirstBefore("insert into person", () -> second.joining.join(code, "Zoë", "10.0.0.2"));
        assertThat(first.joining.join(code, "Zoë", "10.0.0.1")).isInstanceOf(JoinResult.NameTaken.class);

        addPeople("LEARNER", CourseClass.MOST_MEMBERS - 2);
        servers.sql
                .sql("insert into enrolment (class_id, person_id, joined_at)"
                        + " select ?, id, created_at from person where scope = 'filler'")
                .param(into.id().value())
                .update();
        servers.freezeFirstBefore(LOCK_COURSE, () -> second.joining.join(code, "Bo", "10.0.0.2"));

        assertThat(first.joining.join(code, "Adam", "10.0.0.1")).isInstanceOf(JoinResult.ClassFull.class);
        assertThat(first.tables.memberCount(into.id())).isEqualTo(CourseClass.MOST_MEMBERS);
        assertThat(servers.count("person where name = 'Adam'")).isZero();
    }

    @Test
    void theLastGuestPlaceIsGivenOnceAndChangesOfTheSettingAreInOrder() {
        GuestAccess here = first.started()
                .wiring
                .with(GuestFixture.enabledByDefault(false))
                .get(GuestAccess.class);
        GuestAccess there =
                second.wiring.with(GuestFixture.enabledByDefault(false)).get(GuestAccess.class);
        servers.freezeFirstBefore(LOCK_COURSE, () -> there.setEnabled(true));
        here.setEnabled(true);
        assertThat(first.audited(AuditKind.GUEST_ACCESS_CHANGED).map(AuditEntry::was))
                .containsExactly("off", "on");

        addPeople("GUEST", GuestAccess.MAX_GUESTS - 1);
        servers.freezeFirstBefore("insert into person", () -> there.start("10.0.0.2"));

        assertThat(here.start("10.0.0.1")).isInstanceOf(GuestResult.Full.class);
        assertThat(here.count()).isEqualTo(GuestAccess.MAX_GUESTS);
    }

    private void addPeople(String role, int count) {
        first.accounts
                .database
                .batches()
                .batchUpdate(
                        "insert into person (scope, name, name_key, role, secret_hash, must_change_password,"
                                + " created_at) values ('filler', 'Filler', ?, ?, '', false, current_timestamp)",
                        IntStream.range(0, count)
                                .mapToObj(i -> new Object[] {"filler " + i, role})
                                .toList());
    }

    @Test
    void anImportAMergeAndItsUndoAreEachAppliedOnce() {
        ClassId id = first.started().theClass().id();
        var list = first.rosters.preview(id, "Ann Lee\nBo Chen");
        servers.freezeFirstBefore(LOCK_COURSE, () -> second.rosters.apply(list, RosterChoices.NONE));
        assertThat(first.rosters.apply(list, RosterChoices.NONE)).isInstanceOf(RosterResult.Stale.class);

        var people = first.roll.of(id).stream().map(one -> one.person().id()).toList();
        var merge = first.get(RosterMerges.class)
                .preview(new MergeRequest(id, people.get(0), people.get(1), false))
                .orElseThrow();
        servers.freezeFirstBefore(
                LOCK_COURSE, () -> second.get(RosterMerges.class).merge(merge));
        assertThat(first.get(RosterMerges.class).merge(merge)).isInstanceOf(RosterChange.Refused.class);

        long action = first.get(Undo.class).list().getFirst().id();
        servers.freezeFirstBefore(LOCK_COURSE, () -> second.get(Undo.class).undo(action));
        assertThat(first.get(Undo.class).undo(action)).isPresent();

        assertThat(first.tables.memberCount(id)).isEqualTo(2);
        assertThat(first.audited(AuditKind.LEARNERS_MERGED)).hasSize(1);
        assertThat(first.audit.verify(first.theClass().course())).isInstanceOf(AuditCheck.Whole.class);
    }

    @Test
    void aSlowerGradeReleaseOrReopeningSeesTheFasterChange() {
        Assignment assignment = first.started().assign(first.plan());
        AttemptId attempt = first.judged(assignment, first.learners("Zoë").getFirst(), 1, List.of());
        var override = OverrideGiven.total(BigDecimal.ONE, "Oral exam", 0);
        servers.freezeFirstBefore(LOCK_COURSE, () -> second.marking.override(attempt, override));
        assertThat(first.marking.override(attempt, override)).isInstanceOf(MarkResult.Conflict.class);

        servers.freezeFirstBefore(LOCK_COURSE, () -> second.gradebook.release(assignment.id()));
        assertThat(first.gradebook.release(assignment.id())).isInstanceOf(ReleaseResult.Refused.class);

        ClassId id = assignment.classId();
        first.courses.close(id);
        servers.freezeFirstBefore(
                LOCK_COURSE, () -> second.get(ClassLifecycle.class).archive(id));
        assertThatThrownBy(() -> first.get(ClassLifecycle.class).reopen(id))
                .isInstanceOf(ClassPermissionException.class);
        assertThat(first.theClass().isOpen()).isFalse();
    }

    @Test
    void attemptsThatAnotherServerHoldsAreRetriedAndDoNotStarveTheOthers() {
        Assignment assignment = first.started().assign(first.plan());
        Person zoe = first.learners("Zoë").getFirst();
        List<AttemptId> held = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> first.judged(assignment, zoe, number, List.of()))
                .toList();
        servers.sql.sql("update attempt set handed_in_at = null").update();
        first.accounts.clock.pass(Duration.ofDays(8));

        var tried = new ArrayList<AttemptId>();
        first.deadlines.submitDue(2, tried::add);
        first.deadlines.submitDue(2, tried::add);

        assertThat(tried).containsExactly(held.get(0), held.get(1), held.get(2), held.get(0));
    }

    @Test
    void nulCharactersAreReplacedInEveryStoredText() {
        String typed = "a\0b";
        String stored = "a\uFFFDb";
        Assignment source = first.started().assign(first.plan());
        AssignmentId id = source.id();
        Person zoe = first.learners("Zoë").getFirst();
        AttemptId attempt = first.judged(
                source, zoe, 1, List.of(new CheckResult("why", Verdict.State.WAITING, 0, 5, Optional.empty(), "", "")));

        first.assignments.duplicate(id, typed, source.dates());
        first.assignments.change(id, new AssignmentTerms(typed, source.attempts(), source.late()));
        first.marking.mark(attempt, new MarkGiven("why", BigDecimal.ONE, List.of(), typed, 0));
        first.marking.override(attempt, OverrideGiven.total(BigDecimal.ONE, typed, 0));
        first.awards.give(id, zoe.id(), OverrideGiven.total(BigDecimal.ONE, typed, 0));
        first.get(Extensions.class).grant(id, List.of(new Allowance(zoe.id(), 5, Optional.empty(), typed)));
        first.enrolments.updateIdentity(source.classId(), zoe.id(), new Identity(typed, typed, typed, typed, typed));
        var job = ((RegradeResult.Begun) first.regrades.dryRun(id, source.lab().hash())).job();
        first.regradeTables.save(job.id(), Map.of(attempt, new RegradeTables.Replayed.Diverged(typed)));
        first.work();
        first.regrades.publish(job.id(), RegradePolicy.EXACT, typed);

        for (String column : List.of(
                "title from assignment",
                "mark_comment from manual_mark",
                "reason from grade_override",
                "reason from grade_award",
                "reason from assignment_allowance",
                "email from enrolment",
                "why from regrade_row",
                "reason from regrade_job")) {
            assertThat(servers.sql.sql("select " + column).query(String.class).list())
                    .as(column)
                    .containsOnly(stored);
        }
        assertThat(first.marking.comments(id, typed)).isEmpty();
        assertThat(first.joining.join(typed, typed, "10.0.0.1")).isInstanceOf(JoinResult.UnknownCode.class);
        assertThat(first.audit.verify(first.theClass().course())).isInstanceOf(AuditCheck.Whole.class);
    }
}
