package io.faultline.course.grades;

import io.faultline.workbench.model.AttemptId;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// How many learners did not get full points for one check of an assignment.
///
/// @param failed learners with less than full points, after manual scores and overrides
/// @param graded learners who have a score for the check
/// @param waiting learners whose answer has not been graded; they are in neither of the other numbers
public record TaskFailures(String check, int failed, int graded, int waiting) {

    /// Returns the checks that are worth points, the highest share of failures first, then in the order of the lab.
    ///
    /// Each enrolled learner contributes the submitted attempt that the grade comes from. A learner whose final
    /// grade is overridden has no such attempt.
    public static List<TaskFailures> of(List<GradeRow> rows) {
        return of(rows, _ -> Optional.empty());
    }

    /// Returns the same, but counts an attempt under the name of its group, such as the cause of an incident.
    public static List<TaskFailures> of(List<GradeRow> rows, Function<AttemptId, Optional<String>> group) {
        var byCheck = new LinkedHashMap<String, TaskFailures>();
        rows.stream()
                .filter(row -> row.learner().isIn() && row.award().isEmpty())
                .flatMap(row -> row.counting().filter(AttemptGrade::isHandedIn).stream())
                .flatMap(attempt -> {
                    Optional<String> name = group.apply(attempt.attempt().id());
                    return attempt.sheet().checks().stream()
                            .filter(line -> line.result().possible() > 0)
                            .map(line -> ofLine(name.orElse(line.result().check()), line));
                })
                .forEach(task -> byCheck.merge(task.check(), task, TaskFailures::plus));
        return byCheck.values().stream()
                .sorted(Comparator.comparingDouble(TaskFailures::share).reversed())
                .toList();
    }

    /// Returns the share of graded learners who failed, from 0 to 1.
    public double share() {
        return graded == 0 ? 0 : (double) failed / graded;
    }

    private static TaskFailures ofLine(String check, CheckLine line) {
        if (line.isWaiting()) {
            return new TaskFailures(check, 0, 0, 1);
        }
        boolean failed =
                line.counts().compareTo(BigDecimal.valueOf(line.result().possible())) < 0;
        return new TaskFailures(check, failed ? 1 : 0, 1, 0);
    }

    private TaskFailures plus(TaskFailures other) {
        return new TaskFailures(check, failed + other.failed, graded + other.graded, waiting + other.waiting);
    }
}
