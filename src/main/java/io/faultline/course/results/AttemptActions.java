package io.faultline.course.results;

import io.faultline.account.access.ForInstructors;
import io.faultline.course.access.Teaching;
import io.faultline.course.classes.ClassPermission;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.AttemptId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

/// Reads what a learner did in an assigned attempt, without a replay.
@Service
public class AttemptActions {
    /// Scheduled tasks can run for ever, so the history is limited.
    public static final int MAX_COMMANDS = 2_000;

    /// A command as it was typed or chosen from a menu.
    ///
    /// @param at when it was first run
    /// @param times how often it was run in a row
    public record TypedCommand(SimTime at, String text, int times) {}

    /// The first commands of an attempt, including queries and refused commands, but not the lab's setup.
    ///
    /// @param total how many there are, also beyond [#MAX_COMMANDS]
    public record History(List<TypedCommand> commands, int total) {}

    private final Teaching teaching;
    private final JdbcClient sql;

    AttemptActions(Teaching teaching, JdbcClient sql) {
        this.teaching = teaching;
        this.sql = sql;
    }

    /// Returns the console history of an attempt.
    @ForInstructors
    public History findCommands(AttemptId id) {
        teaching.own(id, ClassPermission.VIEW);
        String rows = " from attempt_typed where attempt_id = :id and trim(typed) <> ''";
        List<TypedCommand> commands = new ArrayList<>();
        sql.sql("select at_micros, typed" + rows + " order by typed_no fetch first :most rows only")
                .param("id", id.value())
                .param("most", MAX_COMMANDS)
                .query(row -> {
                    String text = row.getString("typed").strip();
                    if (!commands.isEmpty() && commands.getLast().text().equals(text)) {
                        TypedCommand repeated = commands.removeLast();
                        commands.add(new TypedCommand(repeated.at(), text, repeated.times() + 1));
                    } else {
                        commands.add(new TypedCommand(new SimTime(row.getLong("at_micros")), text, 1));
                    }
                });
        return new History(
                commands,
                sql.sql("select count(*)" + rows)
                        .param("id", id.value())
                        .query(Integer.class)
                        .single());
    }

    /// Returns the IDs of the checks that the learner skipped.
    @ForInstructors
    public Set<String> findSkipped(AttemptId id) {
        teaching.own(id, ClassPermission.VIEW);
        return sql.sql("select line from attempt_line where attempt_id = ? and kind = 'SKIP'")
                .param(id.value())
                .query((row, _) -> row.getString(1))
                .set();
    }
}
