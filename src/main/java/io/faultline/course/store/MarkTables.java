package io.faultline.course.store;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.marks.GradeOverride;
import io.faultline.course.marks.ManualMark;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.AttemptIds;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The tables `manual_mark` and `grade_override`. Whoever writes here holds the lock of the course.
public final class MarkTables {

    private final JdbcClient sql;

    public MarkTables(JdbcClient sql) {
        this.sql = sql;
    }

    public Map<AttemptId, List<ManualMark>> marks(Collection<AttemptId> attempts) {
        return sql.sql("""
                        select attempt_id, check_id, points, rubric, mark_comment, grader_id, grader_name, marked_at,
                        auto_then, version from manual_mark where attempt_id in\s""" + AttemptIds.sqlList(attempts) + " order by attempt_id, check_id")
                .query(new ByAttempt<>(MarkTables::mark));
    }

    public Map<AttemptId, List<GradeOverride>> overrides(Collection<AttemptId> attempts) {
        return sql.sql("""
                        select attempt_id, check_id, points, reason, grader_id, grader_name, given_at, auto_then, version
                        from grade_override where attempt_id in\s""" + AttemptIds.sqlList(attempts) + " order by attempt_id, check_id")
                .query(new ByAttempt<>(MarkTables::override));
    }

    public List<ManualMark> marks(AttemptId attempt) {
        return marks(List.of(attempt)).getOrDefault(attempt, List.of());
    }

    public List<GradeOverride> overrides(AttemptId attempt) {
        return overrides(List.of(attempt)).getOrDefault(attempt, List.of());
    }

    public Optional<ManualMark> mark(AttemptId attempt, String check) {
        return marks(attempt).stream()
                .filter(mark -> mark.check().equals(check))
                .findFirst();
    }

    public Optional<GradeOverride> override(AttemptId attempt, String check) {
        return overrides(attempt).stream()
                .filter(one -> one.check().equals(check))
                .findFirst();
    }

    public void put(AttemptId attempt, ManualMark mark) {
        sql.sql("delete from manual_mark where attempt_id = :id and check_id = :check")
                .param("id", attempt.value())
                .param("check", mark.check())
                .update();
        sql.sql("""
                        insert into manual_mark (attempt_id, check_id, points, rubric, mark_comment, grader_id,
                        grader_name, marked_at, auto_then, version)
                        values (:id, :check, :points, :rubric, :comment, :grader, :name, :at, :auto, :version)""")
                .param("id", attempt.value())
                .param("check", mark.check())
                .param("points", mark.points())
                .param("rubric", String.join(" ", mark.rubric()))
                .param("comment", StoredText.of(mark.comment()))
                .param("grader", mark.graderId().value())
                .param("name", mark.grader())
                .param("at", mark.at().atOffset(ZoneOffset.UTC))
                .param("auto", mark.autoThen().orElse(null))
                .param("version", mark.version())
                .update();
    }

    public void put(AttemptId attempt, GradeOverride override) {
        remove(attempt, override.check());
        sql.sql("""
                        insert into grade_override (attempt_id, check_id, points, reason, grader_id, grader_name,
                        given_at, auto_then, version)
                        values (:id, :check, :points, :reason, :grader, :name, :at, :auto, :version)""")
                .param("id", attempt.value())
                .param("check", override.check())
                .param("points", override.points())
                .param("reason", StoredText.of(override.reason()))
                .param("grader", override.graderId().value())
                .param("name", override.grader())
                .param("at", override.at().atOffset(ZoneOffset.UTC))
                .param("auto", override.autoThen().orElse(null))
                .param("version", override.version())
                .update();
    }

    public void remove(AttemptId attempt, String check) {
        sql.sql("delete from grade_override where attempt_id = :id and check_id = :check")
                .param("id", attempt.value())
                .param("check", check)
                .update();
    }

    /// Returns the IDs of the selected rubric items of each score for a question of an assignment.
    public List<List<String>> selectedItems(AssignmentId assignment, String check) {
        return sql.sql("""
                        select m.rubric from manual_mark m join assigned_attempt t on t.attempt_id = m.attempt_id
                        where t.assignment_id = :assignment and m.check_id = :check""")
                .param("assignment", assignment.value())
                .param("check", check)
                .query((row, number) -> itemIds(row))
                .list();
    }

    /// The comments last given for a check of a lab in the classes that a person teaches, each once, the latest
    /// first.
    public List<String> comments(PersonId grader, String lab, String check, int most) {
        return sql.sql("""
                        select m.mark_comment from manual_mark m
                        join assigned_attempt t on t.attempt_id = m.attempt_id
                        join assignment a on a.id = t.assignment_id
                        join course_class k on k.id = a.class_id and k.deleted_at is null
                        join class_staff s on s.class_id = k.id and s.person_id = :grader
                        where a.lab_id = :lab and m.check_id = :check and m.mark_comment <> ''
                        group by m.mark_comment order by max(m.marked_at) desc, m.mark_comment
                        fetch first :most rows only""")
                .param("grader", grader.value())
                .param("lab", lab)
                .param("check", StoredText.of(check))
                .param("most", most)
                .query(String.class)
                .list();
    }

    private static List<String> itemIds(ResultSet row) throws SQLException {
        var rubric = row.getString("rubric");
        return rubric.isEmpty() ? List.of() : Arrays.asList(rubric.split(" "));
    }

    private static ManualMark mark(ResultSet row, int number) throws SQLException {
        return new ManualMark(
                row.getString("check_id"),
                row.getBigDecimal("points"),
                itemIds(row),
                row.getString("mark_comment"),
                new PersonId(row.getLong("grader_id")),
                row.getString("grader_name"),
                row.getObject("marked_at", OffsetDateTime.class).toInstant(),
                points(row, "auto_then"),
                row.getLong("version"));
    }

    private static GradeOverride override(ResultSet row, int number) throws SQLException {
        return new GradeOverride(
                row.getString("check_id"),
                row.getBigDecimal("points"),
                row.getString("reason"),
                new PersonId(row.getLong("grader_id")),
                row.getString("grader_name"),
                row.getObject("given_at", OffsetDateTime.class).toInstant(),
                points(row, "auto_then"),
                row.getLong("version"));
    }

    private static Optional<BigDecimal> points(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getBigDecimal(column));
    }

    /// Gathers rows under the attempt that they name.
    private record ByAttempt<T>(RowMapper<T> rows) implements ResultSetExtractor<Map<AttemptId, List<T>>> {
        @Override
        public Map<AttemptId, List<T>> extractData(ResultSet found) throws SQLException {
            var all = new LinkedHashMap<AttemptId, List<T>>();
            while (found.next()) {
                var row = Objects.requireNonNull(rows.mapRow(found, 0));
                all.computeIfAbsent(new AttemptId(found.getLong("attempt_id")), _ -> new ArrayList<>())
                        .add(row);
            }
            return all;
        }
    }
}
