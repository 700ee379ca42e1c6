package io.faultline.authoring;

import io.faultline.account.person.PersonId;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.sandbox.SandboxHistory.Position;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Stores recordings. A recording belongs to the owner of its sandbox.
@Component
final class SolutionRecordingTable {

    private static final String SELECT = """
            select r.id, r.attempt_id, a.title, r.start_line, r.start_micros, r.end_line, r.end_micros,
                   r.lab_id, r.lab_version
            from solution_recording r join attempt a on a.id = r.attempt_id
            where a.owner_id = ?
            """;

    private final JdbcClient sql;

    SolutionRecordingTable(JdbcClient sql) {
        this.sql = sql;
    }

    Optional<SolutionRecording> find(PersonId owner, long id) {
        return select("and r.id = ?", owner.value(), id).stream().findFirst();
    }

    Optional<SolutionRecording> findByLab(PersonId owner, String lab) {
        return select("and r.lab_id = ?", owner.value(), lab).stream().findFirst();
    }

    /// Returns the recordings without a lab, the newest first.
    List<SolutionRecording> findUnfinished(PersonId owner) {
        return select("and r.lab_id is null order by r.id desc", owner.value());
    }

    Optional<SolutionRecording> findUnfinished(PersonId owner, AttemptId sandbox) {
        return select("and r.lab_id is null and r.attempt_id = ?", owner.value(), sandbox.value()).stream()
                .findFirst();
    }

    void insert(AttemptId sandbox, Position start) {
        update(
                "insert into solution_recording (attempt_id, start_line, start_micros) values (?, ?, ?)",
                sandbox.value(),
                start.line(),
                start.time().micros());
    }

    void stop(long id, Position end) {
        update(
                "update solution_recording set end_line = ?, end_micros = ? where id = ? and end_line is null",
                end.line(),
                end.time().micros(),
                id);
    }

    void resume(long id) {
        update("update solution_recording set end_line = null, end_micros = null where id = ? and lab_id is null", id);
    }

    void moveRunning(long id, AttemptId sandbox) {
        update("update solution_recording set attempt_id = ? where id = ? and end_line is null", sandbox.value(), id);
    }

    void deleteUnfinished(long id) {
        update("delete from solution_recording where id = ? and lab_id is null", id);
    }

    Optional<String> findSettings(long id) {
        return sql.sql("select settings from solution_recording where id = ? and settings <> ''")
                .param(id)
                .query(String.class)
                .optional();
    }

    void setSettings(long id, String json) {
        update("update solution_recording set settings = ? where id = ?", json, id);
    }

    void setLab(long id, AuthoredLab lab) {
        update(
                "update solution_recording set lab_id = ?, lab_version = ? where id = ?",
                lab.id(),
                lab.draftVersion(),
                id);
    }

    private void update(String statement, Object... values) {
        sql.sql(statement).params(values).update();
    }

    private List<SolutionRecording> select(String condition, Object... values) {
        return sql.sql(SELECT + condition)
                .params(values)
                .query((row, _) -> read(row))
                .list();
    }

    private static SolutionRecording read(ResultSet row) throws SQLException {
        return new SolutionRecording(
                row.getLong("id"),
                new AttemptId(row.getLong("attempt_id")),
                row.getString("title"),
                new Position(row.getLong("start_line"), new SimTime(row.getLong("start_micros"))),
                row.getObject("end_line") == null
                        ? Optional.empty()
                        : Optional.of(new Position(row.getLong("end_line"), new SimTime(row.getLong("end_micros")))),
                Optional.ofNullable(row.getString("lab_id")),
                row.getLong("lab_version"));
    }
}
