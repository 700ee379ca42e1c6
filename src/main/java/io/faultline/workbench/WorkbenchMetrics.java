package io.faultline.workbench;

import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.model.DurationProbe;
import io.faultline.workbench.store.Journal;
import io.faultline.workbench.store.JournalStatistics;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.springframework.stereotype.Component;

/// The meters of the attempts on this server. None of them reads the database.
@Component
final class WorkbenchMetrics implements MeterBinder {
    private final OpenAttempts attempts;
    private final Journal journal;

    WorkbenchMetrics(OpenAttempts attempts, Surroundings around) {
        this.attempts = attempts;
        this.journal = around.journal();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        openAttempts(registry, "writer", true);
        openAttempts(registry, "replay", false);
        JournalStatistics statistics = journal.statistics();
        histogram(registry, "faultline.command.latency", "From a command to its answer", statistics.commandLatency());
        histogram(registry, "faultline.commit.duration", "One commit of the journal", statistics.commitDuration());
        TimeGauge.builder("faultline.commit.lag", journal, TimeUnit.NANOSECONDS, Journal::lagNanos)
                .description("Age of the oldest change that has not been saved")
                .register(registry);
        Gauge.builder("faultline.queue.length", journal, Journal::queueLength)
                .description("Items that wait")
                .tag("queue", "journal")
                .register(registry);
        FunctionCounter.builder("faultline.leases.lost", statistics, JournalStatistics::leasesLost)
                .description("Attempts that another server has taken over from this one")
                .register(registry);
    }

    private void openAttempts(MeterRegistry registry, String role, boolean written) {
        Gauge.builder(
                        "faultline.attempts.open",
                        () -> attempts.all().stream()
                                .filter(attempt -> attempt.lease().isPresent() == written)
                                .count())
                .description("Attempts in memory")
                .tag("role", role)
                .register(registry);
    }

    private static void histogram(MeterRegistry registry, String name, String description, DurationProbe probe) {
        Timer timer = Timer.builder(name)
                .description(description)
                .serviceLevelObjectives(LongStream.of(5, 10, 25, 50, 100, 200, 500, 1_000, 2_500, 10_000)
                        .mapToObj(Duration::ofMillis)
                        .toArray(Duration[]::new))
                .register(registry);
        probe.attach(nanos -> timer.record(nanos, TimeUnit.NANOSECONDS));
    }
}
