package io.faultline.upkeep;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Instant;
import java.util.Optional;

/// The gauges of the daily backup and the HTTPS certificate. A server without one omits its gauges, so that their
/// alert rules cannot fire.
record UpkeepMetrics(Optional<DailyBackup> backup, Optional<CertificateMonitor> certificate) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        backup.ifPresent(daily -> {
            Gauge.builder(
                            "faultline.backup.last.success.timestamp",
                            () -> daily.lastSuccess().orElse(Instant.EPOCH).getEpochSecond())
                    .baseUnit("seconds")
                    .description("When the newest daily backup was written; 0 if there is none")
                    .register(registry);
            Gauge.builder("faultline.backup.failed", () -> daily.failure().isPresent() ? 1 : 0)
                    .description("1 if the last attempt at a daily backup failed")
                    .register(registry);
        });
        certificate.ifPresent(monitor -> {
            Gauge.builder(
                            "faultline.certificate.expiry.timestamp",
                            () -> monitor.expiry().getEpochSecond())
                    .baseUnit("seconds")
                    .description("When the HTTPS certificate in use expires")
                    .register(registry);
            Gauge.builder("faultline.certificate.reload.failed", () -> monitor.hasRefusedFiles() ? 1 : 0)
                    .description("1 if the certificate files have changed and cannot be used")
                    .register(registry);
        });
    }
}
