package io.faultline.course;

import io.faultline.course.store.AssignedAttempts;
import io.faultline.lab.Mode;
import io.faultline.workbench.Givens;
import io.faultline.workbench.model.AttemptId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Attempts at assignments are no practice, and an exam tells its learners nothing before its grades are released.
@Component
final class GivenAttempts implements Givens {

    private final JdbcClient sql;

    GivenAttempts(JdbcClient sql) {
        this.sql = sql;
    }

    @Override
    public Set<AttemptId> of(Collection<AttemptId> attempts) {
        if (attempts.isEmpty()) {
            return Set.of();
        }
        return new HashSet<>(sql.sql("""
                        select t.attempt_id from assigned_attempt t join assignment a on a.id = t.assignment_id
                        where t.attempt_id = any(:ids) and a.taken_back_at is null""")
                .param("ids", attempts.stream().map(AttemptId::value).toArray(Long[]::new))
                .query((row, number) -> new AttemptId(row.getLong("attempt_id")))
                .list());
    }

    @Override
    public Optional<String> findTitle(AttemptId attempt) {
        return sql.sql("""
                        select a.title from assigned_attempt t join assignment a on a.id = t.assignment_id
                        where t.attempt_id = ? and a.taken_back_at is null""").param(attempt.value()).query(String.class).optional();
    }

    @Override
    public boolean isUngraded(AttemptId attempt) {
        return sql.sql("""
                        select 1 from assigned_attempt t join assignment a on a.id = t.assignment_id
                        where t.attempt_id = ? and a.assignment_kind = 'PRACTICE'""")
                .param(attempt.value())
                .query(Integer.class)
                .optional()
                .isPresent();
    }

    @Override
    public Set<String> findExcludedChecks(AttemptId attempt) {
        return sql.sql("""
                        select j.excluded from regrade_job j where j.lasting and j.excluded <> '' and j.id = (
                            select max(k.id) from regrade_job k join assigned_attempt t on t.assignment_id = k.assignment_id
                            where t.attempt_id = ? and k.state = 'PUBLISHED')""")
                .param(attempt.value())
                .query(String.class)
                .optional()
                .map(ids -> Set.copyOf(List.of(ids.split(" ", -1))))
                .orElse(Set.of());
    }

    @Override
    public void replace(AttemptId current, AttemptId retry) {
        new AssignedAttempts(sql).replace(current, retry);
    }

    @Override
    public boolean isReleased(AttemptId attempt) {
        return sql.sql("""
                        select count(*) from assigned_attempt a join assignment g on g.id = a.assignment_id
                        where a.attempt_id = :id and g.released_at is not null""").param("id", attempt.value()).query(Integer.class).single() > 0;
    }

    @Override
    public boolean isWithheld(AttemptId attempt) {
        return sql.sql("""
                        select count(*) from assigned_attempt a join assignment g on g.id = a.assignment_id
                        where a.attempt_id = :id and g.mode = :exam and g.released_at is null
                        and g.taken_back_at is null""")
                        .param("id", attempt.value())
                        .param("exam", Mode.EXAM.name())
                        .query(Integer.class)
                        .single()
                > 0;
    }
}
