package io.faultline.course.exams;

import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.OpenExam;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.core.simple.JdbcClient;

/// An assignment that can restrict what learners and guests may open.
@NullMarked
record RestrictionSource(
        long id,
        long classId,
        String lab,
        String title,
        boolean withholds,
        boolean makeUpRunning,
        boolean finalRunning,
        boolean others,
        boolean advisor,
        boolean sandbox) {

    private static final String SOURCES = """
            select a.id, a.class_id, a.lab_id, a.title, s.close_advisor, s.close_sandbox,
                (a.exam_id is not null and (a.released_at is null and a.opens_at <= :now or exists (
                    select 1 from exam_make_up m where m.assignment_id = a.exam_id and m.sitting is not null
                ))) as final_running,
                (a.removed_at is null and coalesce(s.close_other_attempts, true)) as close_others,
                (a.released_at is null and coalesce(s.withhold_lab, true)
                    and (a.exam_id is null or a.opens_at <= :now)
                    and (not c.copied or exists (select 1 from assignment b
                        where b.class_id = c.id and b.taken_back_at is null and b.opens_at <= :now))) as withholds,
                (coalesce(s.withhold_lab, true) and (exists (
                    select 1 from exam_make_up m
                    where m.assignment_id = a.exam_id and m.sitting is not null and m.closes_at > :now
                ) or exists (
                    select 1 from assigned_attempt t where t.assignment_id = a.id and t.make_up_closes_at > :now
                        and (select p.handed_in_at from attempt p where p.id = t.attempt_id) is null
                ))) as make_up_running
            from assignment a join course_class c on c.id = a.class_id
                left join exam_settings s on s.assignment_id = a.id
            where a.taken_back_at is null and c.archived_at is null and c.deleted_at is null
                and a.assignment_kind <> 'FINAL_EXAM' and (a.mode = 'EXAM' or (s.withhold_lab and a.released_at is null))
            order by a.id""";

    static List<RestrictionSource> findAll(JdbcClient sql, Instant now) {
        return sql.sql(SOURCES)
                .param("now", now.atOffset(ZoneOffset.UTC))
                .query((row, _) -> new RestrictionSource(
                        row.getLong("id"),
                        row.getLong("class_id"),
                        row.getString("lab_id"),
                        row.getString("title"),
                        row.getBoolean("withholds"),
                        row.getBoolean("make_up_running"),
                        row.getBoolean("final_running"),
                        row.getBoolean("close_others"),
                        row.getBoolean("close_advisor"),
                        row.getBoolean("close_sandbox")))
                .list();
    }

    OpenExam toExam(AttemptId attempt) {
        return new OpenExam(attempt, lab, title, others, false, false);
    }

    OpenExam toExam(UnfinishedFinalExams.Part submitted) {
        return new OpenExam(new AttemptId(submitted.attemptId()), lab, title, others, true, submitted.released());
    }
}
