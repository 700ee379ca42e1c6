package io.faultline.coordination;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;

/// A [ChangeFeed] on PostgreSQL's `LISTEN` and `NOTIFY`. It keeps one connection of the pool.
public final class PostgresChangeFeed implements ChangeFeed, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresChangeFeed.class);
    private static final String CHANNEL = "faultline";
    private static final int WAIT_MILLIS = 500;

    private final DataSource database;
    private final JdbcTemplate sql;
    private final Deployment deployment;
    private final Map<String, List<Listener>> listeners = new ConcurrentHashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CountDownLatch listening = new CountDownLatch(1);

    private PostgresChangeFeed(DataSource database, Deployment deployment) {
        this.database = database;
        this.sql = new JdbcTemplate(database);
        this.deployment = deployment;
    }

    /// Starts listening, and waits for the first connection for at most one lease.
    public static PostgresChangeFeed start(DataSource database, Deployment deployment) {
        var feed = new PostgresChangeFeed(database, deployment);
        Thread.ofPlatform().daemon().name("change-feed").start(feed::run);
        var _ = await(feed.listening, deployment.lease());
        return feed;
    }

    @Override
    public void publish(String topic, String key) {
        sql.query("select pg_notify(?, ?)", _ -> {}, CHANNEL, deployment.serverId() + " " + topic + " " + key);
    }

    @Override
    public void subscribe(String topic, Listener listener) {
        listeners.computeIfAbsent(topic, _ -> new CopyOnWriteArrayList<>()).add(listener);
    }

    @Override
    public void close() {
        closed.countDown();
    }

    private void run() {
        do {
            try (Connection connection = database.getConnection()) {
                listen(connection);
            } catch (SQLException | RuntimeException outage) {
                LOG.debug("Changes on other servers are not received until the database is available", outage);
            }
        } while (!await(closed, Duration.ofMillis(WAIT_MILLIS)));
    }

    private void listen(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("listen " + CHANNEL);
            listeners.values().forEach(all -> all.forEach(listener -> deliver(listener::catchUp)));
            listening.countDown();
            PGConnection postgres = connection.unwrap(PGConnection.class);
            int timeoutSeconds = (int) deployment.lease().toSeconds();
            // A connection that was cut without a reset would only stay silent, so it is checked.
            while (closed.getCount() > 0 && connection.isValid(timeoutSeconds)) {
                for (PGNotification notification : postgres.getNotifications(WAIT_MILLIS)) {
                    dispatch(notification.getParameter().split(" ", 3));
                }
            }
            statement.execute("unlisten " + CHANNEL);
        } catch (SQLException broken) {
            // The pool does not see a failure of the unwrapped connection.
            connection.abort(Runnable::run);
            throw broken;
        }
    }

    private void dispatch(String[] serverTopicAndKey) {
        if (serverTopicAndKey.length == 3 && !serverTopicAndKey[0].equals(deployment.serverId())) {
            for (Listener listener : listeners.getOrDefault(serverTopicAndKey[1], List.of())) {
                deliver(() -> listener.changed(serverTopicAndKey[2]));
            }
        }
    }

    private static void deliver(Runnable delivery) {
        try {
            delivery.run();
        } catch (RuntimeException fault) {
            LOG.warn("A change on another server could not be applied", fault);
        }
    }

    private static boolean await(CountDownLatch latch, Duration timeout) {
        try {
            return latch.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
