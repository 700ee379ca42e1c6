package io.faultline.course.exams;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassId;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.AssignmentTables;
import io.faultline.lab.Mode;
import io.faultline.workbench.model.AttemptId;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Finds out whether learners could use the correct answers of a lab in a graded attempt.
@Component
public final class GradedRetries {
    private static final String OPENED = """
            select a.id from assignment a join course_class c on c.id = a.class_id
            where a.lab_id = ? and a.opens_at <= ? and a.removed_at is null and a.taken_back_at is null
              and a.assignment_kind <> 'PRACTICE'
              and c.archived_at is null and c.deleted_at is null and\s""";

    private final JdbcClient sql;
    private final AssignmentTables assignments;
    private final AssignedAttempts attempts;
    private final ExamSchedules schedules;
    private final InstantSource clock;

    GradedRetries(
            JdbcClient sql,
            AssignmentTables assignments,
            AssignedAttempts attempts,
            ExamSchedules schedules,
            InstantSource clock) {
        this.sql = sql;
        this.assignments = assignments;
        this.attempts = attempts;
        this.schedules = schedules;
        this.clock = clock;
    }

    /// Returns whether a learner can start or continue a graded attempt at a lab, other than the viewed one.
    boolean existFor(PersonId learner, String lab, AttemptId viewed) {
        String enrolled = "c.id in (select class_id from enrolment where person_id = ? and left_at is null)";
        for (Assignment assignment : findOpened(lab, enrolled, learner.value())) {
            List<AssignedAttempt> used = attempts.of(assignment.id(), learner);
            if (assignment.mode() == Mode.EXAM
                    && used.stream().noneMatch(one -> one.id().equals(viewed))) {
                continue; // The settings of an exam decide whether its lab is available elsewhere.
            }
            var allowance = assignments.allowance(assignment.id(), learner);
            var open = attempts.unsubmitted(assignment.id(), learner)
                    .filter(one -> !one.id().equals(viewed));
            if (canWork(schedules.of(assignment, learner), learner, allowance, used.size(), open.isPresent())) {
                return true;
            }
        }
        return false;
    }

    /// Returns whether anybody in a class who has started an assignment of a lab can start or continue a retry.
    public boolean existIn(ClassId classId, String lab) {
        return findOpened(lab, "c.id = ?", classId.value()).stream().anyMatch(this::canBeRetried);
    }

    private boolean canBeRetried(Assignment assignment) {
        ExamSchedule schedule = schedules.of(assignment);
        Map<PersonId, Allowance> allowances = assignments.allowances(assignment.id()).stream()
                .collect(Collectors.toMap(Allowance::learner, Function.identity()));
        Map<PersonId, Integer> used = attempts.of(assignment.id()).stream()
                .collect(Collectors.toMap(AssignedAttempt::learner, _ -> 1, Integer::sum));
        Set<PersonId> retrying = attempts.unsubmitted(assignment.id()).stream()
                .filter(attempt -> attempt.number() > 1)
                .map(AssignedAttempt::learner)
                .collect(Collectors.toSet());
        List<PersonId> enrolled = sql.sql("select person_id from enrolment where class_id = ? and left_at is null")
                .param(assignment.classId().value())
                .query((row, _) -> new PersonId(row.getLong(1)))
                .list();
        return enrolled.stream()
                .filter(used::containsKey)
                .anyMatch(learner -> canWork(
                        schedule,
                        learner,
                        Optional.ofNullable(allowances.get(learner)),
                        used.getOrDefault(learner, 0),
                        retrying.contains(learner)));
    }

    private static boolean canWork(
            ExamSchedule schedule, PersonId learner, Optional<Allowance> allowance, int used, boolean inProgress) {
        return inProgress
                ? schedule.beforeStart(learner, allowance).closedSince().isEmpty()
                : schedule.canStart(learner, allowance, used);
    }

    private List<Assignment> findOpened(String lab, String classCondition, long parameter) {
        List<AssignmentId> ids = sql.sql(OPENED + classCondition)
                .params(lab, clock.instant().atOffset(ZoneOffset.UTC), parameter)
                .query((row, _) -> new AssignmentId(row.getLong(1)))
                .list();
        return ids.stream().flatMap(id -> assignments.find(id).stream()).toList();
    }
}
