package io.faultline.authoring;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Counts the unfinished checks of drafts, for all servers.
@Component
public final class DraftCheckBacklog {

    private final JdbcClient sql;

    DraftCheckBacklog(JdbcClient sql) {
        this.sql = sql;
    }

    /// Returns the number of checks that are queued or running.
    public long countPending() {
        return sql.sql("select count(*) from authored_lab_check where state in ('QUEUED', 'RUNNING')")
                .query(Long.class)
                .single();
    }
}
