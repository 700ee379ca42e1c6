package io.faultline.course.store;

import io.faultline.course.grades.AutomaticResult;
import io.faultline.course.regrades.RegradeId;
import io.faultline.workbench.model.AttemptId;
import java.util.Map;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The table `regrade_result`, and which of its rows are in force: `assigned_attempt.judged_by`. Old rows
/// stay, so that a published regrade can be undone.
public final class RegradedResults {

    private final JdbcClient sql;
    private final JdbcTemplate batches;

    public RegradedResults(JdbcTemplate batches) {
        this.batches = batches;
        this.sql = JdbcClient.create(batches);
    }

    public void putInForce(RegradeId job, Map<AttemptId, AutomaticResult> results) {
        batches.batchUpdate(
                """
                insert into regrade_result (job_id, attempt_id, before_job, result)
                select ?, attempt_id, judged_by, ? from assigned_attempt where attempt_id = ?""",
                results.entrySet().stream()
                        .map(entry -> new Object[] {
                            job.value(),
                            ResultJson.write(entry.getValue()),
                            entry.getKey().value()
                        })
                        .toList());
        batches.batchUpdate(
                "update assigned_attempt set judged_by = ? where attempt_id = ?",
                results.keySet().stream()
                        .map(attempt -> new Object[] {job.value(), attempt.value()})
                        .toList());
    }

    public void undo(RegradeId job) {
        sql.sql("""
                        update assigned_attempt set judged_by = (select r.before_job from regrade_result r
                        where r.job_id = :job and r.attempt_id = assigned_attempt.attempt_id)
                        where judged_by = :job""").param("job", job.value()).update();
    }
}
