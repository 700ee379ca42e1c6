package io.faultline.monitoring;

import io.faultline.coordination.StoredQueue;
import io.faultline.database.ServerDatabase;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmInfoMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/// The meter registry of one application context.
final class ServerMetrics implements AutoCloseable {

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final JvmGcMetrics collections = new JvmGcMetrics();

    /// A counter refers to its object weakly.
    private final ProcessHandle process = ProcessHandle.current();

    ServerMetrics(ServerDatabase database, List<StoredQueue> queues, List<MeterBinder> application) {
        // Two of Micrometer's names break the naming rules that `promtool check metrics` enforces.
        registry.config()
                .meterFilter(MeterFilter.denyNameStartsWith("process.cpu.time"))
                .meterFilter(new MeterFilter() {
                    @Override
                    public Meter.Id map(Meter.Id id) {
                        return id.getName().equals("system.cpu.count") ? id.withName("system.cpus") : id;
                    }
                });
        FunctionCounter.builder("process.cpu", process, ServerMetrics::cpuSeconds)
                .baseUnit("seconds")
                .description("CPU time used by the process")
                .register(registry);
        String version = ServerMetrics.class.getPackage().getImplementationVersion();
        Gauge.builder("faultline.build.info", () -> 1)
                .tag("version", Objects.requireNonNullElse(version, "development"))
                .description("The version of Faultline")
                .register(registry);
        List.<MeterBinder>of(
                        collections,
                        new JvmInfoMetrics(),
                        new JvmMemoryMetrics(),
                        new JvmThreadMetrics(),
                        new ProcessorMetrics(),
                        new FileDescriptorMetrics(),
                        new UptimeMetrics(),
                        new DatabaseMeters(database),
                        new StoredQueueMeters(queues, System::nanoTime))
                .forEach(binder -> binder.bindTo(registry));
        application.forEach(binder -> binder.bindTo(registry));
    }

    private static double cpuSeconds(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1000.0;
    }

    /// Returns all meters in the Prometheus text format.
    String scrape() {
        return registry.scrape();
    }

    @Override
    public void close() {
        collections.close();
        registry.close();
    }
}
