package io.faultline.account;

import io.faultline.account.person.PersonId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The table `remembered_computer`.
final class Computers {

    /// Whoever remembers one more loses the one that was used longest ago.
    static final int MOST_EACH = 10;

    private final JdbcClient sql;

    Computers(JdbcClient sql) {
        this.sql = sql;
    }

    /// @param usedAt when the current token was issued
    /// @param delivered whether the browser is known to have received the current token
    record Computer(
            String series, PersonId person, String tokenHash, String previousHash, Instant usedAt, boolean delivered) {}

    /// Adds nothing if the person's sessions have been ended since the admission.
    void add(String series, String tokenHash, Admission admission, Instant now) {
        long person = admission.person().id().value();
        sql.sql("""
                        insert into remembered_computer (series, token_hash, used_at, previous_hash, person_id)
                        select cast(? as varchar), cast(? as varchar), cast(? as timestamp with time zone), '', id
                        from person where id = ? and revocations = ? for update""")
                .params(series, tokenHash, now.atOffset(ZoneOffset.UTC), person, admission.revocations())
                .update();
        sql
                .sql("select series from remembered_computer where person_id = :person order by used_at desc, series")
                .param("person", person)
                .query(String.class)
                .list()
                .stream()
                .skip(MOST_EACH)
                .forEach(this::forget);
    }

    Optional<Computer> find(String series) {
        return sql.sql("""
                        select series, person_id, token_hash, previous_hash, used_at, delivered
                        from remembered_computer where series = :series""").param("series", series).query(Computers::computer).optional();
    }

    /// @return false when another request of the same computer was quicker
    boolean rotate(Computer from, String shownHash, String tokenHash, Instant now) {
        return sql.sql("""
                        update remembered_computer
                        set token_hash = :token, previous_hash = :shown, used_at = :now, delivered = false
                        where series = :series and token_hash = :from""")
                        .param("token", tokenHash)
                        .param("shown", shownHash)
                        .param("from", from.tokenHash())
                        .param("now", now.atOffset(ZoneOffset.UTC))
                        .param("series", from.series())
                        .update()
                == 1;
    }

    void markDelivered(String series, String tokenHash) {
        sql.sql("update remembered_computer set delivered = true where series = ? and token_hash = ? and not delivered")
                .params(series, tokenHash)
                .update();
    }

    int count(PersonId person, Instant usedSince) {
        return sql.sql("select count(*) from remembered_computer where person_id = :person and used_at >= :since")
                .param("since", usedSince.atOffset(ZoneOffset.UTC))
                .param("person", person.value())
                .query(Integer.class)
                .single();
    }

    void forget(String series) {
        sql.sql("delete from remembered_computer where series = :series")
                .param("series", series)
                .update();
    }

    void forgetAll(PersonId person) {
        sql.sql("delete from remembered_computer where person_id = :person")
                .param("person", person.value())
                .update();
    }

    private static Computer computer(ResultSet row, int number) throws SQLException {
        return new Computer(
                row.getString("series"),
                new PersonId(row.getLong("person_id")),
                row.getString("token_hash"),
                row.getString("previous_hash"),
                row.getObject("used_at", OffsetDateTime.class).toInstant(),
                row.getBoolean("delivered"));
    }
}
