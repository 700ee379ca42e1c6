package io.faultline.lti;

import io.faultline.coordination.StoredQueue;
import io.faultline.lti.grades.ScoreState;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Counts the grades that have not reached their platform, in all classes and for all servers.
@Component
public final class ScoreBacklog implements StoredQueue {

    private final JdbcClient sql;

    ScoreBacklog(JdbcClient sql) {
        this.sql = sql;
    }

    @Override
    public String name() {
        return "grade_return";
    }

    @Override
    public long length() {
        return sql.sql("select count(*) from lti_score where state = ?")
                .param(ScoreState.PENDING.name())
                .query(Long.class)
                .single();
    }
}
