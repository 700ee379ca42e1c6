package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.faultline.advisor.drools.Listener;
import io.faultline.coordination.ChangeFeed;
import io.faultline.coordination.Deployment;
import io.faultline.coordination.gate.TestGates;
import io.faultline.testing.FaultyTcpProxy;
import io.faultline.testing.PostgresServer;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.CommandLine;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.replay.Replay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Two servers on one PostgreSQL database. Notifications are lost unless a test delivers them.
@Tag("long")
class AttemptLeaseTest {
    private static final HikariDataSource DATABASE = new HikariDataSource();
    private static final Duration MOMENT = Duration.ofMillis(300);

    private final List<Runnable> notifications = new ArrayList<>();
    private final List<Feed> feeds = new ArrayList<>();
    private final TestBench first = server();
    private final TestBench second = server();
    private final AttemptId id = first.open(TestBench.TASK);

    private record Subscriber(String topic, ChangeFeed.Listener listener) {}

    private final class Feed implements ChangeFeed {
        private final List<Subscriber> subscribers = new ArrayList<>();

        @Override
        public void publish(String topic, String key) {
            feeds.stream()
                    .filter(other -> !other.equals(this))
                    .flatMap(other -> other.subscribers.stream())
                    .filter(subscriber -> subscriber.topic().equals(topic))
                    .forEach(subscriber ->
                            notifications.add(() -> subscriber.listener().changed(key)));
        }

        @Override
        public void subscribe(String topic, Listener listener) {
            subscribers.add(new Subscriber(topic, listener));
        }
    }

    @BeforeAll
    static void connect() {
        DATABASE.setJdbcUrl(PostgresServer.shared().newMigratedDatabase());
    }

    @AfterAll
    static void disconnect() {
        DATABASE.close();
    }

    private TestBench server() {
        feeds.add(new Feed());
        return TestBench.server(DATABASE, Deployment.shared(Duration.ofMinutes(5)), feeds.getLast());
    }

    private void deliverNotifications() {
        List<Runnable> waiting = List.copyOf(notifications);
        notifications.clear();
        waiting.forEach(Runnable::run);
    }

    private static LeaseKeeper keeper(TestBench server) {
        return new LeaseKeeper(server.attempts, server.around.leases());
    }

    private Screen open(TestBench server, AttemptId attempt, boolean owner) {
        var screen = new Screen();
        server.attempt(attempt).subscribe(owner, screen);
        server.pass(MOMENT);
        return screen;
    }

    private Outcome run(TestBench server, String command) {
        CompletableFuture<Outcome> result = server.attempt(id).submit(command);
        server.pass(MOMENT);
        assertThat(result).isCompleted();
        return result.join();
    }

    private List<String> stored(AttemptId attempt) {
        return first.around.lines().lines(attempt).stream()
                .map(JournalLine::text)
                .toList();
    }

    private void expire(AttemptId attempt) {
        first.sql.update(
                "update attempt_lease set expires_at = now() - interval '1 second' where attempt_id = ?",
                attempt.value());
    }

    private static List<String> notices(Screen screen) {
        return screen.last().notices().stream().map(Notice::text).toList();
    }

    @Test
    void theOwnerTakesAnAttemptOverAndTheFormerWriterIsFencedAtItsNextCommit() {
        Screen old = open(first, id, true);
        run(first, "Stop-VM WEB01");
        AttemptId unrelated = first.open(TestBench.TASK);
        var unsaved = first.attempt(id).submit("Stop-VM SQL01");
        var inTheSameGroup = first.attempt(unrelated).submit("Stop-VM SQL01");

        Screen moved = open(second, id, true);
        first.pass(MOMENT);

        assertThat(moved.last().pace().running()).isTrue();
        assertThat(notices(moved)).isEmpty();
        assertThat(unsaved).isCompletedWithValueMatching(Outcome.Told.class::isInstance);
        assertThat(inTheSameGroup).isCompletedWithValueMatching(Outcome.Accepted.class::isInstance);
        assertThat(notices(old)).singleElement().asString().contains("opened in another window");
        assertThat(run(second, "Stop-VM DC01")).isInstanceOf(Outcome.Accepted.class);
        assertThat(stored(id)).containsExactly("Stop-VM -Name WEB01", "Stop-VM -Name DC01");
        assertThat(first.around.journal().statistics().leasesLost()).isOne();
    }

    @Test
    void aPageThatLostItsLeaseRefusesCommandsUntilItIsReloadedOrTheLeaseIsFree() {
        Screen old = open(first, id, true);
        open(second, id, true);
        deliverNotifications();
        first.pass(MOMENT);

        assertThat(run(first, "Stop-VM SQL01")).isInstanceOf(Outcome.Told.class);
        assertThat(old.last().newConsole()).extracting(ConsoleEntry::typed).containsExactly("Stop-VM SQL01");

        open(first, id, true);
        deliverNotifications();
        assertThat(run(first, "Stop-VM WEB01")).isInstanceOf(Outcome.Accepted.class);
        assertThat(notices(old)).isEmpty();

        second.pass(MOMENT);
        keeper(first).releaseAll();
        assertThat(run(second, "Stop-VM DC01")).isInstanceOf(Outcome.Accepted.class);
        assertThat(stored(id)).containsExactly("Stop-VM -Name WEB01", "Stop-VM -Name DC01");
    }

