package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.account.Admission;
import io.faultline.account.ExternalAccounts;
import io.faultline.account.SignInResult;
import io.faultline.account.person.ExternalIdentity;
import io.faultline.account.person.Person;
import io.faultline.course.access.ExternalEnrollment;
import io.faultline.course.administration.Undo;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.audit.AuditCheck;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.Identity;
import io.faultline.course.classes.JoinResult;
import io.faultline.course.classes.Member;
import io.faultline.course.grades.CheckResult;
import io.faultline.course.marks.GradeOverride;
import io.faultline.course.membership.MergePreview;
import io.faultline.course.membership.MergeRequest;
import io.faultline.course.membership.RosterChange;
import io.faultline.grading.Verdict;
import io.faultline.workbench.model.AttemptId;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.access.AccessDeniedException;

@Tag("database")
class RosterMergesTest {

    private static final String HERE = "10.0.0.1";

    private final CourseRoom room = new CourseRoom().started();
    private final RosterMerges merges = room.get(RosterMerges.class);
    private final Undo undo = room.get(Undo.class);
    private final ClassId id = room.theClass().id();
    private final String classCode = room.theClass().code().printed();
    private final Person zoe = room.learners("Zoë Łukasz").getFirst();
    private final JoinResult.Joined joined = (JoinResult.Joined) room.joining.join(classCode, "Lukasz, Zoe", HERE);
    private final Person twin = joined.admission().person();

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void allWorkMovesAndAnUndoRestoresEveryRow() {
        Assignment both = room.assign(room.plan());
        Assignment twinOnly = room.assign(room.plan());
        attempt(both, twin, 1, 0);
        attempt(both, zoe, 1, 10);
        room.assignmentTables.allow(both.id(), new Allowance(zoe.id(), 10, Optional.empty(), "kept"));
        room.assignmentTables.allow(both.id(), new Allowance(twin.id(), 20, Optional.empty(), "dropped"));
        room.assignmentTables.allow(twinOnly.id(), new Allowance(twin.id(), 30, Optional.of(2), "moved"));
        award(twinOnly, twin, "4.5");
        award(twinOnly, zoe, "3");
        room.enrolments.updateIdentity(id, zoe.id(), new Identity("007", "", "", "", ""));
        room.enrolments.updateIdentity(id, twin.id(), new Identity("8", "", "zoe@example.org", "", ""));
        var platform = new ExternalIdentity("https://moodle.example.org", "17");
        room.get(ExternalAccounts.class).link(platform, twin.id());
        var before = snapshot();

        MergePreview preview = preview(false);

        assertThat(snapshot()).isEqualTo(before);
        assertThat(preview.identity()).isEqualTo(new Identity("007", "", "zoe@example.org", "", ""));
        assertThat(preview.records())
                .extracting(MergePreview.Records::label, MergePreview.Records::moved, MergePreview.Records::dropped)
                .containsExactly(
                        tuple("Exceptions", 1, 1),
                        tuple("Final grade overrides", 0, 1),
                        tuple("Single sign-on accounts", 1, 0));
        // Zoë's attempt becomes the second, which is worth 80%.
        var effect = preview.assignments().getFirst();
        assertThat(effect.after().points().orElseThrow())
                .isEqualByComparingTo(effect.kept().points().orElseThrow().multiply(new BigDecimal("0.8")));

        long undoId = merge(preview);

        assertThat(room.gradebook.rows(both.id())).singleElement().satisfies(row -> {
            assertThat(row.attempts()).isEqualTo(2);
            assertThat(row.points()).isEqualTo(effect.after().points());
        });
        assertThat(room.assignmentTables.allowances(zoe.id()).values())
                .extracting(Allowance::reason)
                .containsExactlyInAnyOrder("kept", "moved");
        assertThat(room.get(ExternalEnrollment.class).admitLearner(room.theClass(), platform, "Z", Identity.NONE))
                .isInstanceOfSatisfying(
                        ExternalEnrollment.Result.Admitted.class,
                        admitted -> assertThat(admitted.admission().person()).isEqualTo(zoe));
        assertThat(twinSignsIn()).isFalse();

        assertThat(undo.undo(undoId)).isEmpty();

        assertThat(snapshot()).isEqualTo(before);
        assertThat(twinSignsIn()).isTrue();
        assertThat(room.audited()).containsSubsequence(AuditKind.LEARNERS_MERGED, AuditKind.MERGE_UNDONE);
        assertThat(room.audit.verify(room.theClass().course())).isInstanceOf(AuditCheck.Whole.class);
    }

    @Test
    void anAttemptBeyondTheLimitCountsOnlyIfTheInstructorSaysSo() {
        Assignment exam = room.assign(room.plan());
        room.assignmentTables.allow(exam.id(), new Allowance(zoe.id(), 0, Optional.of(1), "one attempt"));
        attempt(exam, zoe, 1, 5);
        attempt(exam, twin, 1, 10);
        var before = snapshot();

        var counted = preview(true).assignments().getFirst();
        var limited = preview(false).assignments().getFirst();

        assertThat(limited.extraAttempts()).isEqualTo(1);
        assertThat(limited.after().points()).isEqualTo(limited.kept().points());
        assertThat(counted.after().points().orElseThrow())
                .isGreaterThan(limited.after().points().orElseThrow());
        long undoId = merge(preview(false));
        assertThat(room.gradebook.rows(exam.id()).getFirst().points())
                .isEqualTo(limited.kept().points());
        assertThat(undo.undo(undoId)).isEmpty();
        assertThat(snapshot()).isEqualTo(before);
    }

