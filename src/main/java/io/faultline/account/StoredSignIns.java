package io.faultline.account;

import io.faultline.account.person.PersonId;
import io.faultline.kernel.Sha256;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The table `sign_in`, from which a browser's sign-in is resumed after a restart or on another server. Each
/// row belongs to one session, which [Visits] ends when the row is deleted or replaced.
///
/// ```
/// add --> current --the browser shows its successor--> replaced --GRACE--> expired --KEPT--> deleted
///            |--not extended for the idle timeout-------------------------^
///            +--timeout, sign-out or revocation--> deleted
/// ```
final class StoredSignIns {

    /// How long a token still works once it has been replaced, so that all tabs of a browser can reload with it.
    static final Duration GRACE = Duration.ofMinutes(1);

    /// How long an expired row is kept. Its session may be open on a server that cannot reach the database, and
    /// would take the missing row for a revocation.
    static final Duration KEPT = Duration.ofDays(1);

    private static final int ROWS_PER_STATEMENT = 200;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final JdbcClient sql;
    private final InstantSource clock;

    StoredSignIns(JdbcClient sql, InstantSource clock) {
        this.sql = sql;
        this.clock = clock;
    }

    /// @param browser the same for a sign-in and all that were resumed from it
    record SignIn(PersonId person, String browser) {}

    static String newToken() {
        var bytes = new byte[32];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /// Stores a sign-in, and returns false if the person's sessions have been ended since the admission. The
    /// row lock waits for a revocation that is under way.
    boolean add(String token, String browser, Admission admission, Duration validity) {
        return sql.sql("""
                        insert into sign_in (token_hash, browser_id, expires_at, person_id)
                        select cast(? as varchar), cast(? as varchar), cast(? as timestamp with time zone), id
                        from person where id = ? and revocations = ? for update""")
                        .params(hash(token), browser, in(validity))
                        .params(admission.person().id().value(), admission.revocations())
                        .update()
                == 1;
    }

    /// Returns the sign-in with this token, unless it has ended or expired.
    Optional<SignIn> find(String token) {
        return sql.sql("select person_id, browser_id from sign_in where token_hash = ? and expires_at > ?")
                .params(hash(token), in(Duration.ZERO))
                .query((row, _) -> new SignIn(new PersonId(row.getLong("person_id")), row.getString("browser_id")))
                .optional();
    }

    /// Lets a token expire after the [#GRACE] period.
    void markReplaced(String token) {
        sql.sql("update sign_in set replaced = true, expires_at = least(expires_at, ?) where token_hash = ?")
                .params(in(GRACE), hash(token))
                .update();
    }

    /// Returns those tokens whose row has been deleted or replaced.
    Set<String> endedAmong(List<String> tokens) {
        var current = new HashSet<String>();
        for (List<String> hashes : hashesPerStatement(tokens)) {
            current.addAll(sql.sql("select token_hash from sign_in where token_hash in (:hashes) and not replaced")
                    .param("hashes", hashes)
                    .query((row, _) -> row.getString("token_hash"))
                    .list());
        }
        var ended = new HashSet<>(tokens);
        ended.removeIf(token -> current.contains(hash(token)));
        return ended;
    }

    /// Skips locked rows, so that it cannot deadlock with a transaction that signs out a whole class. Call it in a
    /// transaction. It takes two statements, because an update with a locking subquery is slow on H2.
    void extend(List<String> tokens, Duration validity) {
        for (List<String> hashes : hashesPerStatement(tokens)) {
            List<String> locked = sql.sql("""
                            select token_hash from sign_in where token_hash in (:hashes) and not replaced
                            for update skip locked""")
                    .param("hashes", hashes)
                    .query((row, _) -> row.getString("token_hash"))
                    .list();
            if (!locked.isEmpty()) {
                sql.sql("update sign_in set expires_at = :end where token_hash in (:hashes)")
                        .param("end", in(validity))
                        .param("hashes", locked)
                        .update();
            }
        }
    }

    void deleteUnlessReplaced(String token) {
        sql.sql("delete from sign_in where token_hash = ? and not replaced")
                .param(hash(token))
                .update();
    }

    void deleteAllOf(SignIn signIn) {
        sql.sql("delete from sign_in where person_id = ? and browser_id = ?")
                .params(signIn.person().value(), signIn.browser())
                .update();
    }

    /// Deletes a person's sign-ins, and refuses those that are just being added. Call it in a transaction.
    void revoke(PersonId person, Optional<String> exceptToken) {
        sql.sql("update person set revocations = revocations + 1 where id = ?")
                .param(person.value())
                .update();
        sql.sql("delete from sign_in where person_id = ? and token_hash <> ?")
                .params(person.value(), exceptToken.map(StoredSignIns::hash).orElse(""))
                .update();
    }

    void deleteExpired() {
        sql.sql("delete from sign_in where expires_at <= ? or (replaced and expires_at <= ?)")
                .params(in(KEPT.negated()), in(Duration.ZERO))
                .update();
    }

    private OffsetDateTime in(Duration time) {
        return clock.instant().plus(time).atOffset(ZoneOffset.UTC);
    }

    private static List<List<String>> hashesPerStatement(List<String> tokens) {
        return tokens.stream()
                .map(StoredSignIns::hash)
                .gather(Gatherers.windowFixed(ROWS_PER_STATEMENT))
                .toList();
    }

    private static String hash(String token) {
        return HexFormat.of().formatHex(Sha256.of(token));
    }
}
