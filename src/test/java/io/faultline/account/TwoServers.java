package io.faultline.account;

import io.faultline.coordination.ChangeFeed;
import io.faultline.coordination.Deployment;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/// The account modules of two servers on one database, which can be made unreachable.
final class TwoServers {

    /// Holds the notifications for one server until the test delivers them.
    static final class Feed implements ChangeFeed {
        private final List<Listener> listeners = new ArrayList<>();
        private final List<String> inbox;
        private final List<String> outbox;

        Feed(List<String> inbox, List<String> outbox) {
            this.inbox = inbox;
            this.outbox = outbox;
        }

        @Override
        public void publish(String topic, String key) {
            outbox.add(key);
        }

        @Override
        public void subscribe(String topic, Listener listener) {
            listeners.add(listener);
        }

        void deliver() {
            inbox.forEach(key -> listeners.forEach(listener -> listener.changed(key)));
            inbox.clear();
        }

        void reconnect() {
            inbox.clear();
            listeners.forEach(Listener::catchUp);
        }
    }

    volatile boolean outage;
    final Database database =
            new Database(new DelegatingDataSource(Database.empty().source()) {
                @Override
                public Connection getConnection() throws SQLException {
                    if (outage) {
                        throw new SQLException("The database is unreachable.", "08001");
                    }
                    return super.getConnection();
                }
            });

    private final List<String> toFirst = new CopyOnWriteArrayList<>();
    private final List<String> toSecond = new CopyOnWriteArrayList<>();
    final Feed firstFeed = new Feed(toFirst, toSecond);
    final AccountRoom first = start(firstFeed);
    final AccountRoom second = start(new Feed(toSecond, toFirst));

    /// Starts one more server.
    AccountRoom start(ChangeFeed feed) {
        return new AccountRoom(database, Deployment.shared(Deployment.DEFAULT_LEASE), feed);
    }

    /// Makes the calls at the same moment, on each server in turn.
    <T> List<T> atOnce(int calls, Function<AccountRoom, T> call) {
        var start = new CyclicBarrier(calls);
        List<Callable<T>> tasks = IntStream.range(0, calls)
                .<Callable<T>>mapToObj(number -> () -> {
                    start.await();
                    return call.apply(number % 2 == 0 ? first : second);
                })
                .toList();
        try (var threads = Executors.newFixedThreadPool(calls)) {
            var results = new ArrayList<T>();
            for (var task : threads.invokeAll(tasks)) {
                results.add(task.get());
            }
            return results;
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }
}
