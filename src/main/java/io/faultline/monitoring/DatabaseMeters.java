package io.faultline.monitoring;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.faultline.database.ServerDatabase;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.sql.SQLException;
import java.util.function.ToIntFunction;

/// Reports the state of the database and of this server's connection pool, without querying the database.
record DatabaseMeters(ServerDatabase database) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("faultline.database.available", () -> database.problem().isEmpty() ? 1 : 0)
                .description("1 if this server can save, otherwise 0")
                .register(registry);
        connections("active", HikariPoolMXBean::getActiveConnections).register(registry);
        connections("idle", HikariPoolMXBean::getIdleConnections).register(registry);
        Gauge.builder("faultline.database.waiting.threads", () -> read(HikariPoolMXBean::getThreadsAwaitingConnection))
                .description("Threads that wait for a database connection")
                .register(registry);
    }

    private Gauge.Builder<?> connections(String state, ToIntFunction<HikariPoolMXBean> count) {
        return Gauge.builder("faultline.database.connections", () -> read(count))
                .tag("state", state)
                .description("Connections in the pool of this server");
    }

    /// Looks up the pool each time, because it is replaced after an outage.
    private double read(ToIntFunction<HikariPoolMXBean> count) {
        try {
            return count.applyAsInt(database.unwrap(HikariDataSource.class).getHikariPoolMXBean());
        } catch (SQLException noPool) {
            return Double.NaN;
        }
    }
}
