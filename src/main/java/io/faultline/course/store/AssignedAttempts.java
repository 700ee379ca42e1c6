package io.faultline.course.store;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.workbench.model.AttemptId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The table `assigned_attempt`.
public final class AssignedAttempts {

    private static final String COLUMNS =
            "select attempt_id, assignment_id, learner_id, attempt_no, opened_at, sitting from assigned_attempt ";

    private static final String UNSUBMITTED = COLUMNS + """
            t where assignment_id = :assignment
            and exists (select 1 from attempt p where p.id = t.attempt_id and p.handed_in_at is null)
            """;

    private final JdbcClient sql;

    public AssignedAttempts(JdbcClient sql) {
        this.sql = sql;
    }

    public void add(AssignedAttempt attempt) {
        sql.sql("""
                        insert into assigned_attempt (attempt_id, assignment_id, learner_id, attempt_no, opened_at, sitting)
                        values (:attempt, :assignment, :learner, :number, :opened, :sitting)""")
                .param("sitting", attempt.sitting())
                .param("attempt", attempt.id().value())
                .param("assignment", attempt.assignment().value())
                .param("learner", attempt.learner().value())
                .param("number", attempt.number())
                .param("opened", attempt.openedAt().atOffset(ZoneOffset.UTC))
                .update();
    }

    /// Lets the present attempts of an assignment keep the pass mark of a lab revision, unless they keep another.
    public void keepPassMark(AssignmentId assignment, String hash) {
        sql.sql("update assigned_attempt set pass_mark_hash = ? where assignment_id = ? and pass_mark_hash is null")
                .params(hash, assignment.value())
                .update();
    }

    /// Returns the hash of that revision for each attempt that keeps one.
    public Map<AttemptId, String> keptPassMarks(AssignmentId assignment) {
        var kept = new HashMap<AttemptId, String>();
        sql.sql("select attempt_id, pass_mark_hash from assigned_attempt"
                        + " where assignment_id = ? and pass_mark_hash is not null")
                .param(assignment.value())
                .query(row -> {
                    kept.put(new AttemptId(row.getLong(1)), row.getString(2));
                });
        return kept;
    }

    /// Locks the row of an attempt until the transaction ends, and returns false if it has been replaced.
    public boolean lock(AttemptId id) {
        return sql.sql("select attempt_id from assigned_attempt where attempt_id = ? for update")
                .param(id.value())
                .query(Long.class)
                .optional()
                .isPresent();
    }

    /// A lost attempt goes on as another one, in its place and with what people gave for it.
    public void replace(AttemptId lost, AttemptId by) {
        for (var table : List.of("assigned_attempt", "manual_mark", "grade_override")) {
            sql.sql("update " + table + " set attempt_id = :by where attempt_id = :lost")
                    .param("by", by.value())
                    .param("lost", lost.value())
                    .update();
        }
        sql.sql("update assigned_attempt set collected_at = null where attempt_id = ?")
                .param(by.value())
                .update();
    }

    public Optional<AssignedAttempt> find(AttemptId id) {
        return sql.sql(COLUMNS + "where attempt_id = :id")
                .param("id", id.value())
                .query(AssignedAttempts::attempt)
                .optional();
    }

    /// Learner by learner, each one's in their order.
    public List<AssignedAttempt> of(AssignmentId assignment) {
        return sql.sql(COLUMNS + "where assignment_id = :assignment order by learner_id, attempt_no")
                .param("assignment", assignment.value())
                .query(AssignedAttempts::attempt)
                .list();
    }

    /// In their order.
    public List<AssignedAttempt> of(AssignmentId assignment, PersonId learner) {
        return sql.sql(COLUMNS + "where assignment_id = :assignment and learner_id = :learner order by attempt_no")
                .param("assignment", assignment.value())
                .param("learner", learner.value())
                .query(AssignedAttempts::attempt)
                .list();
    }

    /// All of one learner, in their order.
    public List<AssignedAttempt> of(PersonId learner) {
        return sql.sql(COLUMNS + "where learner_id = :learner order by assignment_id, attempt_no")
                .param("learner", learner.value())
                .query(AssignedAttempts::attempt)
                .list();
    }

    /// The lab revision and the seed of an attempt.
    public record Draw(String contentHash, long seed) {}

    public List<Draw> findDraws(AssignmentId assignment, PersonId learner) {
        return sql.sql("""
                        select p.content_hash, p.seed from assigned_attempt t join attempt p on p.id = t.attempt_id
                        where t.assignment_id = ? and t.learner_id = ?""")
                .params(assignment.value(), learner.value())
                .query((row, _) -> new Draw(row.getString(1), row.getLong(2)))
                .list();
    }

    /// Returns the attempts at an assignment that are not submitted.
    public List<AssignedAttempt> unsubmitted(AssignmentId assignment) {
        return sql.sql(UNSUBMITTED)
                .param("assignment", assignment.value())
                .query(AssignedAttempts::attempt)
                .list();
    }

    /// Returns a learner's first attempt at an assignment that is not submitted.
    public Optional<AssignedAttempt> unsubmitted(AssignmentId assignment, PersonId learner) {
        return sql.sql(UNSUBMITTED + "and learner_id = :learner order by attempt_no fetch first 1 rows only")
                .param("assignment", assignment.value())
                .param("learner", learner.value())
                .query(AssignedAttempts::attempt)
                .optional();
    }

    /// Returns all open attempts whose time may be up: those with a time limit, and those of closed assignments.
    /// Whether it is depends on exceptions and pauses, so a limit on the rows could hide the ones that are due.
    public List<AssignedAttempt> closing(Instant now) {
        return sql.sql("""
                        select t.attempt_id, t.assignment_id, t.learner_id, t.attempt_no, t.opened_at, t.sitting
                        from assigned_attempt t join assignment a on a.id = t.assignment_id
                        join attempt p on p.id = t.attempt_id
                        where t.collected_at is null and p.handed_in_at is null and a.taken_back_at is null
                          and (coalesce(t.make_up_closes_at, a.closes_at) <= :now or t.limit_minutes is not null)
                        order by t.attempt_id""")
                .param("now", now.atOffset(ZoneOffset.UTC))
                .query(AssignedAttempts::attempt)
                .list();
    }

    public void collected(AttemptId attempt, Instant now) {
        sql.sql("update assigned_attempt set collected_at = :now where attempt_id = :id")
                .param("now", now.atOffset(ZoneOffset.UTC))
                .param("id", attempt.value())
                .update();
    }

    public static AssignedAttempt attempt(ResultSet row, int number) throws SQLException {
        return new AssignedAttempt(
                new AttemptId(row.getLong("attempt_id")),
                new AssignmentId(row.getLong("assignment_id")),
                new PersonId(row.getLong("learner_id")),
                row.getInt("attempt_no"),
                row.getObject("opened_at", OffsetDateTime.class).toInstant(),
                row.getInt("sitting"));
    }
}
