package io.faultline.course.exams;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Records when no server could write to the database. All servers move one shared timestamp, so a stop, a crash
/// and a database outage all leave the same gap, and none is left while another server is still working.
@Component
public final class ServerHeartbeat {

    private static final Logger LOG = LoggerFactory.getLogger(ServerHeartbeat.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration LONGEST_GAP = Duration.ofSeconds(5);

    private final JdbcClient sql;
    private final TransactionOperations transactions;
    private final InstantSource clock;

    ServerHeartbeat(JdbcClient sql, TransactionOperations transactions, InstantSource clock) {
        this.sql = sql;
        this.transactions = transactions;
        this.clock = clock;
    }

    /// To be called every second. It writes nothing on a server without a current exam.
    public void beat() {
        boolean needed = hasExam();
        boolean due = lastBeat("")
                .map(last -> !needed || !clock.instant().isBefore(last.plus(INTERVAL)))
                .orElse(needed);
        if (due) {
            try {
                transactions.executeWithoutResult(_ -> record(needed));
            } catch (DuplicateKeyException concurrent) {
                LOG.debug("Another server wrote the first heartbeat", concurrent);
            }
        }
    }

    private void record(boolean needed) {
        Optional<Instant> last = lastBeat(" for update");
        Instant now = clock.instant();
        if (last.filter(now::isBefore).isPresent()) {
            return; // another server has just written, or its clock is ahead
        }
        last.flatMap(beat -> gap(beat, now))
                .ifPresent(gap -> sql.sql("insert into server_downtime (started_at, ended_at) values (?, ?)")
                        .params(gap.start().atOffset(ZoneOffset.UTC), gap.end().atOffset(ZoneOffset.UTC))
                        .update());
        if (needed) {
            sql.sql(
                            last.isPresent()
                                    ? "update server_heartbeat set beat_at = ? where id = 1"
                                    : "insert into server_heartbeat (id, beat_at) values (1, ?)")
                    .param(now.atOffset(ZoneOffset.UTC))
                    .update();
        } else {
            sql.sql("delete from server_heartbeat").update();
        }
    }

    /// Returns all downtime, including a gap that no heartbeat has ended yet.
    Stoppages downtime(Instant now) {
        // In this order, a gap that is being recorded is seen twice rather than not at all.
        List<Stoppages.Period> periods = new ArrayList<>();
        lastBeat("").flatMap(beat -> gap(beat, now)).ifPresent(periods::add);
        periods.addAll(sql.sql("select started_at, ended_at from server_downtime")
                .query((row, _) -> new Stoppages.Period(
                        row.getObject("started_at", OffsetDateTime.class).toInstant(),
                        row.getObject("ended_at", OffsetDateTime.class).toInstant()))
                .list());
        return new Stoppages(periods);
    }

    private static Optional<Stoppages.Period> gap(Instant lastBeat, Instant now) {
        return now.isAfter(lastBeat.plus(LONGEST_GAP))
                ? Optional.of(new Stoppages.Period(lastBeat, now))
                : Optional.empty();
    }

    private Optional<Instant> lastBeat(String lock) {
        return sql.sql("select beat_at from server_heartbeat where id = 1" + lock)
                .query(OffsetDateTime.class)
                .optional()
                .map(OffsetDateTime::toInstant);
    }

    private boolean hasExam() {
        return sql.sql("""
                        select a.id from assignment a join course_class c on c.id = a.class_id
                        where a.mode = 'EXAM' and a.taken_back_at is null and c.archived_at is null
                          and c.deleted_at is null and (a.released_at is null or exists (
                            select 1 from assigned_attempt t join attempt p on p.id = t.attempt_id
                            where t.assignment_id = a.id and t.collected_at is null and p.handed_in_at is null))
                        fetch first 1 rows only""").query(Long.class).optional().isPresent();
    }
}
