package io.faultline.course.exams;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.ExamConditions;
import io.faultline.course.classes.ClassId;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.RestrictedException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The table `exam_make_up`, and the make-up dates in `assigned_attempt`.
@Component
public final class MakeUpTable {

    private final JdbcClient sql;

    MakeUpTable(JdbcClient sql) {
        this.sql = sql;
    }

    /// Stores a make-up in place of one that has not been started. The caller holds the lock of the course.
    public void grant(AssignmentId exam, PersonId learner, Instant opens, Instant closes) {
        revoke(exam, learner);
        sql.sql("insert into exam_make_up (assignment_id, learner_id, opens_at, closes_at) values (?, ?, ?, ?)")
                .params(exam.value(), learner.value(), opens.atOffset(ZoneOffset.UTC), closes.atOffset(ZoneOffset.UTC))
                .update();
    }

    /// Removes a make-up that has not been started, and returns whether there was one.
    public boolean revoke(AssignmentId exam, PersonId learner) {
        int deleted = sql.sql("delete from exam_make_up where assignment_id = ? and learner_id = ?")
                .params(exam.value(), learner.value())
                .update();
        return deleted > 0;
    }

    /// Uses up a make-up, in the transaction that creates its attempt.
    ///
    /// @throws RestrictedException if it has just been revoked
    public void start(AssignedAttempt attempt) {
        sql.sql("""
                update assigned_attempt t set (make_up_opens_at, make_up_closes_at) =
                    (select m.opens_at, m.closes_at from exam_make_up m
                        where m.assignment_id = t.assignment_id and m.learner_id = t.learner_id)
                where t.attempt_id = ?""").param(attempt.id().value()).update();
        if (!revoke(attempt.assignment(), attempt.learner())) {
            throw new RestrictedException(ExamConditions.RELEASED);
        }
    }

    /// Returns the exams of a class that have an unsubmitted attempt, or a make-up that can still be started.
    public Set<AssignmentId> findActiveExams(ClassId id, Instant now) {
        return Set.copyOf(sql.sql("""
                select a.id from assignment a where a.class_id = ? and a.mode = 'EXAM' and (
                    exists (select 1 from exam_make_up m where m.assignment_id = a.id and m.closes_at > ?)
                    or exists (select 1 from assigned_attempt t where t.assignment_id = a.id and t.collected_at is null
                        and (select p.handed_in_at from attempt p where p.id = t.attempt_id) is null))""")
                .params(id.value(), now.atOffset(ZoneOffset.UTC))
                .query((row, _) -> new AssignmentId(row.getLong(1)))
                .list());
    }

    /// A make-up that has not been started applies only while the grades are released.
    MakeUpDates read(Assignment exam) {
        String granted = "select learner_id, opens_at, closes_at from exam_make_up where assignment_id = ?";
        String started = """
                select attempt_id, make_up_opens_at, make_up_closes_at from assigned_attempt
                where assignment_id = ? and make_up_closes_at is not null""";
        return new MakeUpDates(
                exam.isReleased() ? dates(granted, exam, PersonId::new) : Map.of(),
                dates(started, exam, AttemptId::new));
    }

    private <K> Map<K, Dates> dates(String query, Assignment exam, LongFunction<K> key) {
        Map<K, Dates> dates = new HashMap<>();
        sql.sql(query).param(exam.id().value()).query(row -> {
            Instant opens = row.getObject(2, OffsetDateTime.class).toInstant();
            Instant closes = row.getObject(3, OffsetDateTime.class).toInstant();
            dates.put(key.apply(row.getLong(1)), Dates.of(opens, closes, closes));
        });
        return dates;
    }
}
