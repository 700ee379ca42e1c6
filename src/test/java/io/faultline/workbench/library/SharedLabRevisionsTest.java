package io.faultline.workbench.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.Lab;
import io.faultline.testing.DraftLab;
import io.faultline.testing.PostgresServer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementCreator;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@Tag("long")
class SharedLabRevisionsTest {
    private static final Instant NOW = Instant.parse("2026-11-02T08:00:00Z");

    @Test
    void losingTheRaceForARevisionKeepsTheTransactionAndASlowClockKeepsTheOrder(@TempDir Path folder) {
        String url = PostgresServer.shared().newMigratedDatabase();
        DraftLab draft = DraftLab.in(folder);
        Lab first = draft.library().lab(DraftLab.ID);
        Lab second =
                draft.with("lab.yaml", "revision: 1", "revision: 2").library().lab(DraftLab.ID);
        var otherServer = new LabRevisions(JdbcClient.create(new DriverManagerDataSource(url)));
        var database = new DriverManagerDataSource(url);
        var overtaken = new LabRevisions(JdbcClient.create(new JdbcTemplate(database) {
            @Override
            public int update(PreparedStatementCreator insert) {
                CompletableFuture.runAsync(() -> otherServer.keep(first, NOW)).join();
                return super.update(insert);
            }
        }));

        new TransactionTemplate(new JdbcTransactionManager(database)).executeWithoutResult(_ -> {
            overtaken.keep(first, NOW.minusSeconds(2));
            overtaken.keep(second, NOW.minusSeconds(1));
        });

        assertThat(otherServer.of(DraftLab.ID))
                .extracting(LabRevisions.Row::revision)
                .containsExactly(2, 1);
        assertThat(otherServer.of(DraftLab.ID).getLast().addedAt()).isEqualTo(NOW);
    }
}
