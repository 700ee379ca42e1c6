package io.faultline.course.membership;

import io.faultline.account.person.PersonId;
import io.faultline.workbench.model.AttemptId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Moves rows from one learner to another, and back.
@Component
final class MergeTables {

    /// What a merge did to one [PersonReference].
    ///
    /// @param moved the keys of the rows that were moved
    /// @param dropped the rows that were deleted because the kept learner has one with the same key
    record Move(PersonReference reference, List<StoredRow> moved, List<StoredRow> dropped) {}

    /// An attempt whose total a merge overrode, with the override that it had before, if any.
    record Zeroed(long attempt, long version, List<StoredRow> before) {}

    private record Numbered(long attempt, long assignment, long owner) {}

    private static final String TOTAL = " from grade_override where attempt_id = ? and check_id = ''";

    private final JdbcClient sql;

    MergeTables(JdbcClient sql) {
        this.sql = sql;
    }

    List<Move> move(PersonId from, PersonId to) {
        var moves = new ArrayList<Move>();
        for (PersonReference reference : PersonReference.MOVED) {
            moves.add(move(reference, from, to));
        }
        renumber(from, to);
        return moves;
    }

    private Move move(PersonReference reference, PersonId from, PersonId to) {
        Set<StoredRow> taken = Set.copyOf(keys(reference, to));
        var moved = new ArrayList<StoredRow>();
        var dropped = new ArrayList<StoredRow>();
        for (StoredRow key : keys(reference, from)) {
            if (taken.contains(key)) {
                StoredRow row = key.with(reference.column(), from.value());
                String where = " from " + reference.table() + " where " + row.condition();
                dropped.addAll(rows("select *" + where, row.parameters()));
                sql.sql("delete" + where).params(row.parameters()).update();
            } else {
                reassign(reference, key, from, to);
                moved.add(key);
            }
        }
        return new Move(reference, moved, dropped);
    }

    /// Reverses [#move]. Work that was derived from the moved work since goes back with it.
    void moveBack(List<Move> moves, PersonId merged, PersonId kept) {
        for (Move move : moves) {
            move.moved().forEach(key -> reassign(move.reference(), key, kept, merged));
            for (StoredRow row : move.dropped()) {
                sql.sql(row.insertInto(move.reference().table()))
                        .params(row.parameters())
                        .update();
            }
        }
        // Each round takes attempts away from the kept learner, so the loop ends.
        for (var derived = derived(merged, kept); !derived.isEmpty(); derived = derived(merged, kept)) {
            derived.forEach(id -> reassign(PersonReference.ATTEMPTS, StoredRow.ofId("id", id), kept, merged));
        }
        renumber(merged, kept);
    }

    /// Returns the kept learner's retries, continuations and workshop sandboxes of the merged learner's work.
    private List<Long> derived(PersonId merged, PersonId kept) {
        return sql.sql("""
                select a.id from attempt a where a.owner_id = :kept and (
                    exists (select 1 from attempt o where o.id = a.continues_id and o.owner_id = :merged)
                    or exists (select 1 from attempt_retry r join attempt o on o.id = r.first_id
                        where r.attempt_id = a.id and o.owner_id = :merged)
                    or exists (select 1 from workshop_sandbox s join workshop w on w.id = s.workshop_id
                        where s.attempt_id = a.id and w.owner_id = :merged))""")
                .param("kept", kept.value())
                .param("merged", merged.value())
                .query((row, _) -> row.getLong(1))
                .list();
    }

    /// Gives each assigned attempt to the owner of its attempt, and numbers them in the order they were started.
    private void renumber(PersonId one, PersonId other) {
        List<Numbered> attempts = sql.sql("""
                select t.attempt_id, t.assignment_id, a.owner_id from assigned_attempt t
                join attempt a on a.id = t.attempt_id
                where t.learner_id in (?, ?) order by t.opened_at, t.attempt_no, t.attempt_id""")
                .params(one.value(), other.value())
                .query((row, _) -> new Numbered(row.getLong(1), row.getLong(2), row.getLong(3)))
                .list();
        // Numbers are unique per learner and assignment, so they are negative until all rows have moved.
        var counts = new HashMap<List<Long>, Integer>();
        for (Numbered attempt : attempts) {
            int number = counts.merge(List.of(attempt.assignment(), attempt.owner()), 1, Integer::sum);
            sql.sql("update assigned_attempt set learner_id = ?, attempt_no = ? where attempt_id = ?")
                    .params(attempt.owner(), -number, attempt.attempt())
                    .update();
        }
        sql.sql("update assigned_attempt set attempt_no = -attempt_no where learner_id in (?, ?) and attempt_no < 0")
                .params(one.value(), other.value())
                .update();
    }

    /// Returns the override of an attempt's total as a list of at most one row.
    List<StoredRow> totalOverride(AttemptId attempt) {
        return rows("select *" + TOTAL, List.of(attempt.value()));
    }

    /// Removes the override that a merge set, unless somebody has changed it since.
    void restore(Zeroed zeroed) {
        int deleted = sql.sql("delete" + TOTAL + " and version = ?")
                .params(zeroed.attempt(), zeroed.version())
                .update();
        if (deleted > 0) {
            for (StoredRow row : zeroed.before()) {
                sql.sql(row.insertInto("grade_override"))
                        .params(row.parameters())
                        .update();
            }
        }
    }

    private List<StoredRow> keys(PersonReference reference, PersonId person) {
        String key = String.join(", ", reference.key().isEmpty() ? List.of(reference.column()) : reference.key());
        String query = "select " + key + " from " + reference.table() + " where " + reference.column() + " = ?";
        return rows(query + " order by " + key, List.of(person.value())).stream()
                .map(row -> row.only(reference.key()))
                .toList();
    }

    private List<StoredRow> rows(String query, List<?> parameters) {
        return sql.sql(query)
                .params(parameters)
                .query((row, _) -> StoredRow.read(row))
                .list();
    }

    private void reassign(PersonReference reference, StoredRow key, PersonId from, PersonId to) {
        StoredRow row = key.with(reference.column(), from.value());
        sql.sql("update " + reference.table() + " set " + reference.column() + " = ? where " + row.condition())
                .param(to.value())
                .params(row.parameters())
                .update();
    }
}
