package io.faultline.lti;

import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The table `lti_launch`: the nonces that have been used, and the verified launches that wait for their next step.
/// Such a launch is found by its ticket, a secret of which only the hash is stored.
@Component
final class LaunchRepository {

    private static final String EXPIRED = "This launch has expired or has already been used.";

    private final JdbcClient sql;
    private final InstantSource clock;

    LaunchRepository(JdbcClient sql, InstantSource clock) {
        this.sql = sql;
        this.clock = clock;
    }

    /// Stores a launch.
    ///
    /// @throws LtiException if its nonce has been used before
    void insert(String nonce, String ticket, LaunchMessage message) {
        try {
            sql.sql("insert into lti_launch (nonce, ticket_hash, message, expires_at) values (?, ?, ?, ?)")
                    .params(
                            nonce,
                            LaunchState.hash(ticket),
                            PlatformJson.MAPPER.writeValueAsString(message),
                            now().plus(LaunchState.LIFETIME))
                    .update();
        } catch (DuplicateKeyException replayed) {
            throw new LtiException("This launch has already been used.");
        }
    }

    LaunchMessage require(String ticket) {
        return sql.sql("select message from lti_launch where ticket_hash = ? and expires_at > ?")
                .params(LaunchState.hash(ticket), now())
                .query(String.class)
                .optional()
                .map(json -> PlatformJson.MAPPER.readValue(json, LaunchMessage.class))
                .orElseThrow(() -> new LtiException(EXPIRED));
    }

    /// Ends a launch; of several callers, only one succeeds.
    void consume(String ticket) {
        int rows = sql.sql("update lti_launch set ticket_hash = null, message = '' where ticket_hash = ?")
                .param(LaunchState.hash(ticket))
                .update();
        if (rows == 0) {
            throw new LtiException(EXPIRED);
        }
    }

    void deleteExpired() {
        sql.sql("delete from lti_launch where expires_at <= ?").param(now()).update();
    }

    private OffsetDateTime now() {
        return clock.instant().atOffset(ZoneOffset.UTC);
    }
}
