package io.faultline.database;

import static io.faultline.database.PostgresFixture.VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.faultline.coordination.Deployment;
import io.faultline.testing.FaultyTcpProxy;
import io.faultline.testing.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@Tag("long")
class PostgresOutageTest {
    private static final String INSERT = "insert into shedlock values (?, now(), now(), 'test')";

    private final PostgresFixture database = PostgresFixture.migrated();
    private final int port = PostgresServer.shared().port();
    private final FaultyTcpProxy proxy = FaultyTcpProxy.to(port);

    @AfterEach
    void closeProxy() {
        proxy.close();
    }

    private PostgresDatabase connectThroughProxy(Duration lease) {
        return PostgresFixture.connect(proxy.url(database.url()), VERSION, lease);
    }

    private static void inTransaction(DataSource source, Runnable work) {
        new TransactionTemplate(new JdbcTransactionManager(source)).executeWithoutResult(_ -> work.run());
    }

    private static Connection beginInsert(DataSource source, String key) throws SQLException {
        Connection connection = source.getConnection();
        connection.setAutoCommit(false);
        PostgresSessions.sql(connection).sql(INSERT).param(key).update();
        return connection;
    }

    private static CompletableFuture<Void> inBackground(Runnable work) {
        return CompletableFuture.runAsync(work, Thread::startVirtualThread);
    }

    @Test
    void failuresDuringAnOutageSayWhetherAChangeMayHaveBeenSaved() {
        try (var server = connectThroughProxy(Deployment.DEFAULT_LEASE)) {
            var sql = new JdbcTemplate(server);
            var dropped = proxy.dropNextCommitReply("insert into shedlock");
            Throwable lostReply = catchThrowable(() -> inTransaction(server, () -> sql.update(INSERT, "committed")));
            dropped.join();
            Throwable duplicate = catchThrowable(() -> sql.update(INSERT, "committed"));
            Throwable cut = catchThrowable(() -> inTransaction(server, () -> {
                sql.update(INSERT, "rolled back");
                proxy.refuse();
                sql.update(INSERT, "never sent");
            }));
            server.probe();
            Throwable refused = catchThrowable(() -> sql.update(INSERT, "refused"));

            assertThat(DatabaseUnavailableException.notice(lostReply)).contains(OutageNotice.INTERRUPTED);
            assertThat(DatabaseUnavailableException.notice(duplicate)).isEmpty();
            assertThat(DatabaseUnavailableException.notice(cut)).contains(OutageNotice.INTERRUPTED);
            assertThat(DatabaseUnavailableException.notice(refused)).contains(OutageNotice.UNREACHABLE);
            server.probe();
            assertThat(server.problem()).isPresent();

            proxy.restore();
            server.probe();
            assertThat(sql.queryForList("select name from shedlock", String.class))
                    .containsExactly("committed");
        }
    }

    @Test
    void aSilentPartitionWakesWaitingCallersAndLeavesNoLocksBehind() throws Exception {
        try (var server = connectThroughProxy(Duration.ofSeconds(2))) {
            Connection open = beginInsert(server, "key");
            proxy.goSilent();
            var waiting = inBackground(
                    () -> PostgresSessions.sql(open).sql("select 1").query(_ -> {}));

            server.probe();

            assertThat(server.problem()).contains("the server does not respond");
            assertThatThrownBy(() -> waiting.get(30, TimeUnit.SECONDS)).matches(DatabaseUnavailableException::caused);
            proxy.restore();
            server.probe();
            assertThat(new JdbcTemplate(server).update(INSERT, "key")).isOne();
        }
    }

    @Test
    void commitsThatWaitForAStandbyAreAnOutageUntilAWriteSucceeds() {
        try (var primary = PostgresServer.start("fsync=off");
                var server = PostgresFixture.connect(primary.newDatabase(), VERSION, Duration.ofSeconds(2))) {
            // Unlike a reload, a restart has applied the setting when it returns.
            primary.configure("synchronous_standby_names", "*");
            primary.crash();
            server.probe();
            primary.resume();

            server.probe();
            assertThat(server.problem().orElseThrow()).contains("writes hang");

            primary.configure("synchronous_standby_names", "");
            server.probe();
            assertThat(server.problem()).isEmpty();
        }
    }

    @Test
    void aLockedJournalIsAnOutageThatWakesWaitingWriters() throws Exception {
        try (var server = PostgresFixture.connect(database.url(), VERSION, Duration.ofSeconds(2));
                Connection administrator =
                        beginInsert(Objects.requireNonNull(database.admin().getDataSource()), "administrator")) {
            PostgresSessions.sql(administrator)
                    .sql("lock table attempt_line in share mode")
                    .update();
            var waiting = inBackground(() -> new JdbcTemplate(server).update("delete from attempt_line"));

            server.probe();

            assertThat(server.problem().orElseThrow()).contains("writes hang");
            assertThatThrownBy(() -> waiting.get(30, TimeUnit.SECONDS)).matches(DatabaseUnavailableException::caused);
            administrator.rollback();
            server.probe();
            assertThat(server.problem()).isEmpty();
        }
    }

    @Test
    void theNextHostTakesOverWithSynchronousCommits() {
        database.admin().execute("alter database " + database.name() + " set synchronous_commit = off");
        String both = proxy.url(database.url()).replace(proxy.port() + "/", proxy.port() + ",127.0.0.1:" + port + "/");
        try (var server = PostgresFixture.connect(both, VERSION, Deployment.DEFAULT_LEASE)) {
            proxy.close();
            server.probe();
            assertThat(server.problem()).isPresent();
            server.probe();

            assertThat(new JdbcTemplate(server).queryForObject("show synchronous_commit", String.class))
                    .isEqualTo("on");
        }
        assertThatThrownBy(() -> PostgresDatabase.verify(PostgresSettings.of(proxy.url(database.url()), Map.of())))
                .hasMessageContaining("The connection was refused.");
    }

    @Test
    void onlyAnotherServersSilentSessionAtTheEndOfABlockingChainIsEnded() throws Exception {
        try (var frozen = database.connect();
                var server = PostgresFixture.connect(database.url(), VERSION, Duration.ofSeconds(2));
                Connection harmless = beginInsert(frozen, "blocks nobody");
                Connection own = beginInsert(server, "own");
                Connection administrator =
                        beginInsert(Objects.requireNonNull(database.admin().getDataSource()), "administrator");
                Connection middle = beginInsert(frozen, "middle")) {
            var sql = new JdbcTemplate(server);
            var behindOwn = inBackground(() -> sql.update(INSERT, "own"));
            var behindAdministrator = inBackground(() -> sql.update(INSERT, "administrator"));
            Connection blocker = beginInsert(frozen, "end");
            long start = System.nanoTime();
            var chain = inBackground(
                    () -> PostgresSessions.sql(middle).sql(INSERT).param("end").update());
            var behindChain = inBackground(() -> sql.update(INSERT, "middle"));

            while (!chain.isDone() && System.nanoTime() - start < TimeUnit.SECONDS.toNanos(30)) {
                server.probe();
                chain.copy().completeOnTimeout(null, 50, TimeUnit.MILLISECONDS).join();
            }

            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(500));
            assertThat(chain).isCompleted();
            assertThatThrownBy(blocker::commit).matches(DatabaseUnavailableException::caused);
            harmless.commit();
            own.rollback();
            administrator.rollback();
            middle.rollback();
            CompletableFuture.allOf(behindOwn, behindAdministrator, behindChain).get(30, TimeUnit.SECONDS);
        }
    }
}
