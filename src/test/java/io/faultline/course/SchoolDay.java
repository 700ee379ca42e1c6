package io.faultline.course;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.account.person.ExternalIdentity;
import io.faultline.account.person.Person;
import io.faultline.authoring.AuthoringRoom;
import io.faultline.authoring.SolutionRecordings;
import io.faultline.blueprint.edit.EnvironmentDocument;
import io.faultline.course.access.ExternalEnrollment;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.Exams;
import io.faultline.course.exams.MakeUpExams;
import io.faultline.course.exams.ServerHeartbeat;
import io.faultline.course.live.Announcements;
import io.faultline.course.live.HelpRequests;
import io.faultline.course.live.LearnerInboxes;
import io.faultline.course.marks.MarkGiven;
import io.faultline.course.marks.OverrideGiven;
import io.faultline.course.regrades.RegradePolicy;
import io.faultline.course.regrades.RegradeResult;
import io.faultline.course.staff.ClassStaff;
import io.faultline.course.staff.StaffInvitations;
import io.faultline.course.store.GuestTables;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Mode;
import io.faultline.lti.LtiRows;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.environment.TierMatcher;
import io.faultline.planning.workshop.TierRule;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.planning.workshop.WorkshopServicesFixture;
import io.faultline.privacy.LearnerData;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.RetryPoint;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.sandbox.Prepared;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// What people do with a class, one thing after the other, drawn by chance: each of them leaves rows of another
/// kind.
public final class SchoolDay {
    private final TaughtLab taught;
    private final Random random;
    private final List<AttemptId> handedIn = new ArrayList<>();
    private CourseRoom room;
    private Assignment assignment;
    private int names;

    /// The server starts on this database.
    public SchoolDay(Path labs, Random random, DataSource source) {
        taught = new TaughtLab(labs);
        this.random = random;
        room = room(source);
        assignment = room.assign(taught.plan(Mode.ASSISTED, room));
        room.get(Announcements.class).send(assignment.classId(), Optional.empty(), "Welcome");
        work(TaughtLab.ALL);
        LtiRows.fill(room, assignment);
        room.accounts
                .database
                .sql()
                .sql(
                        "insert into server_version select 1, 1, 'labs', 'rules' where not exists (select 1 from server_version)")
                .update();
        room.accounts.storeWrongTry();
        room.bench.offer(taught.revised());
        retry();
        workshop();
        room.atTheDesk();
        var authoring = new AuthoringRoom(room);
        authoring.publishSmallLab();
        authoring.requestPublication();
        recording();
        exam();
        staff();
        coordination();
    }

    /// And again.
    public void restart(DataSource source) {
        room = room(source);
    }

    private CourseRoom room(DataSource source) {
        var opened = new CourseRoom(taught.library(), new AccountRoom(new Database(source)));
        opened.accounts.clock.pass(Duration.ofHours(names));
        opened.accounts.random.setSeed(names);
        return opened.started();
    }

    /// Returns when it is acknowledged.
    public void next() {
        room.atTheDesk();
        room.accounts.clock.pass(Duration.ofMinutes(1));
        switch (random.nextInt(12)) {
            case 0 -> room.courses.createClass(room.theClass().course(), name("Class"));
            case 1 ->
                room.learners(IntStream.range(0, 1 + random.nextInt(40))
                        .mapToObj(i -> name("Learner"))
                        .toArray(String[]::new));
            case 2 -> room.learner(name("Guest"));
            case 3 -> assignment = room.assign(taught.plan(Mode.ASSISTED, room));
            case 4 -> work(TaughtLab.ALL);
            case 5 -> work(TaughtLab.MOVE);
            case 6 -> room.marking.mark(some(), new MarkGiven("explained", points(), List.of(), name("Good"), 0));
            case 7 -> room.marking.override(some(), new OverrideGiven("moved", points(), name("Agreed"), 0));
            case 8 ->
                room.awards.give(
                        assignment.id(), room.learners(name("Ill")).getFirst().id(), total());
            case 9 -> regrade();
            case 10 -> room.courses.renewCode(room.theClass().id());
            case 11 -> retry();
            default -> throw new AssertionError();
        }
    }

    private void recording() {
        var sandbox = room.bench.workbench.open(new Task.FreeBench("two-nodes-san"));
        var sql = room.accounts.database.sql();
        sql.sql("insert into sandbox_design values (?, 'format: faultline/scenario/1', 'advisor')")
                .param(sandbox.value())
                .update();
        sql.sql("insert into sandbox_share values (?, ?, 0, 0, current_timestamp)")
                .params("secret" + sandbox, sandbox.value())
                .update();
        var started = room.get(SolutionRecordings.class).start(sandbox);
        room.bench.commit();
        var _ = started.orTimeout(1, TimeUnit.MINUTES).join();
    }

    private void work(List<String> lines) {
        var pupil = room.learner(name("Pupil")).person();
        room.accounts.remember(pupil);
        room.bench.environments.create(EnvironmentDocument.empty());
        var attempt = ((StartResult.At) room.assignments.start(assignment.id())).attempt();
        room.bench.play(attempt, lines);
        room.bench.drafts.keep(attempt, "explained", name("Bec"));
        room.bench.answer(attempt, "explained", name("Because of the memory"));
        room.bench.handIn(attempt);
        room.bench.rest();
        handedIn.add(attempt);
        room.get(HelpRequests.class).ask(Optional.of(attempt), "Is this right?");
        var inbox = room.get(LearnerInboxes.class);
        inbox.find().unread().forEach(announcement -> inbox.markRead(announcement.id()));
        room.atTheDesk();
        room.get(Announcements.class).send(assignment.classId(), Optional.of(pupil.id()), "Yes");
        room.get(Extensions.class)
                .grant(assignment.id(), List.of(new Allowance(pupil.id(), 10, Optional.empty(), name("Was ill"))));
    }

