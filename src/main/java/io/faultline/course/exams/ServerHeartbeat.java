package io.faultline.course.exams;

import io.faultline.coordination.Deployment;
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

/// Records when no server could write to the database. All servers move one shared timestamp, so a stop, a crash
/// and a database outage all leave the same gap, and none is left while another server is still working.
///
/// Every write is one conditional statement outside a transaction, so a server that freezes between two of them
/// holds no lock and cannot move the timestamp back. Servers that share a database measure by its clock, because a
/// difference between their own clocks would look like a gap.
@Component
public final class ServerHeartbeat {
    private static final Logger LOG = LoggerFactory.getLogger(ServerHeartbeat.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration LONGEST_GAP = Duration.ofSeconds(5);
    private static final String CURRENT_EXAMS = """
            from assignment a join course_class c on c.id = a.class_id
            where a.mode = 'EXAM' and a.taken_back_at is null and c.archived_at is null and c.deleted_at is null""";

    private record Reading(Instant lastBeat, Instant now) {
        Optional<Stoppages.Period> gap() {
            return now.isAfter(lastBeat.plus(LONGEST_GAP))
                    ? Optional.of(new Stoppages.Period(lastBeat, now))
                    : Optional.empty();
        }
    }

    private final JdbcClient sql;
    private final InstantSource clock;
    private final boolean usesDatabaseClock;

    ServerHeartbeat(JdbcClient sql, Deployment deployment, InstantSource clock) {
        this.sql = sql;
        this.clock = clock;
        this.usesDatabaseClock = deployment.shared();
    }

    /// To be called every second. It writes nothing on a server without a current exam.
    public void beat() {
        Optional<Reading> reading = read(clock.instant());
        Optional<Stoppages.Period> gap = reading.flatMap(Reading::gap);
        if (gap.isPresent()) {
            record(gap.get());
        } else if (reading.isPresent()) {
            advance(reading.get());
        } else if (hasExam()) {
            begin();
        }
    }

    private void begin() {
        String now = usesDatabaseClock ? "current_timestamp" : ":now";
        insertOnce(sql.sql("insert into server_heartbeat (id, beat_at) values (1, " + now + ")")
                .param("now", utc(clock.instant())));
    }

    private void advance(Reading reading) {
        if (reading.now().isBefore(reading.lastBeat().plus(INTERVAL))) {
            return;
        }
        String change = hasExam() ? "update server_heartbeat set beat_at = :now" : "delete from server_heartbeat";
        sql.sql(change + " where id = 1 and beat_at < :now")
                .param("now", utc(reading.now()))
                .update();
    }

    /// The first server to return decides when the gap ended, and any server can then move the heartbeat there.
    private void record(Stoppages.Period gap) {
        insertOnce(sql.sql("""
                        insert into server_downtime (started_at, ended_at)
                        select beat_at, cast(:end as timestamp with time zone) from server_heartbeat
                        where id = 1 and beat_at = :start""").param("start", utc(gap.start())).param("end", utc(gap.end())));
        sql.sql("""
                        update server_heartbeat
                        set beat_at = (select ended_at from server_downtime where started_at = :start)
                        where id = 1
                        and beat_at < (select ended_at from server_downtime where started_at = :start)""").param("start", utc(gap.start())).update();
    }

    private static void insertOnce(JdbcClient.StatementSpec insert) {
        try {
            insert.update();
        } catch (DuplicateKeyException concurrent) {
            LOG.debug("Another server has inserted this row", concurrent);
        }
    }

    /// Returns all downtime, including a gap that no heartbeat has ended yet.
    Stoppages downtime(Instant now) {
        // In this order, a gap that is being recorded is seen twice rather than not at all.
        List<Stoppages.Period> periods = new ArrayList<>();
        read(now).flatMap(Reading::gap).ifPresent(periods::add);
        periods.addAll(sql.sql("select started_at, ended_at from server_downtime")
                .query((row, _) -> new Stoppages.Period(
                        row.getObject("started_at", OffsetDateTime.class).toInstant(),
                        row.getObject("ended_at", OffsetDateTime.class).toInstant()))
                .list());
        return new Stoppages(periods);
    }

    private Optional<Reading> read(Instant serverTime) {
        return sql.sql("select beat_at, current_timestamp from server_heartbeat where id = 1")
                .query((row, _) -> new Reading(
                        row.getObject(1, OffsetDateTime.class).toInstant(),
                        usesDatabaseClock
                                ? row.getObject(2, OffsetDateTime.class).toInstant()
                                : serverTime))
                .optional();
    }

    private boolean hasExam() {
        // A scalar subquery and no row limit: otherwise PostgreSQL reads all past attempts instead of the index.
        return count("select count(*) " + CURRENT_EXAMS + " and a.released_at is null") > 0
                || count("select count(*) from attempt p where p.mode = 'EXAM' and p.handed_in_at is null"
                                + " and (select a.id " + CURRENT_EXAMS + " and a.id = (select t.assignment_id"
                                + " from assigned_attempt t where t.attempt_id = p.id and t.collected_at is null))"
                                + " is not null")
                        > 0;
    }

    private int count(String query) {
        return sql.sql(query).query(Integer.class).single();
    }

    private static OffsetDateTime utc(Instant time) {
        return time.atOffset(ZoneOffset.UTC);
    }
}
