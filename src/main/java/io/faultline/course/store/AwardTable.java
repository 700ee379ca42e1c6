package io.faultline.course.store;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.marks.GradeOverride;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The table `grade_award`: grades of whole assignments that a person set, with or without an attempt.
public final class AwardTable {

    private final JdbcClient sql;

    public AwardTable(JdbcClient sql) {
        this.sql = sql;
    }

    public Map<PersonId, GradeOverride> of(AssignmentId assignment) {
        var awards = new LinkedHashMap<PersonId, GradeOverride>();
        sql.sql("""
                        select learner_id, points, reason, grader_id, grader_name, given_at, version from grade_award
                        where assignment_id = :assignment order by learner_id""").param("assignment", assignment.value()).query(row -> {
            awards.put(new PersonId(row.getLong("learner_id")), award(row));
        });
        return awards;
    }

    public Optional<GradeOverride> of(AssignmentId assignment, PersonId learner) {
        return Optional.ofNullable(of(assignment).get(learner));
    }

    /// Returns the override, unless it was given before the learner started this sitting of a final exam.
    public Optional<GradeOverride> of(AssignmentId assignment, PersonId learner, int sitting) {
        return of(assignment, learner)
                .filter(_ -> sitting <= findLastSittings(assignment).getOrDefault(learner, 1));
    }

    /// Returns the last sitting that each override applies to, where that is not the first.
    public Map<PersonId, Integer> findLastSittings(AssignmentId assignment) {
        var sittings = new LinkedHashMap<PersonId, Integer>();
        sql.sql("select learner_id, sitting from grade_award where assignment_id = ? and sitting > 1")
                .param(assignment.value())
                .query(row -> {
                    sittings.put(new PersonId(row.getLong(1)), row.getInt(2));
                });
        return sittings;
    }

    /// Returns the last sitting that a learner has started in the final exam of a part, and otherwise 1.
    public int findCurrentSitting(AssignmentId part, PersonId learner) {
        return sql.sql("""
                select coalesce(max(t.sitting), 1) from assignment a join assignment p on p.exam_id = a.exam_id
                join assigned_attempt t on t.assignment_id = p.id where a.id = ? and t.learner_id = ?""")
                .params(part.value(), learner.value())
                .query(Integer.class)
                .single();
    }

    /// Stores an override. In a final exam, it applies to the sittings that the learner has started.
    public void put(AssignmentId assignment, PersonId learner, GradeOverride award) {
        remove(assignment, learner);
        sql.sql("""
                        insert into grade_award (assignment_id, learner_id, points, reason, grader_id, grader_name,
                        given_at, version, sitting)
                        values (:assignment, :learner, :points, :reason, :grader, :name, :at, :version, :sitting)""")
                .param("sitting", findCurrentSitting(assignment, learner))
                .param("assignment", assignment.value())
                .param("learner", learner.value())
                .param("points", award.points())
                .param("reason", StoredText.of(award.reason()))
                .param("grader", award.graderId().value())
                .param("name", award.grader())
                .param("at", award.at().atOffset(ZoneOffset.UTC))
                .param("version", award.version())
                .update();
    }

    public void remove(AssignmentId assignment, PersonId learner) {
        sql.sql("delete from grade_award where assignment_id = :assignment and learner_id = :learner")
                .param("assignment", assignment.value())
                .param("learner", learner.value())
                .update();
    }

    private static GradeOverride award(ResultSet row) throws SQLException {
        return new GradeOverride(
                GradeOverride.TOTAL,
                row.getBigDecimal("points"),
                row.getString("reason"),
                new PersonId(row.getLong("grader_id")),
                row.getString("grader_name"),
                row.getObject("given_at", OffsetDateTime.class).toInstant(),
                Optional.empty(),
                row.getLong("version"));
    }
}