    private void exam() {
        room.atTheDesk();
        var exam = room.assign(taught.plan(Mode.EXAM, room));
        var learner = room.learners(name("Examinee")).getFirst().id();
        var exams = room.get(Exams.class);
        exams.configure(exam.id(), new ExamSettings(Optional.of(60), false, true, true, true));
        exams.setExtraTime(exam.classId(), List.of(learner), 25);
        exams.setPaused(exam.id(), Optional.of(learner), true);
        room.gradebook.release(exam.id());
        room.get(MakeUpExams.class).grant(exam.id(), List.of(learner), 24, name("Missed the exam"));
        room.gradebook.takeBackRelease(exam.id(), "Too early");
        room.get(ServerHeartbeat.class).beat();
        room.accounts.clock.pass(Duration.ofMinutes(1));
        room.get(ServerHeartbeat.class).beat();
    }

    /// Only servers on PostgreSQL write these tables. The rows are as a server that has stopped leaves them.
    private void coordination() {
        JdbcClient sql = room.accounts.database.sql();
        OffsetDateTime now = room.accounts.clock.instant().atOffset(ZoneOffset.UTC);
        long attempt = handedIn.getFirst().value();
        sql.sql("delete from attempt_lease where attempt_id = ?").param(attempt).update();
        sql.sql("insert into attempt_lease (attempt_id, token, expires_at, owner_since) values (?, 1, ?, ?)")
                .params(attempt, now, now)
                .update();
        sql.sql("insert into server_presence (server_id, learner_ids, written_at) values (?, '', ?)")
                .params("stopped " + attempt, now)
                .update();
        sql.sql("insert into server_lease (server_id, expires_at) values (?, ?)")
                .params("server " + attempt, now)
                .update();
        sql.sql("insert into shedlock (name, lock_until, locked_at, locked_by) values (?, ?, ?, 'stopped')")
                .params("job " + attempt, now.toLocalDateTime(), now.toLocalDateTime())
                .update();
    }

    private void staff() {
        ClassId id = room.theClass().id();
        room.get(StaffInvitations.class).invite(id, StaffRole.INSTRUCTOR, name("Colleague"));
        var identity = new ExternalIdentity("https://provider.example", name("subject"));
        Person assistant = room.get(ExternalEnrollment.class)
                .admitInstructor(identity, name("Assistant"), false)
                .person();
        room.get(ExternalEnrollment.class).addStaff(room.theClass(), assistant, StaffRole.ASSISTANT);
        room.atTheDesk();
        room.get(ClassStaff.class).remove(id, assistant.id());
        room.get(LearnerData.class)
                .delete(id, room.learners(name("Deleted")).getFirst().id());
    }

    private void retry() {
        room.accounts
                .database
                .transactions()
                .executeWithoutResult(_ -> room.get(GuestTables.class).saveSetting(random.nextBoolean()));
        room.get(GuestTables.class)
                .addActivity(room.accounts.guests.create().person().id(), true, room.accounts.clock.instant());
        AttemptId sandbox = room.bench.workbench.open(new Task.FreeBench("two-nodes-san"));
        var started = room.bench.workbench.retry(sandbox, new RetryPoint.Start());
        room.bench.commit();
        started.join();
    }

    private void workshop() {
        var services = new WorkshopServicesFixture(room.accounts, room.bench.workbench);
        WorkshopId id = services.facilitation.create(name("Workshop"));
        services.facilitation.importInventory(
                id,
                TestInventories.of(
                        List.of(TestInventories.host("p1", "Prod", 64), TestInventories.host("d1", "DR", 64)),
                        List.of(TestInventories.vm("sql", "p1", 8))));
        services.participation.takePosition(id, services.join(id, "Ann"), 2, "Replica", "", "Two sites");
        services.facilitation.addAction(id, "Order disks", "Ann", Optional.empty());
        services.decide(id, 2, "Because");
        services.facilitation.addTierRule(id, new TierRule("Prod", "sql", TierMatcher.OTHER_VMS));
        services.facilitation.setOptions(id, new EnvironmentOptions("DR", false));
        services.facilitation
                .openSandbox(id, 2, new Prepared("Current", "hosts: [HV01]", List.of(), SimTime.ZERO))
                .join();
    }

    /// To whichever revision is not in force, and there and then.
    private void regrade() {
        var now = room.assignments.find(assignment.id()).lab().hash();
        room.regrades.revisions(assignment.id()).stream()
                .filter(revision -> !revision.hash().equals(now))
                .findFirst()
                .map(revision -> room.regrades.dryRun(assignment.id(), revision.hash()))
                .ifPresent(begun -> {
                    room.work();
                    if (begun instanceof RegradeResult.Begun(var job)) {
                        room.regrades.publish(job.id(), RegradePolicy.EXACT, name("Better"));
                    }
                });
    }

    private AttemptId some() {
        return handedIn.get(random.nextInt(handedIn.size()));
    }

    private BigDecimal points() {
        return new BigDecimal(random.nextInt(20));
    }

    private OverrideGiven total() {
        return OverrideGiven.total(points(), name("Sat it on paper"), 0);
    }

    private String name(String of) {
        return of + " " + ++names;
    }
}
