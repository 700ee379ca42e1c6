package io.faultline.course.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.person.PersonId;
import io.faultline.coordination.ChangeFeed;
import io.faultline.coordination.Deployment;
import io.faultline.course.CourseRoom;
import io.faultline.course.classes.ClassId;
import io.faultline.testing.Wiring;
import io.faultline.workbench.model.Subscription;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DelegatingDataSource;

@Tag("database")
class LearnerPagesTest {

    private final CourseRoom room = new CourseRoom().started();
    private final ClassId classId = room.theClass().id();
    private final PersonId ada = room.learners("Ada").getFirst().id();
    private final List<ChangeFeed.Listener> listeners = new ArrayList<>();
    private final List<LearnerInbox> received = new ArrayList<>();
    private int statements;
    private boolean outage;

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    private LearnerPages startServer() {
        var sql = JdbcClient.create(new DelegatingDataSource(room.accounts.database.source()) {
            @Override
            public Connection getConnection() throws SQLException {
                if (outage) {
                    throw new SQLException("The database is unreachable.", "08001");
                }
                statements++;
                return super.getConnection();
            }
        });
        var feed = new ChangeFeed() {
            @Override
            public void publish(String topic, String key) {
                listeners.forEach(listener -> listener.changed(key));
            }

            @Override
            public void subscribe(String topic, ChangeFeed.Listener listener) {
                listeners.add(listener);
            }
        };
        return new Wiring()
                .with(sql, feed, room.accounts.clock, Deployment.shared(Deployment.DEFAULT_LEASE))
                .get(LearnerPages.class);
    }

    @Test
    void twoThousandPagesOpenWithoutAStatementAndIdleWithOneEveryTenSeconds() {
        LearnerPages server = startServer();
        for (int id = 1; id <= 2_000; id++) {
            server.open(new PersonId(id), () -> true, received::add);
        }
        assertThat(statements).isZero();
        server.refresh();
        assertThat(received).hasSize(2_000);
        assertThat(statements).isLessThan(12);

        statements = 0;
        for (int second = 0; second < 30; second++) {
            room.accounts.clock.pass(Duration.ofSeconds(1));
            server.refresh();
        }
        assertThat(statements).isEqualTo(3);
    }

    @Test
    void aLearnerIsOnlineUntilTheirLastTabOnAnyServerIsClosedOrDisconnected() {
        LearnerPages first = startServer();
        LearnerPages second = startServer();
        var connected = new AtomicBoolean(true);
        Subscription onFirst = first.open(ada, () -> true, _ -> {});
        Subscription onSecond = second.open(ada, () -> true, _ -> {});
        second.open(ada, connected::get, _ -> {});
        first.refresh();
        assertThat(second.findOnline()).containsExactly(ada);

        onFirst.close();
        onSecond.close();
        first.refresh();
        second.refresh();
        assertThat(first.findOnline()).containsExactly(ada);

        connected.set(false);
        room.accounts.clock.pass(Duration.ofSeconds(15));
        second.refresh();
        assertThat(first.findOnline()).isEmpty();
    }

    @Test
    void theLearnersOfAKilledServerGoOffline() {
        LearnerPages killed = startServer();
        killed.open(ada, () -> true, _ -> {});
        killed.refresh();
        assertThat(startServer().findOnline()).containsExactly(ada);

        room.accounts
                .database
                .sql()
                .sql("update server_presence set written_at = written_at - interval '31' second")
                .update();
        assertThat(startServer().findOnline()).isEmpty();
    }

    @Test
    void aChangeArrivesByNotificationAfterAnOutageOrWithinAMinute() {
        LearnerPages server = startServer();
        server.open(ada, () -> true, received::add);
        server.refresh();
        List<Runnable> triggers = List.of(
                () -> startServer().reportChange(Optional.of(ada)),
                () -> startServer().reportChange(Optional.empty()),
                () -> {
                    listeners.forEach(ChangeFeed.Listener::catchUp);
                    outage = true;
                    assertThatThrownBy(server::refresh).isInstanceOf(DataAccessException.class);
                    outage = false;
                },
                () -> room.accounts.clock.pass(Duration.ofMinutes(1)));
        for (int sent = 0; sent < triggers.size(); sent++) {
            assertThat(room.get(Announcements.class).send(classId, Optional.empty(), "Hello"))
                    .isEmpty();
            server.refresh();
            assertThat(received.getLast().unread()).hasSize(sent);
            triggers.get(sent).run();
            server.refresh();
            assertThat(received.getLast().unread()).hasSize(sent + 1);
        }
    }
}
