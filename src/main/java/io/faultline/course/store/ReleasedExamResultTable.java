package io.faultline.course.store;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.grades.FinalExamResult.Outcome;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.LearnerGrade;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The table `released_exam_result`: the results of final exams that were released before migration V0064.
@NullMarked
@Component
public final class ReleasedExamResultTable {

    /// The points and outcome of a learner's first sitting.
    ///
    /// @param partPoints from [#describe]
    public record Result(String partPoints, BigDecimal points, Outcome outcome) {

        /// Returns whether none of the parts has changed.
        public boolean holdsFor(List<LearnerGrade> sitting) {
            return partPoints.equals(describe(sitting));
        }

        public GradeCell cell() {
            return new GradeCell(GradeCell.Status.GRADED, Optional.of(points), Optional.of(outcome));
        }

        /// Returns what each part counts, as text to compare.
        public static String describe(List<LearnerGrade> sitting) {
            return sitting.stream()
                    .map(part -> part.cell()
                            .countedPoints()
                            .map(counted -> counted.stripTrailingZeros().toPlainString())
                            .orElse("-"))
                    .collect(Collectors.joining(" "));
        }
    }

    private final JdbcClient sql;

    ReleasedExamResultTable(JdbcClient sql) {
        this.sql = sql;
    }

    public Map<PersonId, Result> find(AssignmentId exam) {
        Map<PersonId, Result> results = new HashMap<>();
        sql.sql("select * from released_exam_result where assignment_id = ? and points is not null")
                .param(exam.value())
                .query(row -> {
                    results.put(
                            new PersonId(row.getLong("learner_id")),
                            new Result(
                                    row.getString("part_points"),
                                    row.getBigDecimal("points"),
                                    Outcome.valueOf(row.getString("outcome"))));
                });
        return results;
    }

    /// Returns the learners whose rows the migration has left to be filled in, by exam.
    public Map<AssignmentId, List<PersonId>> findEmpty() {
        Map<AssignmentId, List<PersonId>> learners = new HashMap<>();
        sql.sql("select assignment_id, learner_id from released_exam_result where points is null")
                .query(row -> {
                    learners.computeIfAbsent(new AssignmentId(row.getLong(1)), _ -> new ArrayList<>())
                            .add(new PersonId(row.getLong(2)));
                });
        return learners;
    }

    /// Fills in a row, unless another server has.
    public void fillIn(AssignmentId exam, PersonId learner, Result result) {
        sql.sql("""
                update released_exam_result set part_points = ?, points = ?, outcome = ?
                where assignment_id = ? and learner_id = ? and points is null""")
                .params(result.partPoints(), result.points(), result.outcome().name(), exam.value(), learner.value())
                .update();
    }

    public void deleteEmpty() {
        sql.sql("delete from released_exam_result where points is null").update();
    }
}
