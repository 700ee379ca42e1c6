package io.faultline.course;

import io.faultline.account.AccountRoom;
import io.faultline.account.Admission;
import io.faultline.account.person.Person;
import io.faultline.coordination.JobLocks;
import io.faultline.course.access.Audit;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Teaching;
import io.faultline.course.administration.AdministrationFixture;
import io.faultline.course.administration.Courses;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.JoinResult;
import io.faultline.course.enrollment.Joining;
import io.faultline.course.enrollment.Rosters;
import io.faultline.course.grades.CheckResult;
import io.faultline.course.roster.RosterChoices;
import io.faultline.course.roster.RosterResult;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.AuditTables;
import io.faultline.course.store.AwardTable;
import io.faultline.course.store.CourseTables;
import io.faultline.course.store.EnrolmentTable;
import io.faultline.course.store.MarkTables;
import io.faultline.course.store.RegradeTables;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.Wiring;
import io.faultline.workbench.BenchRoom;
import io.faultline.workbench.Givens;
import io.faultline.workbench.model.AttemptId;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.jdbc.support.GeneratedKeyHolder;

/// This module wired by [Wiring] on an empty database, with a clock that stands still, the first class, and its
/// instructor signed in. Method rules are not in force here: [MethodRulesTest] proves that they are on the beans.
public final class CourseRoom {

    public static final String LAB = "patch-a-host-without-downtime";

    public final Wiring wiring;
    public final AccountRoom accounts;
    public final CourseTables tables;
    public final EnrolmentTable enrolments;
    public final AuditTables auditTables;
    public final Audit audit;
    public final AssignmentTables assignmentTables;
    public final AssignedAttempts attempts;
    public final MarkTables marks;
    public final AwardTable awardTable;
    public final ClassRoll roll;
    public final Teaching teaching;
    public final Courses courses;
    public final Joining joining;
    public final Rosters rosters;

    public final BenchRoom bench;
    final Starting starting;
    public final Assignments assignments;
    final Grades grades;
    public final Marking marking;
    public final Gradebook gradebook;
    public final Exports exports;
    final Deadlines deadlines;
    public final RegradeTables regradeTables;
    public final List<Runnable> background;
    final RegradePublishing publishing;
    public final Regrades regrades;
    public final Awards awards;

    public CourseRoom() {
        this(LabLibrary.shipped());
    }

    public CourseRoom(LabLibrary library) {
        this(library, new AccountRoom());
    }

    public CourseRoom(LabLibrary library, AccountRoom accounts) {
        this(library, accounts, Givens.NONE);
    }

    CourseRoom(LabLibrary library, AccountRoom accounts, Givens givens) {
        this.accounts = accounts;
        wiring = accounts.wiring();
        tables = wiring.get(CourseTables.class);
        bench = new BenchRoom(accounts, AdministrationFixture.oversight(tables), library, givens);
        wiring.with(bench.labs, bench.standings, bench.regrader, bench.collector, bench.workbench, bench.drafts);
        wiring.with(bench.eviction);
        background = new ArrayList<>();
        wiring.with(new RegradeRunner(
                wiring.get(RegradeTables.class), bench.regrader, bench.labs, JobLocks.NONE, background::add));
        enrolments = wiring.get(EnrolmentTable.class);
        auditTables = wiring.get(AuditTables.class);
        audit = wiring.get(Audit.class);
        assignmentTables = wiring.get(AssignmentTables.class);
        attempts = wiring.get(AssignedAttempts.class);
        marks = wiring.get(MarkTables.class);
        awardTable = wiring.get(AwardTable.class);
        roll = wiring.get(ClassRoll.class);
        teaching = wiring.get(Teaching.class);
        courses = wiring.get(Courses.class);
        joining = wiring.get(Joining.class);
        rosters = wiring.get(Rosters.class);
        starting = wiring.get(Starting.class);
        assignments = wiring.get(Assignments.class);
        grades = wiring.get(Grades.class);
        marking = wiring.get(Marking.class);
        gradebook = wiring.get(Gradebook.class);
        exports = wiring.get(Exports.class);
        deadlines = wiring.get(Deadlines.class);
        regradeTables = wiring.get(RegradeTables.class);
        publishing = wiring.get(RegradePublishing.class);
        regrades = wiring.get(Regrades.class);
        awards = wiring.get(Awards.class);
    }

    /// Returns the one instance of a class, which is created with its dependencies if necessary.
    public <T> T get(Class<T> type) {
        return wiring.get(type);
    }

