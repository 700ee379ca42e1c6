package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.Admission;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.Exams;
import io.faultline.lab.Mode;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.Task;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;

/// A class with one learner and an exam of 60 minutes that opens now, is due in two hours and closes in three.
final class ExamClass {

    static final ExamSettings HOUR = new ExamSettings(Optional.of(60), true, false, false, true);
    static final Task LAB = new Task.OfLab(CourseRoom.LAB);

    final CourseRoom room;
    final Exams exams;
    final Workbench workbench;
    final Instant opens;
    final Admission zoe;

    ExamClass() {
        this(new CourseRoom());
    }

    ExamClass(CourseRoom server) {
        room = server.started();
        exams = room.get(Exams.class);
        workbench = room.bench.workbench;
        opens = room.accounts.clock.instant();
        zoe = room.learner("Zoë");
    }

    Assignment assign(Mode mode, LateRule late) {
        room.atTheDesk();
        return room.assign(new AssignmentPlan(
                CourseRoom.LAB,
                mode == Mode.EXAM ? "Final" : "Homework",
                mode,
                Dates.of(opens, at(120), at(180)),
                AttemptRule.ANY_NUMBER,
                late,
                SeedKind.SAME_FOR_ALL,
                BigDecimal.ONE));
    }

    Assignment exam(ExamSettings settings) {
        var exam = assign(Mode.EXAM, new LateRule.PerDay(10));
        assertThat(exams.configure(exam.id(), settings)).isEmpty();
        return exam;
    }

    Attempt start(Assignment assignment, Admission learner) {
        room.accounts.actAs(learner);
        return workbench.enter(((StartResult.At) room.assignments.start(assignment.id())).attempt());
    }

    Instant at(int minutes) {
        return opens.plus(Duration.ofMinutes(minutes));
    }

    /// Lets time pass without a heartbeat, which is downtime only after there has been one.
    void pass(int minutes) {
        room.accounts.clock.pass(Duration.ofMinutes(minutes));
    }

    /// Lets time pass while another server keeps the heartbeat going.
    void passWhileUp(int minutes) {
        pass(minutes);
        var sql = room.accounts.database.sql();
        sql.sql("delete from server_heartbeat").update();
        sql.sql("insert into server_heartbeat (id, beat_at) values (1, ?)")
                .param(room.accounts.clock.instant().atOffset(ZoneOffset.UTC))
                .update();
    }

    void tick() {
        room.get(ExamClock.class).tick();
        room.bench.commit();
    }

    long minutesLeft(Attempt attempt) {
        return attempt.access()
                .remaining(room.accounts.clock.instant())
                .orElseThrow()
                .toMinutes();
    }

    BenchView look(Attempt attempt) {
        room.bench.commit();
        return attempt.look().join();
    }

    Outcome enter(Attempt attempt, String line) {
        var outcome = attempt.enter(line);
        room.bench.commit();
        return outcome.join();
    }

    Grades.Basis grade(Assignment assignment) {
        return room.grades.of(assignment, zoe.person().id()).getLast();
    }
}
