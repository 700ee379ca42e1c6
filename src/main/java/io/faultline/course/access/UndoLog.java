package io.faultline.course.access;

import io.faultline.account.CurrentPerson;
import io.faultline.account.person.PersonId;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.UndoableAction;
import io.faultline.course.store.StoredText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.GeneratedKeyHolder;
import org.springframework.stereotype.Component;

/// Stores the destructive actions that can still be undone. Each kind has an [UndoHandler].
@Component
public final class UndoLog {

    private static final String COLUMNS = """
            select u.id, u.class_id, u.kind, u.subject_id, u.learner_id, u.description, u.detail, u.done_by, u.done_at
            from undoable_action u
            """;

    private final JdbcClient sql;
    private final CurrentPerson current;
    private final InstantSource clock;

    UndoLog(JdbcClient sql, CurrentPerson current, InstantSource clock) {
        this.sql = sql;
        this.current = current;
        this.clock = clock;
    }

    /// Records an action of the caller, in the transaction that carries it out, and returns its ID. See
    /// [UndoableAction] for the parameters.
    public long record(
            ClassId classId,
            String kind,
            long subjectId,
            Optional<PersonId> learner,
            String description,
            String detail) {
        var keys = new GeneratedKeyHolder();
        sql.sql("""
                insert into undoable_action (class_id, kind, subject_id, learner_id, description, detail, done_by,
                    done_at)
                values (:class, :kind, :subject, :learner, :description, :detail, :by, :now)""")
                .param("class", classId.value())
                .param("kind", kind)
                .param("subject", subjectId)
                .param("learner", learner.map(PersonId::value).orElse(null))
                .param("description", StoredText.of(description))
                .param("detail", detail)
                .param("by", current.require().name())
                .param("now", clock.instant().atOffset(ZoneOffset.UTC))
                .update(keys, "id");
        return Objects.requireNonNull(keys.getKey()).longValue();
    }

    public Optional<UndoableAction> find(long id) {
        return sql.sql(COLUMNS + "where u.id = ?")
                .param(id)
                .query(UndoLog::action)
                .optional();
    }

    /// Returns the actions in the classes that a person teaches, the latest first.
    public List<UndoableAction> findByStaffMember(PersonId person) {
        return sql.sql(COLUMNS
                        + "join class_staff s on s.class_id = u.class_id where s.person_id = ? order by u.id desc")
                .param(person.value())
                .query(UndoLog::action)
                .list();
    }

    /// Returns the actions that can no longer be undone, the oldest first.
    public List<UndoableAction> findExpired() {
        return sql.sql(COLUMNS + "where u.done_at <= ? order by u.id")
                .param(clock.instant().minus(UndoableAction.UNDO_PERIOD).atOffset(ZoneOffset.UTC))
                .query(UndoLog::action)
                .list();
    }

    /// Removes an action, and returns whether it was still there.
    public boolean remove(long id) {
        return sql.sql("delete from undoable_action where id = ?").param(id).update() > 0;
    }

    private static UndoableAction action(ResultSet row, int number) throws SQLException {
        return new UndoableAction(
                row.getLong("id"),
                new ClassId(row.getLong("class_id")),
                row.getString("kind"),
                row.getLong("subject_id"),
                Optional.ofNullable(row.getObject("learner_id", Long.class)).map(PersonId::new),
                row.getString("description"),
                row.getString("detail"),
                row.getString("done_by"),
                row.getObject("done_at", OffsetDateTime.class).toInstant());
    }
}
