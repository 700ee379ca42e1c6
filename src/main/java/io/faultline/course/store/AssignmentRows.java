package io.faultline.course.store;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentKind;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.PinnedLab;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.classes.ClassId;
import io.faultline.lab.Mode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Reads the rows of the tables `assignment` and `assignment_allowance`.
@NullMarked
final class AssignmentRows {

    static final String COLUMNS = """
            select a.id, a.class_id, a.title, a.lab_id, a.lab_revision, a.lab_hash, a.possible, a.mode, a.opens_at,
            a.due_at, a.closes_at, a.attempts, a.factors, a.late_percent, a.seed_kind, a.weight, a.canvas_id,
            a.released_at, a.rubrics, a.assignment_kind, a.exam_id from assignment a
            """;

    private AssignmentRows() {}

    static Allowance allowance(ResultSet row, int number) throws SQLException {
        int most = row.getInt("attempts");
        Optional<Integer> attempts = row.wasNull() ? Optional.empty() : Optional.of(most);
        return new Allowance(
                new PersonId(row.getLong("learner_id")),
                row.getInt("extra_minutes"),
                attempts,
                row.getString("reason"));
    }

    static Assignment assignment(ResultSet row, int number) throws SQLException {
        var percent = row.getBigDecimal("late_percent");
        return new Assignment(
                new AssignmentId(row.getLong("id")),
                new ClassId(row.getLong("class_id")),
                row.getString("title"),
                new PinnedLab(
                        row.getString("lab_id"),
                        row.getInt("lab_revision"),
                        row.getString("lab_hash"),
                        row.getInt("possible")),
                Mode.valueOf(row.getString("mode")),
                new Dates(instant(row, "opens_at").orElseThrow(), instant(row, "due_at"), instant(row, "closes_at")),
                new AttemptRule(row.getInt("attempts"), factors(row.getString("factors"))),
                percent == null ? new LateRule.NotAccepted() : new LateRule.PerDay(percent.doubleValue()),
                SeedKind.valueOf(row.getString("seed_kind")),
                row.getBigDecimal("weight"),
                row.getString("canvas_id"),
                instant(row, "released_at"),
                RubricJson.read(row.getString("rubrics")),
                AssignmentKind.valueOf(row.getString("assignment_kind")),
                Optional.ofNullable(row.getObject("exam_id", Long.class)).map(AssignmentId::new));
    }

    private static List<Double> factors(String text) {
        return Arrays.stream(text.split(" ")).map(Double::valueOf).toList();
    }

    private static Optional<Instant> instant(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getObject(column, OffsetDateTime.class)).map(OffsetDateTime::toInstant);
    }
}