    @Test
    void anOpenAttemptContinuesUnderTheKeptLearnerAndItsRetryGoesBackWithIt() {
        Admission kept = room.learner("Kept");
        room.atTheDesk();
        Assignment lab = room.assign(room.plan());
        room.accounts.actAs(joined.admission());
        AttemptId open = ((StartResult.At) room.starting.start(lab.id())).attempt();
        room.bench.workbench.enter(open);
        room.atTheDesk();

        long undoId = merge(merges.preview(new MergeRequest(id, kept.person().id(), twin.id(), false))
                .orElseThrow());

        room.accounts.actAs(joined.admission());
        assertThatThrownBy(() -> room.bench.workbench.enter(open)).isInstanceOf(AccessDeniedException.class);
        room.accounts.actAs(kept);
        assertThat(room.starting.start(lab.id())).isEqualTo(new StartResult.At(open, 1, false));
        assertThat(room.bench.workbench.enter(open).otherOwner()).isEmpty();

        room.atTheDesk();
        AttemptId retry = room.judged(room.assign(room.plan()), kept.person(), 1, List.of());
        sql().sql(
                        "insert into attempt_retry (attempt_id, first_id, source_id, try_no, branched_micros) values (?, ?, ?, 2, 0)")
                .params(retry.value(), open.value(), open.value())
                .update();
        AttemptId own = attempt(lab, kept.person(), 2, 10);
        assertThat(undo.undo(undoId)).isEmpty();

        assertThat(room.attempts.of(twin.id())).extracting(AssignedAttempt::id).containsExactly(open, retry);
        assertThat(room.attempts.of(kept.person().id()))
                .extracting(AssignedAttempt::id, AssignedAttempt::number)
                .containsExactly(tuple(own, 1));
    }

    @Test
    void aPreviewThatIsOutOfDateIsNotApplied() {
        Assignment lab = room.assign(room.plan());
        MergePreview preview = preview(false);
        attempt(lab, twin, 1, 10);

        assertThat(merges.merge(preview)).isInstanceOf(RosterChange.Refused.class);
        assertThat(room.courses.roster(id)).hasSize(2);
        assertThat(merges.preview(new MergeRequest(id, zoe.id(), zoe.id(), false)))
                .isEmpty();
        assertThat(merges.preview(new MergeRequest(id, zoe.id(), room.accounts.firstInstructor.id(), false)))
                .isEmpty();
    }

    @Test
    void mergesAreUndoneInReverseOrderAndNeedTheOldName() {
        Person third = room.learners("Z. L.").getFirst();
        long first = merge(preview(false));
        long second = merge(merges.preview(new MergeRequest(id, third.id(), zoe.id(), false))
                .orElseThrow());
        Person newcomer = room.learner("Lukasz, Zoe").person();
        room.atTheDesk();

        assertThat(undo.undo(first)).get().asString().contains("Undo that first");
        assertThat(undo.undo(second)).isEmpty();
        assertThat(undo.undo(first)).get().asString().contains("Rename that learner");
        room.courses.rename(id, newcomer.id(), "Another Zoe");
        assertThat(undo.undo(first)).isEmpty();
        assertThat(room.courses.roster(id)).hasSize(4).allMatch(Member::isIn);
    }

    private MergePreview preview(boolean countExtraAttempts) {
        return merges.preview(new MergeRequest(id, zoe.id(), twin.id(), countExtraAttempts))
                .orElseThrow();
    }

    private long merge(MergePreview preview) {
        return ((RosterChange.Done) merges.merge(preview)).undoId();
    }

    private boolean twinSignsIn() {
        return room.joining.comeBack(classCode, twin.name(), joined.key().printed(), HERE)
                instanceof SignInResult.SignedIn;
    }

    private AttemptId attempt(Assignment assignment, Person learner, int number, int pointsOfTen) {
        room.accounts.clock.pass(Duration.ofMinutes(1));
        return room.judged(
                assignment, learner, number, List.of(new CheckResult("moved", Verdict.State.PARTLY, pointsOfTen, 10)));
    }

    private void award(Assignment assignment, Person learner, String points) {
        Person by = room.accounts.current.require();
        var award = new GradeOverride(
                "",
                new BigDecimal(points),
                "Oral",
                by.id(),
                by.name(),
                room.accounts.clock.instant(),
                Optional.empty(),
                1);
        room.awardTable.put(assignment.id(), learner.id(), award);
    }

    private Set<String> snapshot() {
        return Stream.of(
                        "person",
                        "enrolment",
                        "attempt",
                        "assigned_attempt",
                        "assignment_allowance",
                        "grade_award",
                        "grade_override",
                        "external_identity",
                        "undoable_action")
                .flatMap(table -> sql().sql("select * from " + table).query().listOfRows().stream()
                        // A merge and its undo both sign the learner out, which is counted.
                        .map(row -> (table + row).replaceFirst("(?i), revocations=\\d+", "")))
                .collect(Collectors.toSet());
    }

    private JdbcClient sql() {
        return room.accounts.database.sql();
    }
}
