package io.faultline.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.authoring.DraftCheckBacklog;
import io.faultline.coordination.StoredQueue;
import io.faultline.course.RegradeQueue;
import io.faultline.database.DataFolder;
import io.faultline.database.RecoveringDataSource;
import io.faultline.lti.ScoreBacklog;
import io.faultline.testing.Wiring;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

class ServerMetricsTest {

    @Test
    @Tag("long")
    void aScrapeHasTheQueuesOfTheDatabaseAndOfTheApplication(@TempDir Path folder) {
        var database = RecoveringDataSource.open(new DataFolder(folder));
        MeterBinder journal = registry -> Gauge.builder("faultline.queue.length", () -> 7)
                .tag("queue", "journal")
                .description("Another description")
                .register(registry);
        var wiring = new Wiring().with(database, JdbcClient.create(database), new JdbcTemplate(database));
        List<StoredQueue> queues = List.of(
                wiring.get(ScoreBacklog.class), wiring.get(DraftCheckBacklog.class), wiring.get(RegradeQueue.class));
        try (database;
                var metrics = new ServerMetrics(database, queues, List.of(journal))) {
            new JdbcTemplate(database).execute("""
                    set referential_integrity false;
                    insert into lti_score (link_id, assignment_id, learner_id, subject, possible, state, next_attempt_at)
                    values (1, 1, 1, 'a', 9, 'PENDING', now()), (1, 1, 2, 'b', 9, 'SENT', now());
                    insert into authored_lab_check (lab_id, kind, draft_version, state, progress, touched_at, report)
                    values ('a', 'QUICK', 1, 'QUEUED', 0, now(), ''), ('a', 'FULL', 1, 'RUNNING', 0, now(), ''),
                        ('b', 'QUICK', 1, 'DONE', 0, now(), '');
                    insert into regrade_job (id, assignment_id, lab_hash, lab_revision, possible, state, who_id,
                        who_name, begun_at, kind, awarded, excluded, reason, was_hash, was_revision, was_possible)
                    select x, 1, '', 1, 9, case x when 1 then 'RUNNING' else 'DISCARDED' end, 1, '', now(), '', '', '',
                        '', '', 1, 9 from system_range(1, 2);
                    insert into regrade_row (job_id, attempt_id, state, why, result)
                    select j.id, x, case x when 4 then 'JUDGED' else 'PENDING' end, '', ''
                    from regrade_job j, system_range(1, 4)""");

            assertThat(metrics.scrape())
                    .contains(
                            "faultline_queue_length{queue=\"grade_return\"} 1.0",
                            "faultline_queue_length{queue=\"lab_checks\"} 2.0",
                            "faultline_queue_length{queue=\"regrades\"} 3.0",
                            "faultline_queue_length{queue=\"journal\"} 7.0",
                            "faultline_database_available 1.0",
                            "faultline_database_connections{state=\"active\"} ",
                            "faultline_database_waiting_threads 0.0",
                            "jvm_memory_used_bytes{",
                            "process_cpu_seconds_total ");
        }
        try (var metrics = new ServerMetrics(database, queues, List.of())) {
            assertThat(metrics.scrape())
                    .contains("faultline_database_available 0.0", "faultline_queue_length{queue=\"regrades\"} NaN");
        }
    }

    @Test
    void aDatabaseThatDoesNotAnswerHoldsOneThreadAndNoScrape() {
        var asked = new CompletableFuture<Boolean>();
        var released = new CompletableFuture<Boolean>();
        var connections = new AtomicInteger();
        var silent = new StoredQueue() {
            @Override
            public String name() {
                return "silent";
            }

            @Override
            public long length() {
                connections.incrementAndGet();
                asked.complete(true);
                released.join();
                throw new DataAccessResourceFailureException("Connection refused");
            }
        };
        var registry = new SimpleMeterRegistry();
        var nanos = new AtomicLong();
        new StoredQueueMeters(List.of(silent), () -> nanos.addAndGet(StoredQueueMeters.MAX_AGE.toNanos()))
                .bindTo(registry);

        assertThat(registry.get("faultline.queue.length").gauge().value()).isNaN();
        assertThat(registry.get("faultline.queue.length").gauge().value()).isNaN();
        asked.join();
        assertThat(connections).hasValue(1);
        released.complete(true);
    }
}
