package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.faultline.coordination.ChangeFeed;
import io.faultline.coordination.Deployment;
import io.faultline.testing.PostgresServer;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.store.AttemptLeases;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The renewal of all leases of a server in one row, on PostgreSQL.
@Tag("long")
class ServerLeaseTest {
    private static final HikariDataSource DATABASE = new HikariDataSource();

    private final TestBench first = server();
    private final TestBench second = server();
    private final AttemptId id = first.open(TestBench.TASK);
    private final LeaseKeeper keeper = new LeaseKeeper(first.attempts, first.around.leases());

    @BeforeAll
    static void connect() {
        DATABASE.setJdbcUrl(PostgresServer.shared().newMigratedDatabase());
    }

    @AfterAll
    static void disconnect() {
        DATABASE.close();
    }

    private static TestBench server() {
        return TestBench.server(DATABASE, Deployment.shared(Duration.ofMinutes(5)), ChangeFeed.NONE);
    }

    @Test
    void aRenewedLeaseIsNotWrittenAgainAndExpiresWithItsServer() {
        first.attempt(id).subscribe(true, new Screen());
        keeper.renew();
        String version = leaseColumn("xmin", id);
        keeper.renew();

        var others = second.around.leases();
        assertThat(leaseColumn("xmin", id)).isEqualTo(version);
        assertThat(others.ownersElsewhere(List.of(id))).containsKey(id);
        assertThat(others.acquire(id, AttemptLeases.Claim.IF_FREE)).isEmpty();

        first.sql.update("update server_lease set expires_at = now() - interval '1 second'");
        assertThat(others.ownersElsewhere(List.of(id))).isEmpty();
        assertThat(others.isHeldElsewhere(id)).isFalse();
        assertThat(others.acquire(id, AttemptLeases.Claim.IF_FREE)).isPresent();
    }

    @Test
    void aLeaseThatARunningServerNoLongerRenewsGetsAnExpiry() {
        AttemptId kept = first.open(TestBench.TASK);
        first.attempt(id).subscribe(true, new Screen());
        first.attempt(kept).subscribe(true, new Screen());
        keeper.renew();

        first.around.leases().renew(Map.of(first.attempt(kept).lease().orElseThrow(), Optional.empty()));

        assertThat(leaseColumn("isfinite(expires_at)", id)).isEqualTo("true");
        assertThat(leaseColumn("isfinite(expires_at)", kept)).isEqualTo("false");
    }

    private String leaseColumn(String column, AttemptId attempt) {
        return String.valueOf(first.sql.queryForObject(
                "select " + column + "::text from attempt_lease where attempt_id = ?", String.class, attempt.value()));
    }
}
