package io.faultline.lti;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Counts the grades that have not reached their platform, in all classes and for all servers.
@Component
public final class ScoreBacklog {

    private final JdbcClient sql;

    ScoreBacklog(JdbcClient sql) {
        this.sql = sql;
    }

    /// Returns the number of grades that are being sent, or wait for their first or next attempt.
    public long countPending() {
        return count(ScoreState.PENDING);
    }

    /// Returns the number of grades that are no longer retried.
    public long countFailed() {
        return count(ScoreState.FAILED);
    }

    private long count(ScoreState state) {
        return sql.sql("select count(*) from lti_score where state = ?")
                .param(state.name())
                .query(Long.class)
                .single();
    }
}
