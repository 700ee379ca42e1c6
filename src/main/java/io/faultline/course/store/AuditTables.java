package io.faultline.course.store;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.audit.AuditTerms;
import io.faultline.course.audit.ClassAuditEntry;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.CourseId;
import io.faultline.workbench.model.AttemptId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The table `audit_entry`, and where it ends, in `course`.
public final class AuditTables {

    private static final String COLUMNS = """
            select course_id, seq, made_at, who_id, who_name, what, assignment_id, learner_id, attempt_id, check_id,
            was, became, reason, personal_terms, hash, class_id from audit_entry
            """;

    /// The number and the hash of the last entry of a course.
    public record Last(long seq, String hash) {}

    private final JdbcClient sql;
    private final JdbcTemplate batches;

    public AuditTables(JdbcTemplate batches) {
        this.batches = batches;
        this.sql = JdbcClient.create(batches);
    }

    public Last lock(CourseId course) {
        return last(course, " for update");
    }

    public Last last(CourseId course) {
        return last(course, "");
    }

    private Last last(CourseId course, String how) {
        return sql.sql("select audit_count, audit_hash from course where id = :course" + how)
                .param("course", course.value())
                .query((row, number) -> new Last(row.getLong("audit_count"), row.getString("audit_hash")))
                .single();
    }

    public void moveTo(CourseId course, Last last) {
        sql.sql("update course set audit_count = :seq, audit_hash = :hash where id = :course")
                .param("seq", last.seq())
                .param("hash", last.hash())
                .param("course", course.value())
                .update();
    }

    /// Adds entries about a class. If none is given, that of each entry's assignment is taken.
    public void add(Optional<ClassId> classId, List<AuditEntry> entries) {
        batches.batchUpdate(
                """
                insert into audit_entry (course_id, seq, made_at, who_id, who_name, what, assignment_id, learner_id,
                attempt_id, check_id, was, became, reason, personal_terms, hash, class_id)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?,
                    coalesce(cast(? as bigint), (select class_id from assignment where id = ?)))""", entries.stream().map(entry -> row(classId, entry)).toList());
    }

    public List<AuditEntry> entries(CourseId course) {
        return sql.sql(COLUMNS + "where course_id = :course order by seq")
                .param("course", course.value())
                .query(AuditTables::entry)
                .list();
    }

    public List<ClassAuditEntry> entriesWithClass(CourseId course) {
        return sql.sql(COLUMNS + "where course_id = :course order by seq")
                .param("course", course.value())
                .query((row, number) -> new ClassAuditEntry(id(row, "class_id").map(ClassId::new), entry(row, number)))
                .list();
    }

    /// Overwrites the texts, terms and hashes of stored entries.
    public void rewrite(List<AuditEntry> entries) {
        batches.batchUpdate("""
                update audit_entry set who_name = ?, was = ?, became = ?, reason = ?, hash = ?, personal_terms = ?
                where course_id = ? and seq = ?""", entries, 1_000, (statement, entry) -> {
            statement.setString(1, entry.who());
            statement.setString(2, entry.was());
            statement.setString(3, entry.became());
            statement.setString(4, entry.reason());
            statement.setString(5, entry.hash());
            statement.setString(6, entry.terms().map(AuditTerms::stored).orElse(null));
            statement.setLong(7, entry.course().value());
            statement.setLong(8, entry.seq());
        });
    }

    /// The latest come first. The deletion of a class is listed for all others, because it changes their hashes.
    public List<AuditEntry> latest(CourseClass about, boolean withServer, int from, int most) {
        return sql.sql(COLUMNS + """
                        where course_id = :course
                        and (class_id = :class or (class_id is null and (:server or what = 'CLASS_ERASED')))
                        order by seq desc
                        offset :from rows fetch next :most rows only""")
                .param("course", about.course().value())
                .param("class", about.id().value())
                .param("server", withServer)
                .param("from", from)
                .param("most", most)
                .query(AuditTables::entry)
                .list();
    }

    /// What was done to one attempt, to the whole assignment, or to this learner in it; the first comes first.
    public List<AuditEntry> about(CourseId course, Assignment assignment, PersonId learner, AttemptId attempt) {
        return sql.sql(COLUMNS + """
                        where course_id = :course and assignment_id in (:assignment, :whole)
                        and (learner_id is null or learner_id = :learner)
                        and (attempt_id is null or attempt_id = :attempt) order by seq""")
                .param("course", course.value())
                .param("assignment", assignment.id().value())
                .param("whole", assignment.wholeId().value())
                .param("learner", learner.value())
                .param("attempt", attempt.value())
                .query(AuditTables::entry)
                .list();
    }

    private static Object[] row(Optional<ClassId> classId, AuditEntry entry) {
        var about = entry.about();
        return new Object[] {
            entry.course().value(),
            entry.seq(),
            entry.at().atOffset(ZoneOffset.UTC),
            entry.whoId().value(),
            entry.who(),
            entry.what().name(),
            about.assignment().map(AssignmentId::value).orElse(null),
            about.learner().map(PersonId::value).orElse(null),
            about.attempt().map(AttemptId::value).orElse(null),
            about.check().orElse(null),
            entry.was(),
            entry.became(),
            entry.reason(),
            entry.terms().map(AuditTerms::stored).orElse(null),
            entry.hash(),
            classId.map(ClassId::value).orElse(null),
            about.assignment().map(AssignmentId::value).orElse(null)
        };
    }

    private static AuditEntry entry(ResultSet row, int number) throws SQLException {
        return new AuditEntry(
                new CourseId(row.getLong("course_id")),
                row.getLong("seq"),
                row.getObject("made_at", OffsetDateTime.class).toInstant(),
                new PersonId(row.getLong("who_id")),
                row.getString("who_name"),
                AuditKind.valueOf(row.getString("what")),
                new AuditSubject(
                        id(row, "assignment_id").map(AssignmentId::new),
                        id(row, "learner_id").map(PersonId::new),
                        id(row, "attempt_id").map(AttemptId::new),
                        Optional.ofNullable(row.getString("check_id"))),
                row.getString("was"),
                row.getString("became"),
                row.getString("reason"),
                Optional.ofNullable(row.getString("personal_terms")).map(AuditTerms::new),
                row.getString("hash"));
    }

    private static Optional<Long> id(ResultSet row, String column) throws SQLException {
        long value = row.getLong(column);
        return row.wasNull() ? Optional.empty() : Optional.of(value);
    }
}
