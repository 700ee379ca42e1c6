package io.faultline.planning.workshop;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.coordination.Deployment;
import io.faultline.coordination.PostgresChangeFeed;
import io.faultline.course.CourseRoom;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.testing.PostgresServer;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// Runs on PostgreSQL only, whose notifications connect the servers.
@Tag("long")
class WorkshopChangesTest {

    private final DataSource database =
            new DriverManagerDataSource(PostgresServer.shared().newMigratedDatabase());
    private final CourseRoom room =
            new CourseRoom(LabLibrary.shipped(), new AccountRoom(new Database(database))).started();

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void anotherServerUpdatesItsPagesAndDropsDeletedInventoriesAlsoAfterMissingTheNotification() throws Exception {
        try (var firstFeed = feed();
                var secondFeed = feed()) {
            var first = new WorkshopServicesFixture(room.accounts, room.bench.workbench, firstFeed);
            var second = new WorkshopServicesFixture(room.accounts, room.bench.workbench, secondFeed);
            var unheard = new WorkshopServicesFixture(room.accounts, room.bench.workbench);
            var updates = new Semaphore(0);
            var dropped = new LinkedBlockingQueue<Inventory>();
            WorkshopId id = first.facilitation.create("Data center");
            second.changes.subscribe(id, updates::release);
            second.changes.onInventoryDeleted(deleted -> deleted.ifPresent(dropped::add));

            first.facilitation.importInventory(id, TestInventories.cluster(2, 4));
            assertThat(updates.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
            Inventory shown =
                    second.workshops.inputs(id, BrowserToken.NONE).inventory().orElseThrow();
            first.facilitation.deleteInventory(id);
            assertThat(dropped.poll(30, TimeUnit.SECONDS)).isEqualTo(shown);
            assertThat(updates.tryAcquire(30, TimeUnit.SECONDS)).isTrue();

            unheard.facilitation.importInventory(id, TestInventories.cluster(3, 6));
            shown = second.workshops.inputs(id, BrowserToken.NONE).inventory().orElseThrow();
            unheard.facilitation.delete(id);
            assertThat(updates.availablePermits()).isZero();
            new JdbcTemplate(database).execute("""
                    select pg_terminate_backend(pid) from pg_stat_activity
                    where datname = current_database() and pid <> pg_backend_pid()""");
            assertThat(updates.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
            assertThat(dropped.poll(30, TimeUnit.SECONDS)).isEqualTo(shown);
        }
    }

    private PostgresChangeFeed feed() {
        return PostgresChangeFeed.start(database, Deployment.shared(Deployment.DEFAULT_LEASE));
    }
}
