package io.faultline.workbench.store;

import io.faultline.advisor.Claim;
import io.faultline.advisor.drools.Listener;
import io.faultline.coordination.ChangeFeed;
import io.faultline.coordination.Deployment;
import io.faultline.workbench.model.AttemptId;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The tables `attempt_lease` and `server_lease`. All times are the database's. Every change is one statement, so a
/// server that freezes outside a transaction holds no lock.
public final class PostgresAttemptLeases implements AttemptLeases {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresAttemptLeases.class);
    private static final String WRITTEN = "attempt-written";
    private static final String SUPERSEDED = "attempt-lease";
    private static final int IDS_PER_NOTIFICATION = 300;
    /// A lease has its own expiry until its first renewal, and from then on that of its server.
    private static final String IS_CURRENT = """
            (lease.expires_at >= clock_timestamp() and (isfinite(lease.expires_at) or exists (
                select from server_lease holder
                where holder.server_id = lease.server_id and holder.expires_at >= clock_timestamp())))""";

    private static final RowMapper<AttemptLease> LEASE =
            (row, _) -> new AttemptLease(new AttemptId(row.getLong("attempt_id")), row.getLong("token"));

    private final JdbcClient sql;
    private final Deployment server;
    private final ChangeFeed feed;

    public PostgresAttemptLeases(JdbcClient sql, Deployment server, ChangeFeed feed) {
        this.sql = sql;
        this.server = server;
        this.feed = feed;
    }

    @Override
    public Optional<AttemptLease> acquire(AttemptId attempt, Claim claim) {
        Optional<AttemptLease> acquired = sql.sql("""
                        insert into attempt_lease as lease (attempt_id, token, server_id, expires_at)
                        select id, 1, ?, clock_timestamp() + ? * interval '1 second' from attempt where id = ?
                        on conflict (attempt_id) do update
                        set token = lease.token + 1, server_id = excluded.server_id,
                            expires_at = excluded.expires_at, owner_since = null
                        where ? or lease.server_id is null or lease.server_id = excluded.server_id
                            or not\s""" + IS_CURRENT + " returning attempt_id, token")
                .params(server.serverId(), server.lease().toSeconds(), attempt.value(), claim == Claim.PREEMPT)
                .query(LEASE)
                .optional();
        acquired.ifPresent(this::announceSuperseded);
        return acquired;
    }

    private void announceSuperseded(AttemptLease by) {
        if (by.token() > 1) {
            feed.publish(SUPERSEDED, by.attempt().value() + "," + by.token());
        }
    }

    @Override
    public boolean isHeldElsewhere(AttemptId attempt) {
        return sql.sql("select exists (select from attempt_lease lease where attempt_id = ? and server_id <> ? and "
                        + IS_CURRENT + ")")
                .params(attempt.value(), server.serverId())
                .query(Boolean.class)
                .single();
    }

    /// The lock is exclusive, so a retry also waits for an earlier commit of this server whose outcome is unknown.
    @Override
    public Set<AttemptLease> fence(Collection<AttemptLease> leases) {
        return lost(leases, " order by attempt_id for no key update");
    }

    @Override
    public Set<AttemptLease> findLost(Collection<AttemptLease> leases) {
        return lost(leases, "");
    }

    private Set<AttemptLease> lost(Collection<AttemptLease> leases, String locking) {
        var lost = new HashSet<>(leases);
        if (!lost.isEmpty()) {
            sql.sql("select attempt_id, token from attempt_lease where attempt_id = any(?) and server_id = ?" + locking)
                    .param(attemptsOf(leases))
                    .param(server.serverId())
                    .query(LEASE)
                    .list()
                    .forEach(lost::remove);
        }
        return lost;
    }

    /// A row that is locked is left for the next renewal, so that this never waits and cannot deadlock.
    @Override
    public Set<AttemptLease> renew(Map<AttemptLease, Optional<Instant>> ownersSince) {
        if (ownersSince.isEmpty()) {
            return Set.of();
        }
        List<AttemptLease> leases = List.copyOf(ownersSince.keySet());
        long[] sinceMillis = leases.stream()
                .mapToLong(lease -> ownersSince
                        .getOrDefault(lease, Optional.empty())
                        .map(Instant::toEpochMilli)
                        .orElse(0L))
                .toArray();
        renewServer();
        // A lease that this server no longer holds in memory gets its own expiry again.
        sql.sql("""
                        with changed as materialized (
                            select lease.attempt_id, held.token, to_timestamp(nullif(held.since, 0) / 1000.0) as since
                            from attempt_lease lease left join unnest(?, ?, ?) held (attempt_id, token, since)
                                on lease.attempt_id = held.attempt_id and lease.token = held.token
                            where lease.server_id = ? and (isfinite(lease.expires_at) = (held.token is not null)
                                or lease.owner_since is distinct from to_timestamp(nullif(held.since, 0) / 1000.0))
                            for no key update of lease skip locked)
                        update attempt_lease lease
                        set owner_since = changed.since, expires_at = case when changed.token is null
                            then clock_timestamp() + ? * interval '1 second' else 'infinity' end
                        from changed where lease.attempt_id = changed.attempt_id""")
                .params(attemptsOf(leases), tokensOf(leases), sinceMillis)
                .params(server.serverId(), server.lease().toSeconds())
                .update();
        return findLost(leases);
    }

    private void renewServer() {
        sql.sql("""
                        with gone as (
                            delete from server_lease
                            where server_id <> :id and expires_at < clock_timestamp() - interval '1 day')
                        insert into server_lease (server_id, expires_at)
                        values (:id, clock_timestamp() + :seconds * interval '1 second')
                        on conflict (server_id) do update set expires_at = excluded.expires_at""")
                .param("id", server.serverId())
                .param("seconds", server.lease().toSeconds())
                .update();
    }

    @Override
    public void release(Collection<AttemptLease> leases) {
        if (!leases.isEmpty()) {
            sql.sql("""
                            update attempt_lease lease set server_id = null, owner_since = null,
                                expires_at = least(expires_at, clock_timestamp() + ? * interval '1 second')
                            from unnest(?, ?) held (attempt_id, token)
                            where lease.attempt_id = held.attempt_id and lease.token = held.token""")
                    .params(server.lease().toSeconds(), attemptsOf(leases), tokensOf(leases))
                    .update();
        }
    }

    @Override
    public void revoke(Collection<AttemptId> attempts) {
        List<AttemptLease> revoked =
                sql.sql("""
                        insert into attempt_lease as lease (attempt_id, token, expires_at)
                        select id, 1, clock_timestamp() from attempt where id = any(?) order by id
                        on conflict (attempt_id) do update set token = lease.token + 1, server_id = null,
                            owner_since = null
                        returning attempt_id, case when expires_at >= clock_timestamp() then token else 0 end token""").param(ids(attempts.stream())).query(LEASE).list();
        revoked.forEach(this::announceSuperseded);
    }

    @Override
    public Map<AttemptId, Instant> ownersElsewhere(Collection<AttemptId> attempts) {
        Map<AttemptId, Instant> since = new HashMap<>();
        sql.sql("""
                        select attempt_id, owner_since from attempt_lease lease
                        where attempt_id = any(?) and server_id <> ? and owner_since is not null and\s""" + IS_CURRENT)
                .param(ids(attempts.stream()))
                .param(server.serverId())
                .query(row -> {
                    since.put(
                            new AttemptId(row.getLong("attempt_id")),
                            row.getObject("owner_since", OffsetDateTime.class).toInstant());
                });
        return since;
    }

    /// It runs after the commit, because PostgreSQL commits only one notifying transaction at a time.
    @Override
    public void announce(Collection<AttemptId> written) {
        try {
            written.stream()
                    .map(attempt -> Long.toString(attempt.value()))
                    .gather(Gatherers.windowFixed(IDS_PER_NOTIFICATION))
                    .forEach(ids -> feed.publish(WRITTEN, String.join(",", ids)));
        } catch (DataAccessException outage) {
            LOG.debug("Other servers were not notified; they read the journals they follow every second", outage);
        }
    }

    @Override
    public void listen(Listener listener) {
        feed.subscribe(WRITTEN, new ChangeFeed.Listener() {
            @Override
            public void changed(String ids) {
                numbers(ids).forEach(id -> listener.written(new AttemptId(id)));
            }

            @Override
            public void catchUp() {}
        });
        feed.subscribe(SUPERSEDED, new ChangeFeed.Listener() {
            @Override
            public void changed(String idAndToken) {
                List<Long> numbers = numbers(idAndToken);
                listener.superseded(new AttemptLease(new AttemptId(numbers.getFirst()), numbers.getLast()));
            }

            @Override
            public void catchUp() {
                listener.catchUp();
            }
        });
    }

    private static List<Long> numbers(String commaSeparated) {
        return Stream.of(commaSeparated.split(",", -1)).map(Long::valueOf).toList();
    }

    private static long[] attemptsOf(Collection<AttemptLease> leases) {
        return ids(leases.stream().map(AttemptLease::attempt));
    }

    private static long[] tokensOf(Collection<AttemptLease> leases) {
        return leases.stream().mapToLong(AttemptLease::token).toArray();
    }

    private static long[] ids(Stream<AttemptId> attempts) {
        return attempts.mapToLong(AttemptId::value).toArray();
    }
}
