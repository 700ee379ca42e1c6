package io.faultline.monitoring;

import io.faultline.coordination.StoredQueue;
import io.faultline.database.ServerDatabase;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;

/// Connects an application context to the management port from when it is ready until it closes.
final class ManagementListener implements ApplicationListener<ApplicationEvent> {

    private final ManagementServer server;
    private volatile @Nullable ServerMetrics metrics;

    ManagementListener(ManagementServer server) {
        this.server = server;
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        if (event instanceof ApplicationReadyEvent ready) {
            connect(ready.getApplicationContext());
        } else if (event instanceof ContextClosedEvent closed
                && closed.getApplicationContext().getParent() == null) {
            disconnect();
        }
    }

    private void connect(ApplicationContext context) {
        var created = new ServerMetrics(
                context.getBean(ServerDatabase.class),
                context.getBeanProvider(StoredQueue.class).orderedStream().toList(),
                context.getBeanProvider(MeterBinder.class).orderedStream().toList());
        metrics = created;
        var health = context.getBean(HealthEndpoint.class);
        server.serve(new ManagementServer.Source(created::scrape, group -> {
            HealthDescriptor result = health.healthForPath(group);
            return result == null ? "UNKNOWN" : result.getStatus().getCode();
        }));
    }

    private void disconnect() {
        server.serve(null);
        ServerMetrics open = metrics;
        if (open != null) {
            open.close();
        }
    }
}