    @Test
    void theOwnerCanReturnToAServerThatHasNotNoticedItsLoss() {
        open(first, id, true);
        open(second, id, true);
        run(second, "Stop-VM WEB01");

        Screen back = open(first, id, true);

        assertThat(run(first, "Stop-VM DC01")).isInstanceOf(Outcome.Accepted.class);
        assertThat(notices(back)).isEmpty();
        assertThat(stored(id)).containsExactly("Stop-VM -Name WEB01", "Stop-VM -Name DC01");
    }

    @Test
    void aWatcherOnAnotherServerFollowsTheJournalWithoutWriting() {
        Screen owner = open(first, id, true);
        var views = new ArrayList<BenchView>();
        second.attempt(id).subscribe(false, views::add);

        run(first, "Move-ClusterVirtualMachineRole SQL01");
        deliverNotifications();
        second.pass(MOMENT);
        assertThat(views.stream().flatMap(view -> view.newCommands().stream())).hasSize(1);

        for (int seconds = 0; seconds < 70; seconds += 7) {
            first.pass(Duration.ofSeconds(7));
            second.pass(Duration.ofSeconds(1));
        }
        run(first, "Stop-VM WEB01");
        var _ = first.attempt(id).change(Pace::paused);
        first.pass(MOMENT);
        second.pass(Duration.ofSeconds(2));

        assertThat(views).filteredOn(BenchView::full).hasSize(1);
        assertThat(views.getLast().state()).isEqualTo(owner.last().state());
        assertThat(views.getLast().now()).isEqualTo(owner.last().now());
        assertThat(views.getLast().pace().running()).isFalse();
        assertThat(views.stream().flatMap(view -> view.newConsole().stream()))
                .extracting(ConsoleEntry::typed)
                .containsExactly("Move-ClusterVirtualMachineRole SQL01", "Stop-VM WEB01");
        assertThat(views.getLast().notices()).extracting(Notice::kind).containsExactly(Notice.Kind.READ_ONLY_REPLAY);
        assertThat(first.sql.queryForObject(
                        "select token from attempt_lease where attempt_id = ?", Long.class, id.value()))
                .isOne();
    }

    @Test
    void aCommitWhoseReplyWasLostOnTheNetworkIsAcknowledgedAndStoredOnce() {
        try (var network = FaultyTcpProxy.to(PostgresServer.shared().port());
                var pool = new HikariDataSource()) {
            pool.setJdbcUrl(network.url(DATABASE.getJdbcUrl()));
            pool.setMaximumPoolSize(1);
            var server = TestBench.server(pool, Deployment.shared(Duration.ofMinutes(5)), ChangeFeed.NONE);
            open(server, id, true);
            var dropped = network.dropNextCommitReply("insert into attempt_line");

            assertThat(run(server, "Stop-VM WEB01")).isInstanceOf(Outcome.Accepted.class);

            assertThat(dropped).isCompleted();
            assertThat(stored(id)).containsExactly("Stop-VM -Name WEB01");
        }
    }

    @Test
    void aCommitWhoseReplyWasLostIsStoredOnceEvenIfTheLeaseMovesMeanwhile() {
        open(first, id, true);
        run(first, "Stop-VM WEB01");

        first.database.losesReply = true;
        var inDoubt = first.attempt(id).submit("Stop-VM DC01");
        first.commit();
        var moved = new Screen();
        second.attempt(id).subscribe(true, moved);
        first.pass(MOMENT);

        assertThat(inDoubt).isCompletedWithValueMatching(Outcome.Told.class::isInstance);
        assertThat(moved.last().newCommands())
                .extracting(CommandLine::text)
                .containsExactly("Stop-VM -Name WEB01", "Stop-VM -Name DC01")
                .isEqualTo(stored(id));
    }

    @Test
    void aDeadlineLeavesAnAttemptToItsHolderUntilTheLeaseExpires() {
        AttemptId lab = first.open(new Task.OfLab("patch-a-host-without-downtime"));
        open(first, lab, true);
        var collector = new Collector(second.attempts);

        assertThat(collector.handIn(lab).orElseThrow()).isCompletedExceptionally();
        expire(lab);
        keeper(first).renew();
        assertThat(collector.handIn(lab).orElseThrow()).isCompletedExceptionally();

        expire(lab);
        var receipt = collector.handIn(lab).orElseThrow();
        second.pass(MOMENT);
        assertThat(receipt).isCompleted();
        assertThat(stored(lab))
                .containsExactly(receipt.join().code() + " {\"status\":\"CHECKED\",\"deductions\":[],\"unmet\":[]}");
    }

