package io.faultline.account;

import io.faultline.account.Guesses.Target;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.sql.DataSource;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The table `rate_limit`, in which several servers count together. Each change is one conditional statement,
/// so parallel tries cannot exceed a limit and a frozen server holds no lock.
///
/// A target is stored as a keyed hash, because it is a client address, or a typed name that may be a password.
final class RateLimitTable implements TryCounter {

    private static final String HMAC = "HmacSHA256";
    private static final SecureRandom RANDOM = new SecureRandom();

    /// Each repetition means that another request has changed the row.
    private static final int MAX_ROUNDS = 20;

    /// Servers' clocks differ by less.
    private static final long CLOCK_TOLERANCE_MILLIS = 10_000;

    private final JdbcClient sql;
    private final AccountTransactions transactions;
    private final InstantSource clock;

    RateLimitTable(DataSource database, InstantSource clock) {
        this.sql = JdbcClient.create(database);
        this.transactions = new AccountTransactions(database);
        this.clock = clock;
    }

    @Override
    public Duration take(Target target) {
        String hash = hash(key(), target);
        long each = target.oneMoreAfter().toMillis();
        for (int round = 0; round < MAX_ROUNDS; round++) {
            long now = clock.millis();
            long latest = now + (target.atOnce() - 1) * each;
            int counted = sql.sql("""
                            update rate_limit set clear_at = greatest(clear_at, ?) + ?
                            where target_hash = ? and clear_at <= ?""").params(now, each, hash, latest).update();
            if (counted == 1) {
                return Duration.ZERO;
            }
            Optional<Long> clearAt = sql.sql("select clear_at from rate_limit where target_hash = ?")
                    .param(hash)
                    .query(Long.class)
                    .optional();
            if (clearAt.isEmpty()) {
                if (insertIfAbsent("insert into rate_limit (target_hash, clear_at) values (?, ?)", hash, now + each)) {
                    return Duration.ZERO;
                }
            } else if (clearAt.get() > latest + each + CLOCK_TOLERANCE_MILLIS) {
                // The clock was set back, which must not lengthen the wait.
                sql.sql("update rate_limit set clear_at = ? where target_hash = ? and clear_at = ?")
                        .params(clock.millis() + target.atOnce() * each, hash, clearAt.get())
                        .update();
            } else if (clearAt.get() > latest) {
                return Duration.ofMillis(Math.min(each, clearAt.get() - latest));
            }
        }
        return Duration.ofSeconds(1);
    }

    @Override
    public void refund(Target target) {
        sql.sql("update rate_limit set clear_at = clear_at - ? where target_hash = ?")
                .params(target.oneMoreAfter().toMillis(), hash(key(), target))
                .update();
    }

    @Override
    public void reset(Target target) {
        delete(hash(key(), target));
    }

    @Override
    public void save() {
        // Every change is stored at once.
    }

    /// Deletes the rows that have expired and, if there are still too many, those that expire first.
    void deleteExpired() {
        sql.sql("delete from rate_limit where clear_at <= ?")
                .param(clock.millis())
                .update();
        sql.sql("""
                        delete from rate_limit where target_hash in (
                            select target_hash from rate_limit order by clear_at desc, target_hash offset ? rows)""").param(MAX_TARGETS).update();
    }

    /// Returns, by hash, how long it takes until each target has all its tries again.
    Map<String, Duration> readAll() {
        var all = new HashMap<String, Duration>();
        long now = clock.millis();
        sql.sql("select target_hash, clear_at from rate_limit where clear_at > ?")
                .param(now)
                .query(row -> {
                    all.put(row.getString("target_hash"), Duration.ofMillis(row.getLong("clear_at") - now));
                });
        return all;
    }

    /// Replaces the rows of these hashes. Only for a server that has the database to itself.
    void writeAll(Map<String, Duration> remaining) {
        transactions.run(() -> remaining.forEach((hash, time) -> {
            delete(hash);
            if (time.isPositive()) {
                sql.sql("insert into rate_limit (target_hash, clear_at) values (?, ?)")
                        .params(hash, clock.millis() + time.toMillis())
                        .update();
            }
        }));
    }

    /// Returns the key that all servers share, which the first caller creates.
    String key() {
        var query = sql.sql("select secret from rate_limit_key where id = 1").query(String.class);
        return query.optional().orElseGet(() -> {
            var secret = new byte[32];
            RANDOM.nextBytes(secret);
            insertIfAbsent(
                    "insert into rate_limit_key (id, secret) values (1, ?)",
                    HexFormat.of().formatHex(secret));
            return query.single();
        });
    }

    static String hash(String key, Target target) {
        return hash(key, target.kind() + " " + target.value());
    }

    static String hash(String key, String message) {
        try {
            var mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(HexFormat.of().parseHex(key), HMAC));
            byte[] text = message.getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(mac.doFinal(text));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("Every Java runtime provides " + HMAC + ".", impossible);
        }
    }

    private void delete(String hash) {
        sql.sql("delete from rate_limit where target_hash = ?").param(hash).update();
    }

    private boolean insertIfAbsent(String statement, Object... values) {
        try {
            transactions.recoverable(() -> sql.sql(statement).params(values).update());
            return true;
        } catch (DuplicateKeyException insertedMeanwhile) {
            return false;
        }
    }
}
