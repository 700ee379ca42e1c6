package io.faultline.course.exams;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.store.AssignmentTables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Finds the learners who have submitted a part of a final exam, and can still start another in the same sitting.
/// The exam's restrictions hold for them as if that part were open.
@NullMarked
@Component
final class UnfinishedFinalExams {

    private static final String QUERY = """
            select t.learner_id, t.attempt_id, t.assignment_id, t.sitting, b.id as next_id,
                a.released_at is not null as released
            from assignment a
            join course_class c on c.id = a.class_id and c.closed_at is null
            join assigned_attempt t on t.assignment_id = a.id
            join assignment b on b.exam_id = a.exam_id
            where a.removed_at is null and t.learner_id = any(:ids)
              and (a.released_at is null or exists (select 1 from exam_make_up m
                where m.assignment_id = a.exam_id and m.learner_id = t.learner_id and m.sitting = t.sitting))
              and (select p.handed_in_at from attempt p where p.id = t.attempt_id) is not null
              and not exists (select 1 from assigned_attempt u
                where u.assignment_id = b.id and u.learner_id = t.learner_id and u.sitting = t.sitting)""";

    /// A submitted part, with one that has not been started.
    record Part(long learnerId, long attemptId, long assignmentId, int sitting, long nextId, boolean released) {}

    private final JdbcClient sql;
    private final AssignmentTables assignments;
    private final ExamSchedules schedules;

    UnfinishedFinalExams(JdbcClient sql, AssignmentTables assignments, ExamSchedules schedules) {
        this.sql = sql;
        this.assignments = assignments;
        this.schedules = schedules;
    }

    /// Returns the submitted parts by learner, with a few queries for each assignment.
    Map<Long, List<Part>> find(List<Long> learners) {
        List<Part> parts = sql.sql(QUERY)
                .param("ids", learners.toArray(Long[]::new))
                .query(Part.class)
                .list();
        Map<Long, BiPredicate<PersonId, Integer>> canStart = new HashMap<>();
        return parts.stream()
                .filter(part -> canStart.computeIfAbsent(part.nextId(), this::whoCanStart)
                        .test(new PersonId(part.learnerId()), part.sitting()))
                .collect(Collectors.groupingBy(Part::learnerId));
    }

    /// Tests whether a learner can start a part in a sitting.
    private BiPredicate<PersonId, Integer> whoCanStart(long assignment) {
        var id = new AssignmentId(assignment);
        Optional<ExamSchedule> schedule = assignments.find(id).map(schedules::of);
        Map<PersonId, Allowance> allowances =
                assignments.allowances(id).stream().collect(Collectors.toMap(Allowance::learner, Function.identity()));
        return (learner, sitting) -> schedule.filter(one -> one.nextSitting(learner) == sitting
                        && one.canStart(learner, Optional.ofNullable(allowances.get(learner)), 0))
                .isPresent();
    }
}
