package io.faultline.workbench.store;

import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.Written;
import io.faultline.workbench.store.AcknowledgedWork.Position;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Checks that the database still has what it acknowledged, and writes again what it has lost. The caller has
/// locked the leases of the attempts in the current transaction.
public final class JournalRepair {
    private static final Logger LOG = LoggerFactory.getLogger(JournalRepair.class);

    /// A standby has a prefix of the commits, so the newest rows stand for all. Scalar subqueries keep PostgreSQL
    /// from hashing whole tables.
    private static final String FIND_BEHIND = """
            select p.id
            from unnest(cast(? as bigint array), cast(? as bigint array), cast(? as bigint array),
                        cast(? as bigint array), cast(? as bigint array)) p (id, seq, mark_no, at_micros, typed_no)
            where (p.seq > 0 and (select 1 from attempt_line l where l.attempt_id = p.id and l.seq = p.seq) is null)
               or (p.mark_no > 0 and (select 1 from attempt_mark m
                       where m.attempt_id = p.id and m.mark_no = p.mark_no and m.at_micros >= p.at_micros) is null)
               or (p.typed_no > 0 and (select 1 from attempt_typed t
                       where t.attempt_id = p.id and t.typed_no = p.typed_no) is null)""";

    private final JdbcClient sql;
    private final JournalTables tables;

    JournalRepair(JdbcClient sql, JournalTables tables) {
        this.sql = sql;
        this.tables = tables;
    }

    /// Checks the previous commit of each attempt with one query, and repairs the journals that lack it.
    void ensureStored(List<AcknowledgedWork> attempts) {
        if (attempts.isEmpty()) {
            return;
        }
        List<Position> positions =
                attempts.stream().map(AcknowledgedWork::position).toList();
        Set<Long> behind = sql.sql(FIND_BEHIND)
                .param(column(positions, Position::attempt))
                .param(column(positions, Position::line))
                .param(column(positions, Position::mark))
                .param(column(positions, Position::markMicros))
                .param(column(positions, Position::typed))
                .query((row, _) -> row.getLong(1))
                .set();
        attempts.stream()
                .filter(work -> behind.contains(work.attempt().value()))
                .forEach(this::rewrite);
    }

    private static Long[] column(List<Position> positions, Function<Position, Long> value) {
        return positions.stream().map(value).toArray(Long[]::new);
    }

    /// Writes what the database lacks of an attempt.
    ///
    /// @throws org.springframework.dao.DuplicateKeyException if other lines have taken the place of missing ones
    public void rewrite(AcknowledgedWork work) {
        AttemptId attempt = work.attempt();
        Written stored = tables.written(attempt);
        List<ConsoleEntry> newest = tables.typed(attempt, 1);
        // Another server may have run the clock without the missing lines.
        sql.sql("delete from attempt_mark where attempt_id = ?")
                .param(attempt.value())
                .update();
        tables.write(work.writesToComplete(
                stored, newest.isEmpty() ? 0 : newest.getFirst().number()));
        LOG.warn(
                "The database lost acknowledged changes of attempt {}, including {} commands or answers; writing them"
                        + " again. Other data may be lost too. Use synchronous replication.",
                attempt,
                work.missingFrom(stored).size());
    }
}
