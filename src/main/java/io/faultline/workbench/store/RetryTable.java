package io.faultline.workbench.store;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.AttemptTry;
import io.faultline.workbench.model.UndoPoint;
import io.faultline.workbench.tries.TryChain;
import io.faultline.workbench.tries.TryOrigin;
import java.util.List;
import java.util.OptionalLong;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The tables `attempt_retry` and `attempt_undo_point`.
public final class RetryTable {
    private final JdbcClient sql;

    public RetryTable(JdbcClient sql) {
        this.sql = sql;
    }

    /// Returns the visible tries of the attempt that this try belongs to, in order.
    public List<AttemptTry> triesOf(AttemptId id) {
        return chainOf(id).visible();
    }

    public TryChain chainOf(AttemptId id) {
        long first = sql.sql("select first_id from attempt_retry where attempt_id = :id")
                .param("id", id.value())
                .query(Long.class)
                .optional()
                .orElse(id.value());
        List<TryOrigin> later = sql.sql("""
                        select attempt_id, source_id, branched_micros, undone_to_line from attempt_retry
                        where first_id = :first order by try_no""")
                .param("first", first)
                .query((row, _) -> {
                    long line = row.getLong("undone_to_line");
                    OptionalLong undone = row.wasNull() ? OptionalLong.empty() : OptionalLong.of(line);
                    return new TryOrigin(
                            new AttemptId(row.getLong("attempt_id")),
                            new AttemptId(row.getLong("source_id")),
                            new SimTime(row.getLong("branched_micros")),
                            undone);
                })
                .list();
        return new TryChain(new AttemptId(first), later);
    }

    /// Appends a try, which replaces the current one and takes over its drafts. Call this in a transaction.
    public void add(TryChain earlier, TryOrigin retry) {
        long current = earlier.current().value();
        sql.sql("""
                        insert into attempt_retry (attempt_id, first_id, source_id, try_no, branched_micros, undone_to_line)
                        values (?, ?, ?, ?, ?, cast(? as bigint))""")
                .param(retry.id().value())
                .param(earlier.first().value())
                .param(retry.source().value())
                .param(earlier.later().size() + 2)
                .param(retry.branchedAt().micros())
                .param(retry.isUndo() ? retry.undoneToLine().getAsLong() : null)
                .update();
        sql.sql("update attempt set replaced = true where id = ?")
                .param(current)
                .update();
        sql.sql("update answer_draft set attempt_id = ? where attempt_id = ?")
                .params(retry.id().value(), current)
                .update();
    }

    /// Returns the undo points of a try, oldest first.
    public List<UndoPoint> undoPoints(AttemptId id) {
        return sql.sql("""
                        select point_no, line_count, at_micros, typed_no from attempt_undo_point
                        where attempt_id = ? order by point_no""")
                .param(id.value())
                .query((row, _) ->
                        new UndoPoint(row.getLong(1), row.getLong(2), new SimTime(row.getLong(3)), row.getLong(4)))
                .list();
    }
}
