package io.faultline.course.live;

import io.faultline.account.person.PersonId;
import io.faultline.coordination.Deployment;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Shares the online learners between servers, in one row per server. Its age is measured by the database's clock.
@Component
final class ServerPresenceTable {

    private static final Duration RENEWAL = Duration.ofSeconds(10);
    private static final String EXPIRY = "current_timestamp - interval '30' second";

    private final JdbcClient sql;
    private final Deployment deployment;
    private Set<PersonId> written = Set.of();
    private Instant writtenAt = Instant.EPOCH;

    ServerPresenceTable(JdbcClient sql, Deployment deployment) {
        this.sql = sql;
        this.deployment = deployment;
    }

    /// Writes this server's row if it has changed or needs renewing. A server on H2 writes nothing.
    synchronized void publish(Set<PersonId> online, Instant now) {
        boolean due =
                !online.isEmpty() && Duration.between(writtenAt, now).abs().compareTo(RENEWAL) >= 0;
        if (!deployment.shared() || (online.equals(written) && !due)) {
            return;
        }
        String ids = online.stream().map(id -> String.valueOf(id.value())).collect(Collectors.joining(","));
        int updated = sql.sql(
                        "update server_presence set learner_ids = ?, written_at = current_timestamp where server_id = ?")
                .params(ids, deployment.serverId())
                .update();
        if (updated == 0) {
            sql.sql("delete from server_presence where written_at < " + EXPIRY).update();
            sql.sql("insert into server_presence (server_id, learner_ids, written_at) values (?, ?, current_timestamp)")
                    .params(deployment.serverId(), ids)
                    .update();
        }
        written = online;
        writtenAt = now;
    }

    Set<PersonId> findOnOtherServers() {
        Set<PersonId> online = new HashSet<>();
        if (deployment.shared()) {
            sql.sql("select learner_ids from server_presence where server_id <> ? and learner_ids <> ''"
                            + " and written_at >= " + EXPIRY)
                    .param(deployment.serverId())
                    .query(row -> {
                        for (String id : row.getString(1).split(",", -1)) {
                            online.add(new PersonId(Long.parseLong(id)));
                        }
                    });
        }
        return online;
    }
}
