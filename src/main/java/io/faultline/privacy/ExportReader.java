package io.faultline.privacy;

import io.faultline.course.classes.ClassId;
import io.faultline.planning.workshop.WorkshopData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Reads rows for one export as maps that can be written as JSON.
final class ExportReader {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Set<String> JSON_COLUMNS = Set.of("result", "keepsake");
    private static final Set<String> COMMENT_COLUMNS = Set.of("mark_comment", "reason", "message");

    private final JdbcClient sql;
    private final boolean byOwner;
    private final UnaryOperator<String> withoutOthers;
    private final Map<Long, String> assignmentTitles = new HashMap<>();

    /// Prepares an export from a class, or of a local profile.
    ///
    /// @param withoutOthers removes the names of other learners from a comment
    ExportReader(JdbcClient sql, Optional<ClassId> classId, UnaryOperator<String> withoutOthers) {
        this.sql = sql;
        this.byOwner = classId.isEmpty();
        this.withoutOthers = withoutOthers;
        classId.ifPresent(id -> sql.sql("select id, title from assignment where class_id = ?")
                .param(id.value())
                .query(row -> {
                    assignmentTitles.put(row.getLong("id"), row.getString("title"));
                }));
    }

    Optional<String> assignmentTitle(long id) {
        return Optional.ofNullable(assignmentTitles.get(id));
    }

    /// Returns a person, attempt or workshop with the rows that belong to it; empty if there is none.
    Optional<Map<String, Object>> document(String owner, long id) {
        return rows(owner, "id", id, "id").stream().findFirst().map(row -> {
            var document = new LinkedHashMap<String, Object>();
            document.put(owner, row);
            for (ExportedTable table : ExportedTable.ALL) {
                if (table.owner().equals(owner)) {
                    var rows = rows(table.table(), table.column(), id, table.order());
                    rows.forEach(detail -> detail.remove(table.column()));
                    document.put(table.section(), rows);
                }
            }
            OpenAttemptRedaction.apply(document, byOwner);
            return document;
        });
    }

    private List<Map<String, Object>> rows(String table, String column, long id, String order) {
        return sql.sql("select * from " + table + " where " + column + " = ? order by " + order)
                .param(id)
                .query((row, _) -> fields(table, row))
                .list();
    }

    private Map<String, Object> fields(String table, ResultSet row) throws SQLException {
        var fields = new LinkedHashMap<String, Object>();
        var columns = row.getMetaData();
        for (int i = 1; i <= columns.getColumnCount(); i++) {
            String column = columns.getColumnLabel(i).toLowerCase(Locale.ROOT);
            Object value = row.getObject(i);
            if (value == null || ExportedTable.isWithheld(table, column)) {
                continue;
            }
            int type = columns.getColumnType(i);
            if (type == Types.TIMESTAMP || type == Types.TIMESTAMP_WITH_TIMEZONE) {
                fields.put(
                        column,
                        row.getObject(i, OffsetDateTime.class).toInstant().toString());
            } else if (value instanceof Number || value instanceof Boolean) {
                fields.put(column, value);
            } else {
                fields.put(column, text(table, column, row.getString(i)));
            }
            if (column.equals("assignment_id")) {
                assignmentTitle(row.getLong(i)).ifPresent(title -> fields.put("assignment_title", title));
            }
        }
        return fields;
    }

    private Object text(String table, String column, String text) {
        if (table.equals("workshop_inventory") && column.equals("content")) {
            return parsed(WorkshopData.unpack(text));
        }
        if (COMMENT_COLUMNS.contains(column)) {
            return withoutOthers.apply(text);
        }
        return JSON_COLUMNS.contains(column) && text.startsWith("{") ? parsed(text) : text;
    }

    private static Object parsed(String json) {
        try {
            return JSON.readTree(json);
        } catch (JacksonException notJson) {
            return json;
        }
    }
}
