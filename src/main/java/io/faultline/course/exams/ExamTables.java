package io.faultline.course.exams;

import static io.faultline.course.store.AssignmentTables.WHOLE_ID;

import io.faultline.account.person.PersonId;
import io.faultline.course.access.ClassCopier;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassId;
import io.faultline.workbench.model.AttemptId;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The tables `exam_settings`, `exam_extra_time` and `exam_pause`, and the limits in `assigned_attempt`. The pauses
/// of a part are those of its final exam.
@Component
public final class ExamTables implements ClassCopier {

    private static final String UPDATE_LIMITS = """
            update assigned_attempt t set
              limit_minutes = (select s.limit_minutes from exam_settings s where s.assignment_id = t.assignment_id),
              extra_percent = coalesce((select x.extra_percent from exam_extra_time x
                join assignment a on a.class_id = x.class_id
                where a.id = t.assignment_id and x.learner_id = t.learner_id), 0)
            where exists (select 1 from attempt p where p.id = t.attempt_id and p.handed_in_at is null)
            """;

    /// @param learner empty for the whole exam
    record Pause(Optional<PersonId> learner, Instant startedAt, Optional<Instant> endedAt) {}

    private final JdbcClient sql;

    ExamTables(JdbcClient sql) {
        this.sql = sql;
    }

    public ExamSettings settings(Assignment assignment) {
        return sql.sql("""
                        select limit_minutes, withhold_lab, close_advisor, close_sandbox,
                            close_other_attempts
                        from exam_settings where assignment_id = :id""")
                .param("id", assignment.id().value())
                .query((row, _) -> new ExamSettings(
                        Optional.ofNullable(row.getObject("limit_minutes", Integer.class)),
                        row.getBoolean("withhold_lab"),
                        row.getBoolean("close_advisor"),
                        row.getBoolean("close_sandbox"),
                        row.getBoolean("close_other_attempts")))
                .optional()
                .orElseGet(() -> ExamSettings.defaults(assignment.mode()));
    }

    /// Stores the settings and applies the limit to open attempts. The caller holds the lock of the course.
    public void save(AssignmentId id, ExamSettings settings) {
        sql.sql("delete from exam_settings where assignment_id = ?")
                .param(id.value())
                .update();
        sql.sql("""
                        insert into exam_settings
                          (assignment_id, limit_minutes, withhold_lab, close_advisor, close_sandbox,
                            close_other_attempts)
                        values (:id, :minutes, :withhold, :advisor, :sandbox, :others)""")
                .param("id", id.value())
                .param("minutes", settings.limitMinutes().orElse(null))
                .param("withhold", settings.withholdLab())
                .param("advisor", settings.closeAdvisor())
                .param("sandbox", settings.closeSandbox())
                .param("others", settings.closeOtherAttempts())
                .update();
        sql.sql(UPDATE_LIMITS + "and t.assignment_id = ?").param(id.value()).update();
    }

    /// Gives a new attempt its time limit.
    public void applyLimit(AttemptId attempt) {
        sql.sql(UPDATE_LIMITS + "and t.attempt_id = ?").param(attempt.value()).update();
    }

    /// Returns the percentage of each learner who has extra time.
    public Map<PersonId, Integer> extraTime(ClassId id) {
        Map<PersonId, Integer> percent = new HashMap<>();
        sql.sql("select learner_id, extra_percent from exam_extra_time where class_id = ?")
                .param(id.value())
                .query(row -> {
                    percent.put(new PersonId(row.getLong("learner_id")), row.getInt("extra_percent"));
                });
        return percent;
    }

    /// Stores extra time and applies it to open attempts. The caller holds the lock of the course.
    public void saveExtraTime(ClassId id, PersonId learner, int percent) {
        sql.sql("delete from exam_extra_time where class_id = ? and learner_id = ?")
                .params(id.value(), learner.value())
                .update();
        if (percent > 0) {
            sql.sql("insert into exam_extra_time (class_id, learner_id, extra_percent) values (?, ?, ?)")
                    .params(id.value(), learner.value(), percent)
                    .update();
        }
        sql.sql(UPDATE_LIMITS + "and t.learner_id = ?").param(learner.value()).update();
    }