    /// As the first start leaves it, with the instructor at the desk.
    public CourseRoom started() {
        accounts.firstInstructor.run(new DefaultApplicationArguments());
        AdministrationFixture.createFirstClass(wiring);
        atTheDesk();
        return this;
    }

    /// From here on, this thread acts as the instructor of the first class.
    public void atTheDesk() {
        accounts.firstInstructor();
    }

    public CourseClass theClass() {
        return tables.classesTaughtBy(accounts.firstInstructor.id()).getFirst();
    }

    /// New learners of the first class, by a list of their names.
    public List<Person> learners(String... names) {
        var list = String.join("\n", names);
        var result = rosters.apply(rosters.preview(theClass().id(), list), RosterChoices.NONE);
        return ((RosterResult.Applied) result)
                .enrolled().stream().map(RosterResult.NewLearner::person).toList();
    }

    /// A learner who joined the first class, and acts on this thread from here on.
    public Admission learner(String name) {
        var code = theClass().code().printed();
        var admission = ((JoinResult.Joined) joining.join(code, name, "10.0.0.1")).admission();
        accounts.actAs(admission);
        return admission;
    }

    /// What waits in the background is done now.
    public void work() {
        List.copyOf(background).forEach(Runnable::run);
        background.clear();
    }

    /// The shipped lab, open from now on, due in a day and closed in a week, with three attempts.
    public AssignmentPlan plan() {
        var now = accounts.clock.instant();
        return new AssignmentPlan(
                LAB,
                "",
                Mode.ASSISTED,
                Dates.of(now, now.plus(Duration.ofDays(1)), now.plus(Duration.ofDays(7))),
                new AttemptRule(3, List.of(1.0, 0.8)),
                new LateRule.PerDay(10),
                SeedKind.PER_LEARNER,
                BigDecimal.ONE);
    }

    public Assignment assign(AssignmentPlan plan) {
        return switch (assignments.create(theClass().id(), plan)) {
            case AssignmentResult.Done(var assignment) -> assignment;
            case AssignmentResult.Refused(var why) -> throw new AssertionError(why);
        };
    }

    /// An attempt at an assignment, handed in, as the workbench would leave it, written by hand.
    public AttemptId judged(Assignment assignment, Person learner, int number, List<CheckResult> results) {
        var sql = accounts.database.sql();
        var keys = new GeneratedKeyHolder();
        sql.sql("""
                        insert into attempt (owner_id, lab_id, content_hash, title, blueprint, seed, model_version,
                        opened_at, last_seen_at, mode, handed_in_at, handed_in_micros, receipt)
                        values (:owner, :lab, '', '', '', 1, 1, :now, :now, 'ASSISTED', :now, 0, 'ABCD-EFGH')""")
                .param("owner", learner.id().value())
                .param("lab", assignment.lab().id())
                .param("now", accounts.clock.instant().atOffset(ZoneOffset.UTC))
                .update(keys, "id");
        var id = new AttemptId(Objects.requireNonNull(keys.getKey()).longValue());
        attempts.add(new AssignedAttempt(id, assignment.id(), learner.id(), number, accounts.clock.instant()));
        sql.sql("""
                        insert into attempt_sheet (attempt_id, lab_hash, at_micros, earned, possible, waiting, penalty,
                        voided, steps_done, steps, step_title, moved_at)
                        values (:id, :hash, 0, 0, 0, 0, 0, false, 1, 4, 'Move', :now)""")
                .param("id", id.value())
                .param("hash", assignment.lab().hash())
                .param("now", accounts.clock.instant().atOffset(ZoneOffset.UTC))
                .update();
        for (int i = 0; i < results.size(); i++) {
            var result = results.get(i);
            sql.sql("insert into attempt_check (attempt_id, check_no, check_id, state, points, possible, seen, answer)"
                            + " values (?, ?, ?, ?, ?, ?, '', ?)")
                    .params(
                            id.value(),
                            i + 1,
                            result.check(),
                            result.state().name(),
                            result.points(),
                            result.possible(),
                            result.answer())
                    .update();
        }
        return id;
    }

    public List<AuditKind> audited() {
        return auditTables.entries(theClass().course()).stream()
                .map(AuditEntry::what)
                .toList();
    }

    public Stream<AuditEntry> audited(AuditKind kind) {
        return auditTables.entries(theClass().course()).stream().filter(entry -> entry.what() == kind);
    }
}
