package io.faultline.account;

import io.faultline.kernel.Sha256;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The table `sign_in`, from which a browser's sign-in is resumed after a restart. [Visits] extends a row while its
/// session lives and deletes it when the session ends.
final class StoredSignIns {

    /// How long a token still works once it has been replaced, so that all tabs of a browser can reload with it.
    static final Duration GRACE = Duration.ofMinutes(1);

    private static final SecureRandom RANDOM = new SecureRandom();

    private final JdbcClient sql;
    private final InstantSource clock;

    StoredSignIns(JdbcClient sql, InstantSource clock) {
        this.sql = sql;
        this.clock = clock;
    }

    /// Stores a sign-in and returns its token.
    String add(PersonId person, Duration validity) {
        var bytes = new byte[32];
        RANDOM.nextBytes(bytes);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        sql.sql("insert into sign_in (token_hash, person_id, expires_at) values (?, ?, ?)")
                .params(hash(token), person.value(), in(validity))
                .update();
        return token;
    }

    /// Returns whose token this is, if it is valid, and lets it expire after the [#GRACE] period.
    Optional<PersonId> redeem(String token) {
        sql.sql("update sign_in set expires_at = :end where token_hash = :hash and expires_at > :end")
                .param("end", in(GRACE))
                .param("hash", hash(token))
                .update();
        return sql.sql("select person_id from sign_in where token_hash = ? and expires_at > ?")
                .params(hash(token), in(Duration.ZERO))
                .query((row, _) -> new PersonId(row.getLong("person_id")))
                .optional();
    }

    void extend(String token, Duration validity) {
        sql.sql("update sign_in set expires_at = ? where token_hash = ?")
                .params(in(validity), hash(token))
                .update();
    }

    void delete(String token) {
        sql.sql("delete from sign_in where token_hash = ?").param(hash(token)).update();
    }

    void deleteAll(PersonId person, Optional<String> exceptToken) {
        sql.sql("delete from sign_in where person_id = ? and token_hash <> ?")
                .params(person.value(), exceptToken.map(StoredSignIns::hash).orElse(""))
                .update();
    }

    void deleteExpired() {
        sql.sql("delete from sign_in where expires_at <= ?")
                .param(in(Duration.ZERO))
                .update();
    }

    private OffsetDateTime in(Duration time) {
        return clock.instant().plus(time).atOffset(ZoneOffset.UTC);
    }

    private static String hash(String token) {
        return HexFormat.of().formatHex(Sha256.of(token));
    }
}
