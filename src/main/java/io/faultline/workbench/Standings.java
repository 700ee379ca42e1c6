package io.faultline.workbench;

import io.faultline.account.person.PersonId;
import io.faultline.grading.HintBought;
import io.faultline.grading.WrongRepairs;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Mode;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.AttemptIds;
import io.faultline.workbench.model.CheckStanding;
import io.faultline.workbench.model.HealthJson;
import io.faultline.workbench.model.Receipt;
import io.faultline.workbench.model.Standing;
import io.faultline.workbench.store.SheetTables;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;

/// How attempts at labs stand, without bringing any of them back. Whoever asks has made sure whose attempts
/// these are.
public final class Standings {
    private static final String COLUMNS = """
            select a.id, a.owner_id, a.title, a.mode, s.lab_hash, a.opened_at, a.last_seen_at, a.handed_in_at,
            a.handed_in_micros, a.receipt, s.earned, s.possible, s.waiting, s.penalty, s.voided, s.steps_done, s.steps,
            s.step_title, coalesce(s.step_number, s.steps_done + 1) as step_number, s.moved_at, s.health
            from attempt a join attempt_sheet s on s.attempt_id = a.id
            """;

    private final JdbcClient sql;
    private final OpenAttempts open;

    Standings(JdbcClient sql, OpenAttempts open) {
        this.sql = sql;
        this.open = open;
    }

    /// In the order of their ids; those that are at no lab are left out.
    public List<Standing> of(Collection<AttemptId> attempts) {
        if (attempts.isEmpty()) {
            return List.of();
        }
        Set<AttemptId> present = hereSince(attempts).keySet();
        return sql.sql(COLUMNS + " where a.id in " + AttemptIds.sqlList(attempts) + " order by a.id")
                .query((row, _) -> standing(row, present))
                .list();
    }

    /// All checks of these attempts, attempt by attempt, in the order of their labs.
    public List<CheckStanding> checks(Collection<AttemptId> attempts) {
        return SheetTables.checks(sql, attempts);
    }

    /// Returns those of the attempts in which a hint was read, also one that was free.
    public Set<AttemptId> withHints(Collection<AttemptId> attempts) {
        return withHints(attempts, "");
    }

    /// Returns those of the attempts in which **Show the command** was used.
    public Set<AttemptId> withShownCommands(Collection<AttemptId> attempts) {
        return withHints(attempts, HintBought.COMMAND);
    }

    private Set<AttemptId> withHints(Collection<AttemptId> attempts, String prefix) {
        if (attempts.isEmpty()) {
            return Set.of();
        }
        return sql.sql(
                        "select distinct attempt_id from attempt_line where kind = 'HINT' and line like :hint and attempt_id in "
                                + AttemptIds.sqlList(attempts))
                .param("hint", prefix + "%")
                .query((row, _) -> new AttemptId(row.getLong(1)))
                .set();
    }

    /// Returns the number of wrong guesses with `Repair-Fault` in the attempts that have any. They count as hints.
    public Map<AttemptId, Integer> wrongRepairs(Collection<AttemptId> attempts) {
        if (attempts.isEmpty()) {
            return Map.of();
        }
        return sql
                .sql(
                        "select attempt_id, count(distinct line) from attempt_line where kind = 'HINT' and line like :guess and attempt_id in "
                                + AttemptIds.sqlList(attempts) + " group by attempt_id")
                .param("guess", WrongRepairs.STEP + "#%")
                .query((row, _) -> Map.entry(new AttemptId(row.getLong(1)), row.getInt(2)))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Since when the owner of each has been in front of it; those whose owner is not are left out.
    public Map<AttemptId, Instant> hereSince(Collection<AttemptId> attempts) {
        return open.ownersSince(attempts);
    }

    private static Standing standing(ResultSet row, Set<AttemptId> present) throws SQLException {
        AttemptId id = new AttemptId(row.getLong("id"));
        OffsetDateTime handedIn = row.getObject("handed_in_at", OffsetDateTime.class);
        Optional<Receipt> receipt = handedIn == null
                ? Optional.empty()
                : Optional.of(new Receipt(
                        row.getString("receipt"), handedIn.toInstant(), new SimTime(row.getLong("handed_in_micros"))));
        return new Standing(
                id,
                new PersonId(row.getLong("owner_id")),
                row.getString("title"),
                Mode.valueOf(row.getString("mode")),
                row.getString("lab_hash"),
                row.getObject("opened_at", OffsetDateTime.class).toInstant(),
                row.getObject("last_seen_at", OffsetDateTime.class).toInstant(),
                present.contains(id),
                receipt,
                row.getInt("earned"),
                row.getInt("possible"),
                row.getInt("waiting"),
                row.getInt("penalty"),
                row.getBoolean("voided"),
                row.getInt("steps_done"),
                row.getInt("steps"),
                row.getString("step_title"),
                row.getInt("step_number"),
                row.getObject("moved_at", OffsetDateTime.class).toInstant(),
                HealthJson.read(row.getString("health")));
    }
}
