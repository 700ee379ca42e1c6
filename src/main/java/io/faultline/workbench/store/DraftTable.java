package io.faultline.workbench.store;

import io.faultline.workbench.model.AttemptId;
import java.util.HashMap;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;

/// What a running attempt needs of the table `answer_draft`.
public final class DraftTable {

    private final JdbcClient sql;

    DraftTable(JdbcClient sql) {
        this.sql = sql;
    }

    /// Returns the drafts of an attempt by check.
    public Map<String, String> findAll(AttemptId attempt) {
        Map<String, String> drafts = new HashMap<>();
        sql.sql("select check_id, typed from answer_draft where attempt_id = ?")
                .param(attempt.value())
                .query(row -> {
                    drafts.put(row.getString(1), row.getString(2));
                });
        return drafts;
    }

    /// Replaces an existing draft with a newer answer, so that automatic submission does not bring it back.
    public void supersede(AttemptId attempt, String check, String answer) {
        sql.sql("update answer_draft set typed = ? where attempt_id = ? and check_id = ? and typed <> ?")
                .params(answer, attempt.value(), check, answer)
                .update();
    }
}