    Map<AttemptId, TimeLimit> attemptLimits(AssignmentId id, Optional<PersonId> learner) {
        Map<AttemptId, TimeLimit> limits = new HashMap<>();
        sql.sql("""
                        select attempt_id, limit_minutes, extra_percent from assigned_attempt
                        where assignment_id = :id and limit_minutes is not null
                        """ + (learner.isPresent() ? "and learner_id = :learner" : ""))
                .param("id", id.value())
                .param("learner", learner.map(PersonId::value).orElse(null))
                .query(row -> {
                    limits.put(
                            new AttemptId(row.getLong("attempt_id")),
                            new TimeLimit(row.getInt("limit_minutes"), row.getInt("extra_percent")));
                });
        return limits;
    }

    /// Returns the sittings of a final exam, of one learner or of all.
    Sittings sittings(List<Assignment> parts, Optional<PersonId> learner) {
        Map<PersonId, Map<AssignmentId, Integer>> latest = new HashMap<>();
        sql.sql("select learner_id, assignment_id, sitting from assigned_attempt where assignment_id in (:parts)"
                        + (learner.isPresent() ? " and learner_id = :learner" : ""))
                .param("parts", parts.stream().map(part -> part.id().value()).toList())
                .param("learner", learner.map(PersonId::value).orElse(null))
                .query(row -> {
                    latest.computeIfAbsent(new PersonId(row.getLong(1)), _ -> new HashMap<>())
                            .merge(new AssignmentId(row.getLong(2)), row.getInt(3), Math::max);
                });
        return new Sittings(parts.size(), latest);
    }

    List<Pause> pauses(AssignmentId id) {
        return sql.sql("select learner_id, started_at, ended_at from exam_pause where assignment_id = " + WHOLE_ID)
                .param("id", id.value())
                .query((row, _) -> new Pause(
                        Optional.ofNullable(row.getObject("learner_id", Long.class))
                                .map(PersonId::new),
                        row.getObject("started_at", OffsetDateTime.class).toInstant(),
                        Optional.ofNullable(row.getObject("ended_at", OffsetDateTime.class))
                                .map(OffsetDateTime::toInstant)))
                .list();
    }

    /// Starts a pause unless it has been started, and returns whether it did. The caller holds the lock of the
    /// course.
    public boolean pause(AssignmentId id, Optional<PersonId> learner, Instant now) {
        if (pauses(id).stream()
                .anyMatch(pause ->
                        pause.learner().equals(learner) && pause.endedAt().isEmpty())) {
            return false;
        }
        sql.sql("insert into exam_pause (assignment_id, learner_id, started_at) values (" + WHOLE_ID
                        + ", :learner, :now)")
                .param("id", id.value())
                .param("learner", learner.map(PersonId::value).orElse(null))
                .param("now", now.atOffset(ZoneOffset.UTC))
                .update();
        return true;
    }

    /// Ends a pause, and returns whether there was one.
    public boolean resume(AssignmentId id, Optional<PersonId> learner, Instant now) {
        int ended = sql.sql("""
                        update exam_pause set ended_at = :now
                        where ended_at is null and coalesce(learner_id, 0) = :learner and assignment_id =\s""" + WHOLE_ID)
                .param("id", id.value())
                .param("learner", learner.map(PersonId::value).orElse(0L))
                .param("now", now.atOffset(ZoneOffset.UTC))
                .update();
        return ended > 0;
    }

    /// Marks the copy, so that it withholds no lab before its first assignment opens.
    @Override
    public void copyClass(ClassId source, ClassId copy) {
        sql.sql("update course_class set copied = true where id = ?")
                .param(copy.value())
                .update();
    }

    /// Copies the settings. Extra time and pauses belong to learners, who are not copied.
    @Override
    public void copyAssignments(Map<AssignmentId, AssignmentId> copies) {
        copies.forEach((source, copy) -> sql.sql("""
                        insert into exam_settings
                          (assignment_id, limit_minutes, withhold_lab, close_advisor, close_sandbox,
                            close_other_attempts)
                        select cast(:copy as bigint), limit_minutes, withhold_lab, close_advisor, close_sandbox,
                            close_other_attempts
                        from exam_settings where assignment_id = :source""")
                .param("copy", copy.value())
                .param("source", source.value())
                .update());
    }
}
