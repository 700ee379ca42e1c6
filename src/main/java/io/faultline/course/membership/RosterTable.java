package io.faultline.course.membership;

import io.faultline.account.person.PersonId;
import io.faultline.course.classes.ClassId;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Reads and writes who may join a class and sign in to it.
@Component
public final class RosterTable {

    private final JdbcClient sql;

    RosterTable(JdbcClient sql) {
        this.sql = sql;
    }

    /// Sets whether joining with the class code is refused, and returns whether that changed.
    public boolean setRosterOnly(ClassId id, boolean rosterOnly) {
        return sql.sql("update course_class set roster_only = ? where id = ? and roster_only <> ?")
                        .params(rosterOnly, id.value(), rosterOnly)
                        .update()
                > 0;
    }

    /// Returns the status of everybody who has a row in the class.
    public Map<PersonId, LearnerStatus> statuses(ClassId id) {
        var statuses = new LinkedHashMap<PersonId, LearnerStatus>();
        sql.sql("""
                select e.person_id, case
                    when e.left_at = e.withdrawn_at then 'WITHDRAWN'
                    when e.left_at is not null then 'REMOVED'
                    when exists (select 1 from external_identity x join lti_platform l on l.issuer = x.issuer
                        where x.person_id = p.id) then 'PLATFORM'
                    when exists (select 1 from external_identity x where x.person_id = p.id) then 'EXTERNAL'
                    when p.secret_hash = '' then 'NOT_SIGNED_IN'
                    else 'HAS_PHRASE' end
                from enrolment e join person p on p.id = e.person_id where e.class_id = ?""").param(id.value()).query(row -> {
            statuses.put(new PersonId(row.getLong(1)), LearnerStatus.valueOf(row.getString(2)));
        });
        return statuses;
    }

    public LearnerWork countWork(PersonId learner) {
        return sql.sql("""
                select count(t.attempt_id),
                    count(case when a.handed_in_at is null then t.attempt_id end),
                    count(case when t.attempt_id is null and not a.replaced then 1 end),
                    (select count(*) from workshop where owner_id = :learner)
                from attempt a left join assigned_attempt t on t.attempt_id = a.id where a.owner_id = :learner""")
                .param("learner", learner.value())
                .query((row, _) -> new LearnerWork(row.getInt(1), row.getInt(2), row.getInt(3), row.getInt(4)))
                .single();
    }

    /// Removes an enrolled or withdrawn learner, and returns false for any other.
    boolean remove(PersonId learner, Instant now) {
        return sql.sql("""
                        update enrolment set left_at = ?
                        where person_id = ? and (left_at is null or left_at = withdrawn_at)""")
                        .params(now.atOffset(ZoneOffset.UTC), learner.value())
                        .update()
                > 0;
    }

    /// Returns a removed learner to the state before: enrolled, or withdrawn.
    void undoRemoval(PersonId learner) {
        sql.sql("update enrolment set left_at = withdrawn_at where person_id = ?")
                .param(learner.value())
                .update();
    }

    void markMerged(PersonId merged, PersonId kept, Instant now) {
        sql.sql("update enrolment set merged_into = ?, left_at = coalesce(left_at, ?) where person_id = ?")
                .params(kept.value(), now.atOffset(ZoneOffset.UTC), merged.value())
                .update();
    }

    /// Shows a merged learner on the roster again, still as having left.
    void unmarkMerged(PersonId merged) {
        sql.sql("update enrolment set merged_into = null where person_id = ?")
                .param(merged.value())
                .update();
    }
}
