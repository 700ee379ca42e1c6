package io.faultline.course.exams;

import io.faultline.account.person.PersonId;
import io.faultline.course.classes.ClassId;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Finds out who has an exam now, for priority on a busy server. It grants no access, so its dates are generous.
@Component
public final class CurrentExams {
    /// Learners sign in before the exam opens.
    private static final Duration BEFORE = Duration.ofMinutes(30);
    /// Extra time, pauses and downtime postpone the closing date.
    private static final Duration AFTER = Duration.ofHours(4);

    private static final String QUERY = """
            select count(*) from assignment a join course_class c on c.id = a.class_id
            where a.mode = 'EXAM' and a.taken_back_at is null and c.archived_at is null and c.deleted_at is null
              and ((a.released_at is null and a.removed_at is null and a.opens_at <= :soon
                    and (a.closes_at is null or a.closes_at > :recently or exists (
                        select 1 from assignment_allowance w where w.assignment_id = a.id
                          and a.closes_at + w.extra_minutes * interval '1' minute > :recently)))
                or exists (select 1 from exam_make_up m
                    where m.assignment_id = a.id and m.opens_at <= :soon and m.closes_at > :recently)
                or exists (select 1 from assigned_attempt t where t.assignment_id = a.id and t.collected_at is null
                    and (select p.handed_in_at from attempt p where p.id = t.attempt_id) is null))
            """;
    private static final String OF_LEARNER =
            " and a.class_id in (select e.class_id from enrolment e where e.person_id = :person and e.left_at is null)";

    private final JdbcClient sql;
    private final InstantSource clock;

    CurrentExams(JdbcClient sql, InstantSource clock) {
        this.sql = sql;
        this.clock = clock;
    }

    /// Returns whether any class has an exam that is open, about to open, or still being taken.
    public boolean exist() {
        return hasRows(sql.sql(QUERY));
    }

    /// Returns whether the class of a learner has such an exam.
    public boolean existFor(PersonId learner) {
        return hasRows(sql.sql(QUERY + OF_LEARNER).param("person", learner.value()));
    }

    /// Returns whether a class has such an exam.
    public boolean existIn(ClassId id) {
        return hasRows(sql.sql(QUERY + " and a.class_id = :id").param("id", id.value()));
    }

    private boolean hasRows(JdbcClient.StatementSpec query) {
        var now = clock.instant().atOffset(ZoneOffset.UTC);
        return query.param("soon", now.plus(BEFORE))
                        .param("recently", now.minus(AFTER))
                        .query(Long.class)
                        .single()
                > 0;
    }
}
