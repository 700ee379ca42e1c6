package io.faultline.monitoring;

import io.faultline.coordination.StoredQueue;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reports the lengths of the queues that are database tables, which are the same on every server.
///
/// A scrape starts the count and waits for it briefly; without a result, the lengths are NaN. At most one count runs
/// at a time, so a database that does not answer holds one thread.
final class StoredQueueMeters implements MeterBinder {

    static final Duration MAX_AGE = Duration.ofSeconds(5);
    static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private record Count(long startNanos, CompletableFuture<Map<String, Double>> lengths) {}

    private final List<StoredQueue> queues;
    private final LongSupplier nanoTime;
    private @Nullable Count latest;

    StoredQueueMeters(List<StoredQueue> queues, LongSupplier nanoTime) {
        this.queues = List.copyOf(queues);
        this.nanoTime = nanoTime;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (StoredQueue queue : queues) {
            Gauge.builder("faultline.queue.length", () -> length(queue.name()))
                    .tag("queue", queue.name())
                    .description("Items that wait in a queue")
                    .register(registry);
        }
    }

    private double length(String queue) {
        Count count = currentCount();
        long remaining = count.startNanos() + MAX_WAIT.toNanos() - nanoTime.getAsLong();
        return count.lengths()
                .exceptionally(_ -> Map.of())
                .completeOnTimeout(Map.of(), Math.max(0, remaining), TimeUnit.NANOSECONDS)
                .join()
                .getOrDefault(queue, Double.NaN);
    }

    private synchronized Count currentCount() {
        long now = nanoTime.getAsLong();
        Count count = latest;
        if (count == null || (count.lengths().isDone() && now - count.startNanos() >= MAX_AGE.toNanos())) {
            count = new Count(
                    now,
                    CompletableFuture.supplyAsync(
                            this::query, Thread.ofPlatform().daemon().name("queue-lengths")::start));
            latest = count;
        }
        return count;
    }

    private Map<String, Double> query() {
        return queues.stream().collect(Collectors.toMap(StoredQueue::name, queue -> (double) queue.length()));
    }
}
