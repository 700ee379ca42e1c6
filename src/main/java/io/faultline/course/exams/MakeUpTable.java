package io.faultline.course.exams;

import static io.faultline.course.store.AssignmentTables.WHOLE_ID;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.ExamConditions;
import io.faultline.course.classes.ClassId;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.RestrictedException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The table `exam_make_up`, and the make-up dates in `assigned_attempt`. A make-up of a final exam is one row,
/// which gets its sitting when the first part starts, and is deleted when the last one does.
@Component
public final class MakeUpTable {

    private static final String OWN = " where learner_id = :learner and assignment_id = " + WHOLE_ID;

    private final JdbcClient sql;

    MakeUpTable(JdbcClient sql) {
        this.sql = sql;
    }

    /// Stores a make-up in place of any earlier one. The caller holds the lock of the course.
    public void grant(AssignmentId exam, PersonId learner, Instant opens, Instant closes) {
        statement("delete from exam_make_up" + OWN, exam, learner).update();
        statement(
                        "insert into exam_make_up (assignment_id, learner_id, opens_at, closes_at) values (" + WHOLE_ID
                                + ", :learner, :opens, :closes)",
                        exam,
                        learner)
                .param("opens", opens.atOffset(ZoneOffset.UTC))
                .param("closes", closes.atOffset(ZoneOffset.UTC))
                .update();
    }

    /// Removes a make-up that has not been started, and returns whether there was one.
    public boolean revoke(AssignmentId exam, PersonId learner) {
        return statement("delete from exam_make_up" + OWN + " and sitting is null", exam, learner)
                        .update()
                > 0;
    }

    /// Starts a make-up or its next part, in the transaction that creates the attempt.
    ///
    /// @throws RestrictedException if it has just been revoked
    public void start(AssignedAttempt attempt) {
        AssignmentId id = attempt.assignment();
        int started = statement("update exam_make_up set sitting = :sitting" + OWN, id, attempt.learner())
                .param("sitting", attempt.sitting())
                .update();
        if (started == 0) {
            throw new RestrictedException(ExamConditions.RELEASED);
        }
        statement(
                        "update assigned_attempt set (make_up_opens_at, make_up_closes_at) ="
                                + " (select opens_at, closes_at from exam_make_up" + OWN
                                + ") where attempt_id = :attempt",
                        id,
                        attempt.learner())
                .param("attempt", attempt.id().value())
                .update();
        statement("delete from exam_make_up m" + OWN + """
                         and not exists (select 1 from assignment p where p.exam_id = m.assignment_id and not exists (
                            select 1 from assigned_attempt t
                            where t.assignment_id = p.id and t.learner_id = :learner and t.sitting = :sitting))
                        """, id, attempt.learner())
                .param("sitting", attempt.sitting())
                .update();
    }

    private JdbcClient.StatementSpec statement(String text, AssignmentId exam, PersonId learner) {
        return sql.sql(text).param("id", exam.value()).param("learner", learner.value());
    }

    /// Returns the exams of a class that have an unsubmitted attempt, or a make-up that can still be started.
    public Set<AssignmentId> findActiveExams(ClassId id, Instant now) {
        return Set.copyOf(sql.sql("""
                select coalesce(a.exam_id, a.id) from assignment a where a.class_id = ? and a.mode = 'EXAM' and (
                    exists (select 1 from exam_make_up m where m.assignment_id = a.id and m.closes_at > ?)
                    or exists (select 1 from assigned_attempt t where t.assignment_id = a.id and t.collected_at is null
                        and (select p.handed_in_at from attempt p where p.id = t.attempt_id) is null))""")
                .params(id.value(), now.atOffset(ZoneOffset.UTC))
                .query((row, _) -> new AssignmentId(row.getLong(1)))
                .list());
    }

    /// A make-up that has not been started applies only while the grades are released.
    MakeUpDates read(Assignment exam) {
        var dates = new MakeUpDates(new HashMap<>(), new HashMap<>(), new HashMap<>());
        if (exam.isReleased()) {
            sql.sql("""
                    select learner_id, opens_at, closes_at, sitting from exam_make_up m
                    where assignment_id = ? and not exists (select 1 from assigned_attempt t
                        where t.assignment_id = ? and t.learner_id = m.learner_id and t.sitting = m.sitting)
                    """).params(exam.wholeId().value(), exam.id().value()).query(row -> {
                var learner = new PersonId(row.getLong(1));
                dates.granted().put(learner, dates(row));
                Optional.ofNullable(row.getObject("sitting", Integer.class))
                        .ifPresent(sitting -> dates.sittings().put(learner, sitting));
            });
        }
        sql.sql("""
                select attempt_id, make_up_opens_at, make_up_closes_at from assigned_attempt
                where assignment_id = ? and make_up_closes_at is not null
                """).param(exam.id().value()).query(row -> {
            dates.started().put(new AttemptId(row.getLong(1)), dates(row));
        });
        return dates;
    }

    private static Dates dates(ResultSet row) throws SQLException {
        Instant closes = row.getObject(3, OffsetDateTime.class).toInstant();
        return Dates.of(row.getObject(2, OffsetDateTime.class).toInstant(), closes, closes);
    }
}
