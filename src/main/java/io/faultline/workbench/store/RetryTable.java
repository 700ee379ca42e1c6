package io.faultline.workbench.store;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.AttemptTry;
import java.util.ArrayList;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The table `attempt_retry`.
public final class RetryTable {
    private final JdbcClient sql;

    public RetryTable(JdbcClient sql) {
        this.sql = sql;
    }

    /// Returns all tries of the attempt that this try belongs to, in order.
    public List<AttemptTry> triesOf(AttemptId id) {
        long first = sql.sql("select first_id from attempt_retry where attempt_id = :id")
                .param("id", id.value())
                .query(Long.class)
                .optional()
                .orElse(id.value());
        List<AttemptTry> tries = new ArrayList<>(List.of(new AttemptTry(new AttemptId(first), 1, 0, SimTime.ZERO)));
        tries.addAll(sql.sql("""
                        select r.attempt_id, r.try_no, coalesce(s.try_no, 1) source_no, r.branched_micros
                        from attempt_retry r left join attempt_retry s on s.attempt_id = r.source_id
                        where r.first_id = :first order by r.try_no""")
                .param("first", first)
                .query((row, _) -> new AttemptTry(
                        new AttemptId(row.getLong("attempt_id")),
                        row.getInt("try_no"),
                        row.getInt("source_no"),
                        new SimTime(row.getLong("branched_micros"))))
                .list());
        return List.copyOf(tries);
    }

    /// Appends a try, which replaces the current one and takes over its drafts. Call this in a transaction.
    public void add(List<AttemptTry> earlier, AttemptId source, AttemptId retry, SimTime branchedAt) {
        long current = earlier.getLast().id().value();
        sql.sql("""
                        insert into attempt_retry (attempt_id, first_id, source_id, try_no, branched_micros)
                        values (?, ?, ?, ?, ?)""")
                .params(
                        retry.value(),
                        earlier.getFirst().id().value(),
                        source.value(),
                        earlier.size() + 1,
                        branchedAt.micros())
                .update();
        sql.sql("update attempt set replaced = true where id = ?")
                .param(current)
                .update();
        sql.sql("update answer_draft set attempt_id = ? where attempt_id = ?")
                .params(retry.value(), current)
                .update();
    }
}
