package io.faultline.authoring;

import io.faultline.coordination.StoredQueue;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Counts the unfinished checks of drafts, for all servers.
@Component
public final class DraftCheckBacklog implements StoredQueue {

    private final JdbcClient sql;

    DraftCheckBacklog(JdbcClient sql) {
        this.sql = sql;
    }

    @Override
    public String name() {
        return "lab_checks";
    }

    @Override
    public long length() {
        return sql.sql("select count(*) from authored_lab_check where state in ('QUEUED', 'RUNNING')")
                .query(Long.class)
                .single();
    }
}
