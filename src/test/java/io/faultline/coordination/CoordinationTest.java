package io.faultline.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.testing.PostgresServer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@Tag("long")
class CoordinationTest {
    private final DataSource database =
            new DriverManagerDataSource(PostgresServer.shared().newMigratedDatabase());

    private static final class Received implements ChangeFeed.Listener {
        private final BlockingQueue<String> all = new LinkedBlockingQueue<>();

        @Override
        public void changed(String key) {
            all.add(key);
        }

        @Override
        public void catchUp() {
            all.add("catch up");
        }

        String next() throws InterruptedException {
            return String.valueOf(all.poll(30, TimeUnit.SECONDS));
        }
    }

    private static Deployment server() {
        return Deployment.shared(Deployment.DEFAULT_LEASE);
    }

    @Test
    void otherServersReceiveCommittedChangesOfTheirTopicAndCatchUpAfterALostConnection() throws Exception {
        try (var first = PostgresChangeFeed.start(database, server());
                var second = PostgresChangeFeed.start(database, server())) {
            var received = new Received();
            second.subscribe("workshop", received);

            second.publish("workshop", "own");
            first.publish("sign-in", "other topic");
            new TransactionTemplate(new JdbcTransactionManager(database)).executeWithoutResult(transaction -> {
                first.publish("workshop", "rolled back");
                transaction.setRollbackOnly();
            });
            first.publish("workshop", "7 and 8");
            assertThat(received.next()).isEqualTo("7 and 8");

            new JdbcTemplate(database).execute("""
                    select pg_terminate_backend(pid) from pg_stat_activity
                    where datname = current_database() and pid <> pg_backend_pid()""");
            assertThat(received.next()).isEqualTo("catch up");
            first.publish("workshop", "9");
            assertThat(received.next()).isEqualTo("9");
        }
    }

    @Test
    void aJobRunsOnOneServerAtATimeAndAFailureReleasesItsLock() {
        try (var first = new DatabaseJobLocks(database, server());
                var second = new DatabaseJobLocks(database, server())) {
            List<String> ran = new ArrayList<>();

            first.runExclusively("backup", () -> {
                second.runExclusively("backup", () -> ran.add("same job"));
                second.runExclusively("deadlines", () -> ran.add("other job"));
            });
            assertThatThrownBy(() -> first.runExclusively("backup", () -> {
                        throw new IllegalStateException("failed");
                    }))
                    .hasMessage("failed");
            second.runExclusively("backup", () -> ran.add("afterwards"));

            assertThat(ran).containsExactly("other job", "afterwards");
        }
    }
}
