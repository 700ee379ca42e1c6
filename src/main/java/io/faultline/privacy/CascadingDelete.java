package io.faultline.privacy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Deletes rows with all that depend on them, also where a foreign key does not cascade.
@Component
final class CascadingDelete {

    private static final int VALUES_PER_STATEMENT = 500;

    private final JdbcClient sql;
    private final ForeignKeys keys;

    CascadingDelete(JdbcClient sql, ForeignKeys keys) {
        this.sql = sql;
        this.keys = keys;
    }

    /// Deletes the rows in which a column has one of the values. Call this in a transaction.
    void delete(String table, String column, List<?> values) {
        for (List<?> some : chunks(values)) {
            var targets = new HashMap<String, List<?>>();
            for (ForeignKeys.Reference reference : keys.to(table)) {
                remove(reference, targets.computeIfAbsent(reference.target(), key -> select(table, key, column, some)));
            }
            sql.sql("delete from " + table + " where " + column + " in (:values)")
                    .param("values", some)
                    .update();
        }
    }

    /// Locks the rows, so that another server cannot add a dependent row after those have been deleted.
    private List<?> select(String table, String key, String column, List<?> values) {
        return sql.sql("select " + key + " from " + table + " where " + column + " in (:values) for update")
                .param("values", values)
                .query()
                .singleColumn();
    }

    private void remove(ForeignKeys.Reference reference, List<?> targets) {
        if (reference.dependent()) {
            delete(reference.table(), reference.column(), targets);
            return;
        }
        String column = reference.column();
        for (List<?> some : chunks(targets)) {
            sql.sql("update " + reference.table() + " set " + column + " = null where " + column + " in (:values)")
                    .param("values", some)
                    .update();
        }
    }

    private static List<List<?>> chunks(List<?> values) {
        var chunks = new ArrayList<List<?>>();
        for (int from = 0; from < values.size(); from += VALUES_PER_STATEMENT) {
            chunks.add(values.subList(from, Math.min(values.size(), from + VALUES_PER_STATEMENT)));
        }
        return chunks;
    }
}
