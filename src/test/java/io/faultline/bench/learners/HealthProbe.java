package io.faultline.bench.learners;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/// Checks readiness twice a second on a new connection, as the shipped HAProxy configuration does.
@NullMarked
public final class HealthProbe implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 1_500;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger failures = new AtomicInteger();

    public HealthProbe(URI server) {
        var _ = timer.scheduleWithFixedDelay(() -> check(server), 0, 500, TimeUnit.MILLISECONDS);
    }

    private void check(URI server) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(server.getHost(), server.getPort()), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream()
                    .write("GET /actuator/health/readiness HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            if (!new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                    .startsWith("HTTP/1.1 200")) {
                failures.incrementAndGet();
            }
        } catch (IOException late) {
            failures.incrementAndGet();
        }
    }

    /// Returns the number of failed checks since the last call.
    public int takeFailures() {
        return failures.getAndSet(0);
    }

    @Override
    public void close() {
        timer.close();
    }
}
