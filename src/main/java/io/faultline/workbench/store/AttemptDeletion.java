package io.faultline.workbench.store;

import io.faultline.account.person.PersonId;
import io.faultline.workbench.model.AttemptId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Deletes sandboxes, which no assignment refers to.
public final class AttemptDeletion {
    /// The tables with rows for an attempt whose foreign key does not cascade.
    public static final List<String> DETAIL_TABLES = List.of(
            "answer_draft",
            "attempt_check",
            "attempt_keepsake",
            "attempt_kept_check",
            "attempt_line",
            "attempt_mark",
            "attempt_sheet",
            "attempt_stretch",
            "attempt_typed");

    private final JdbcClient sql;

    AttemptDeletion(JdbcClient sql) {
        this.sql = sql;
    }

    public boolean isSandboxOf(PersonId owner, AttemptId id) {
        return sql.sql("select id from attempt where id = ? and owner_id = ? and lab_id is null")
                .params(id.value(), owner.value())
                .query(Long.class)
                .optional()
                .isPresent();
    }

    /// Returns the attempts with all that have a copy of their blueprint: other tries, and continuations.
    public Set<AttemptId> withCopies(Set<AttemptId> ids) {
        Set<AttemptId> all = new LinkedHashSet<>(ids);
        Deque<AttemptId> unvisited = new ArrayDeque<>(ids);
        while (!unvisited.isEmpty()) {
            for (AttemptId linked : linkedTo(unvisited.remove())) {
                if (all.add(linked)) {
                    unvisited.add(linked);
                }
            }
        }
        return all;
    }

    private List<AttemptId> linkedTo(AttemptId id) {
        return sql.sql("""
                        select attempt_id from attempt_retry where first_id = :id
                        union select first_id from attempt_retry where attempt_id = :id
                        union select id from attempt where continues_id = :id
                        union select continues_id from attempt where id = :id and continues_id is not null""")
                .param("id", id.value())
                .query((row, _) -> new AttemptId(row.getLong(1)))
                .list();
    }

    /// Deletes a result of [#withCopies], and returns the number of attempts. Call this in a transaction.
    public int delete(Set<AttemptId> ids) {
        if (ids.isEmpty()) {
            return 0;
        }
        List<Long> values = ids.stream().map(AttemptId::value).toList();
        DETAIL_TABLES.forEach(table -> update("delete from " + table + " where attempt_id in (:ids)", values));
        update("update attempt set continues_id = null where id in (:ids) and continues_id is not null", values);
        return update("delete from attempt where id in (:ids)", values);
    }

    private int update(String statement, List<Long> ids) {
        return sql.sql(statement).param("ids", ids).update();
    }
}
