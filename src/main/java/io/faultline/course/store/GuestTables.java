package io.faultline.course.store;

import io.faultline.account.person.PersonId;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Stores the guest access setting, and finds, transfers and deletes the attempts of guests.
public final class GuestTables {

    /// The tables with rows for a practice attempt whose foreign key does not cascade.
    public static final List<String> ATTEMPT_DETAILS = List.of(
            "answer_draft",
            "attempt_check",
            "attempt_keepsake",
            "attempt_kept_check",
            "attempt_line",
            "attempt_mark",
            "attempt_sheet",
            "attempt_stretch",
            "attempt_typed");

    private static final String SETTING = "guests";

    private final JdbcClient sql;

    public GuestTables(JdbcClient sql) {
        this.sql = sql;
    }

    /// Returns whether guest access is on; empty if no instructor has chosen yet.
    public Optional<Boolean> setting() {
        return sql.sql("select setting_value from server_setting where name = ?")
                .param(SETTING)
                .query(String.class)
                .optional()
                .map(Boolean::valueOf);
    }

    public void saveSetting(boolean enabled) {
        sql.sql("delete from server_setting where name = ?").param(SETTING).update();
        sql.sql("insert into server_setting (name, setting_value) values (?, ?)")
                .params(SETTING, String.valueOf(enabled))
                .update();
    }

    public int count() {
        return sql.sql("select count(*) from person where role = 'GUEST'")
                .query(Integer.class)
                .single();
    }

    /// Returns the guests and local profiles.
    public List<PersonId> all() {
        return sql.sql("select id from person where role in ('GUEST', 'PROFILE') order by id")
                .query((row, _) -> new PersonId(row.getLong("id")))
                .list();
    }

    /// Returns the guests who were created before the given time and have neither had an attempt open nor changed a
    /// workshop or an environment since.
    public List<PersonId> inactiveSince(Instant time) {
        return sql.sql("""
                        select p.id from person p where p.role = 'GUEST' and p.created_at < :time
                        and not exists (select 1 from attempt a where a.owner_id = p.id and a.last_seen_at >= :time)
                        and not exists (select 1 from workshop w where w.owner_id = p.id and w.updated_at >= :time)
                        and not exists (select 1 from saved_environment e where e.owner_id = p.id and e.updated_at >= :time)
                        order by p.id""")
                .param("time", time.atOffset(ZoneOffset.UTC))
                .query((row, _) -> new PersonId(row.getLong("id")))
                .list();
    }

    /// Returns when a guest last had an attempt open or changed a workshop or an environment, or else was
    /// created; empty for anyone else.
    public Optional<Instant> lastActive(PersonId guest) {
        return sql.sql("""
                        select greatest(
                            coalesce((select max(a.last_seen_at) from attempt a where a.owner_id = p.id), p.created_at),
                            coalesce((select max(e.updated_at) from saved_environment e where e.owner_id = p.id), p.created_at),
                            coalesce((select max(w.updated_at) from workshop w where w.owner_id = p.id), p.created_at))
                        from person p where p.id = ? and p.role = 'GUEST'""")
                .param(guest.value())
                .query((row, _) -> row.getObject(1, OffsetDateTime.class).toInstant())
                .optional();
    }

    public void transferWork(PersonId guest, PersonId owner) {
        for (String table : List.of("attempt", "workshop", "saved_environment")) {
            sql.sql("update " + table + " set owner_id = ? where owner_id = ?")
                    .params(owner.value(), guest.value())
                    .update();
        }
    }

    public void deleteAttempts(PersonId guest) {
        for (String table : ATTEMPT_DETAILS) {
            update("delete from " + table + " where attempt_id in (select id from attempt where owner_id = ?)", guest);
        }
        update("update attempt set continues_id = null where owner_id = ?", guest);
        update("delete from attempt where owner_id = ?", guest);
    }

    private void update(String statement, PersonId guest) {
        sql.sql(statement).param(guest.value()).update();
    }
}
