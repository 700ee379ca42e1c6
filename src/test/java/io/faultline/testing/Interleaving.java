package io.faultline.testing;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.security.concurrent.DelegatingSecurityContextRunnable;

/// A server's connections to a shared database, which a test can hold up after a chosen statement while another
/// server acts. It works on H2 and on PostgreSQL.
public final class Interleaving {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(60);

    private final DataSource shared;
    private final boolean h2;
    private final AtomicReference<@Nullable Pause> next = new AtomicReference<>();

    private record Pause(String statement, Runnable action) {}

    public Interleaving(DataSource shared) {
        this.shared = shared;
        var sql = new JdbcTemplate(shared);
        ConnectionCallback<String> product =
                connection -> connection.getMetaData().getDatabaseProductName();
        h2 = "H2".equals(sql.execute(product));
        if (h2) {
            sql.execute("set default_lock_timeout " + TIME_LIMIT.toMillis());
        }
    }

    /// Returns the connections of the server that is held up.
    public DataSource source() {
        return new DelegatingDataSource(shared) {
            @Override
            public Connection getConnection() throws SQLException {
                return watch(Connection.class, shared.getConnection(), "");
            }
        };
    }

    /// Starts an action on another thread, as the same user, after the next statement that contains the text. The
    /// server continues when the action has ended or waits for a row lock.
    public CompletableFuture<Void> after(String statement, Runnable action) {
        var outcome = new CompletableFuture<Void>();
        Runnable asUser = new DelegatingSecurityContextRunnable(action);
        next.set(new Pause(statement, () -> {
            Thread.ofPlatform().daemon().start(() -> {
                try {
                    asUser.run();
                    outcome.complete(null);
                } catch (RuntimeException | AssertionError failure) {
                    outcome.completeExceptionally(failure);
                }
            });
            awaitEndOrLock(outcome);
        }));
        return outcome.orTimeout(TIME_LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private void awaitEndOrLock(CompletableFuture<Void> outcome) {
        try (Connection connection = shared.getConnection()) {
            var sql = JdbcClient.create(new SingleConnectionDataSource(connection, true));
            String waiting = h2
                    ? "select count(*) from information_schema.sessions where blocker_id is not null"
                    : "select count(*) from pg_stat_activity"
                            + " where datname = current_database() and wait_event_type = 'Lock'";
            while (!outcome.isDone() && !anyWaits(sql, waiting)) {
                outcome.handle((_, _) -> true)
                        .completeOnTimeout(false, 2, TimeUnit.MILLISECONDS)
                        .join();
            }
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static boolean anyWaits(JdbcClient sql, String query) {
        try {
            return sql.sql(query).query(Long.class).single() > 0;
        } catch (UncategorizedSQLException failure) {
            // H2 fails to list a session whose transaction ends during the query. That session does not wait.
            if (failure.getMostSpecificCause() instanceof NullPointerException) {
                return false;
            }
            throw failure;
        }
    }

    private <T> T watch(Class<T> type, T target, String sql) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    Object result;
                    try {
                        result = method.invoke(target, arguments);
                    } catch (InvocationTargetException failed) {
                        throw failed.getTargetException();
                    }
                    if (result instanceof PreparedStatement statement) {
                        return watch(PreparedStatement.class, statement, String.valueOf(arguments[0]));
                    }
                    Pause pause = next.get();
                    if (pause != null
                            && method.getName().startsWith("execute")
                            && sql.contains(pause.statement())
                            && next.compareAndSet(pause, null)) {
                        pause.action().run();
                    }
                    return result;
                }));
    }
}