    @Test
    void presenceIsKnownOnOtherServersWhileTheLeaseLasts() {
        var page = first.attempt(id).subscribe(true, new Screen());
        keeper(first).renew();
        assertThat(second.attempts.ownersSince(List.of(id))).isEqualTo(first.attempts.ownersSince(List.of(id)));
        assertThat(second.attempts.ownersSince(List.of(id))).containsOnlyKeys(id);

        expire(id);
        assertThat(second.attempts.ownersSince(List.of(id))).isEmpty();

        page.close();
        keeper(first).renew();
        assertThat(second.attempts.ownersSince(List.of(id))).isEmpty();
        assertThat(second.attempts.isHeldElsewhere(id)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void workIsRestoredAfterAFailoverThatAlsoLostTheLease(boolean openedElsewhere) {
        var standby = new LaggingStandby(first.sql);
        Screen page = open(first, id, true);
        run(first, "Stop-VM WEB01");
        standby.promote();
        if (openedElsewhere) {
            open(second, id, true);
            second.pass(Duration.ofSeconds(3));
        }

        keeper(first).catchUp();
        first.pass(MOMENT);

        assertThat(notices(page)).singleElement().asString().startsWith("Your saved work was restored");
        assertThat(run(first, "Stop-VM DC01")).isInstanceOf(Outcome.Accepted.class);
        assertThat(stored(id)).containsExactly("Stop-VM -Name WEB01", "Stop-VM -Name DC01");
    }

    @Test
    void lostCommandsAreListedIfTheAttemptHasContinuedWithoutThem() {
        Screen page = open(first, id, true);
        var standby = new LaggingStandby(first.sql);
        run(first, "Stop-VM WEB01");
        standby.promote();
        open(second, id, true);
        run(second, "Stop-VM DC01");

        keeper(first).catchUp();
        first.pass(MOMENT);

        assertThat(notices(page)).anyMatch(text -> text.contains("lost some of your work: “Stop-VM -Name WEB01”."));
        assertThat(run(second, "Stop-VM SQL01")).isInstanceOf(Outcome.Accepted.class);
        assertThat(stored(id)).containsExactly("Stop-VM -Name DC01", "Stop-VM -Name SQL01");
    }

    @Test
    void anIdleAttemptIsReleased() {
        first.attempt(id);

        first.nanos += OpenAttempts.IDLE;
        first.attempts.tidy(first.nanos);
        first.commit();

        assertThat(second.attempt(id).lease()).isPresent();
    }

    @Test
    void deletingAnAttemptClosesItsPagesOnTheServerThatHoldsIt() {
        var closed = new ArrayList<String>();
        first.attempt(id).subscribe(true, new Screen(), () -> closed.add("page"));
        var owner = first.attempt(id).opening().owner();

        assertThat(new Sandboxes(second.attempts, second.around, TestGates.timedBy(second.around.wall()::nanos))
                        .delete(owner, Set.of(id)))
                .containsExactly(id);
        keeper(first).renew();
        first.pass(MOMENT);

        assertThat(closed).containsExactly("page");
        assertThat(first.attempts.find(id)).isEmpty();
    }

    @Test
    void inAnyOrderOfEventsAcknowledgedCommandsAreStoredOnceAndTheJournalReplays() {
        var random = new Random(36);
        List<TestBench> servers = List.of(first, second);
        var results = new ArrayList<CompletableFuture<Outcome>>();
        for (int step = 0; step < 400; step++) {
            TestBench server = servers.get(random.nextInt(2));
            switch (random.nextInt(12)) {
                case 0 -> server.attempt(id).subscribe(true, _ -> {});
                case 1 -> deliverNotifications();
                case 2 -> keeper(server).renew();
                case 3 -> expire(id);
                case 4 -> server.database.losesReply = true;
                case 5, 6, 7 -> results.add(server.attempt(id).submit(numbered(results.size())));
                default -> server.pass(Duration.ofMillis(200));
            }
        }
        servers.forEach(server -> server.pass(Duration.ofSeconds(5)));

        assertThat(results).allMatch(CompletableFuture::isDone);
        List<String> acknowledged = new ArrayList<>();
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i).join() instanceof Outcome.Accepted) {
                acknowledged.add(numbered(i));
            }
        }
        assertThat(acknowledged).hasSizeBetween(20, results.size() - 20);
        assertThat(stored(id)).doesNotHaveDuplicates().containsSubsequence(acknowledged);
        assertThat(first.around
                        .replay()
                        .of(first.attempt(id).beginning(), first.around.lines().written(id)))
                .isInstanceOf(Replay.Result.Equal.class);
    }

    private static String numbered(int number) {
        return "(Get-ClusterGroup SQL01).FailoverThreshold = " + (number + 10);
    }
}
