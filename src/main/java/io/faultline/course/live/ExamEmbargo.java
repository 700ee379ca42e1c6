package io.faultline.course.live;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassId;
import io.faultline.course.exams.ExamSchedule;
import io.faultline.course.exams.ExamSchedules;
import io.faultline.course.exams.GradedRetries;
import io.faultline.course.store.AssignmentTables;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Decides whether an exam forbids showing the questions and answers of a lab. Exams on that lab count in every
/// class of the server. In the class itself, any running exam counts, because it may use a copy of the lab.
@Component
final class ExamEmbargo {

    /// Selects the exam attempts `t` that are being sat, with their assignments `a`.
    static final String OPEN_ATTEMPTS = """
            from attempt p join assigned_attempt t on t.attempt_id = p.id
            join assignment a on a.id = t.assignment_id join course_class c on c.id = a.class_id
            where p.mode = 'EXAM' and p.handed_in_at is null and t.collected_at is null
                and a.taken_back_at is null and c.archived_at is null and c.deleted_at is null""";

    private final JdbcClient sql;
    private final AssignmentTables assignments;
    private final ExamSchedules schedules;
    private final GradedRetries retries;
    private final InstantSource clock;

    ExamEmbargo(
            JdbcClient sql,
            AssignmentTables assignments,
            ExamSchedules schedules,
            GradedRetries retries,
            InstantSource clock) {
        this.retries = retries;
        this.sql = sql;
        this.assignments = assignments;
        this.schedules = schedules;
        this.clock = clock;
    }

    /// Returns why the answers must stay hidden, without naming anything of another class.
    Optional<String> findReason(ClassId classId, AnswerSource source) {
        // In this order, a learner who starts their last attempt in between is found by one of the two checks.
        for (Assignment exam : findExams(source.lab())) {
            boolean opened = !clock.instant().isBefore(exam.dates().opensAt());
            boolean charted = source.assignment().equals(Optional.of(exam.id()));
            if ((opened || charted || exam.isReleased()) && canBeStarted(exam)) {
                return Optional.of(
                        exam.classId().equals(classId)
                                ? "Answers are hidden while learners can still start the exam “" + exam.title() + "”."
                                : "Answers are hidden while another class can start an exam on this lab.");
            }
        }
        Set<ClassId> sitting = sql.sql(
                        "select distinct a.class_id " + OPEN_ATTEMPTS + " and (a.class_id = ? or a.lab_id = ?)")
                .params(classId.value(), source.lab())
                .query((row, _) -> new ClassId(row.getLong(1)))
                .set();
        if (sitting.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                sitting.contains(classId)
                        ? "Answers are hidden while a learner of this class is sitting an exam."
                        : "Answers are hidden while another class is sitting an exam on this lab.");
    }

    /// Removes from a chart which answers are correct, while a learner of the class has a graded retry of its lab.
    AnswerChart disclose(ClassId classId, AnswerSource source, AnswerChart chart) {
        return retries.existIn(classId, source.lab()) ? chart.withoutResults() : chart;
    }

    private List<Assignment> findExams(String lab) {
        List<AssignmentId> ids = sql.sql("""
                        select a.id from assignment a join course_class c on c.id = a.class_id
                        where a.mode = 'EXAM' and a.lab_id = ? and a.removed_at is null and a.taken_back_at is null
                            and c.archived_at is null and c.deleted_at is null and (a.released_at is null
                                or exists (select 1 from exam_make_up m where m.assignment_id = coalesce(a.exam_id, a.id)))
                        order by a.id""")
                .param(lab)
                .query((row, _) -> new AssignmentId(row.getLong(1)))
                .list();
        return ids.stream().flatMap(id -> assignments.find(id).stream()).toList();
    }

    /// Ignores the attempts that were used: while an exam is open, somebody may still join the class and start it.
    private boolean canBeStarted(Assignment exam) {
        ExamSchedule schedule = schedules.of(exam);
        Map<PersonId, Allowance> allowances = assignments.allowances(exam.id()).stream()
                .collect(Collectors.toMap(Allowance::learner, Function.identity()));
        List<PersonId> learners = sql.sql("select person_id from enrolment where class_id = ? and left_at is null")
                .param(exam.classId().value())
                .query((row, _) -> new PersonId(row.getLong(1)))
                .list();
        return learners.stream().anyMatch(id -> schedule.canStart(id, Optional.ofNullable(allowances.get(id)), 0));
    }
}
