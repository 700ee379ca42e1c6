package io.faultline.monitoring;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Serves metrics and health on the management port. It shares no connector, thread or route with the application,
/// so neither is reachable through the other, and it answers while the application is overloaded or restarting.
public final class ManagementServer implements AutoCloseable {

    private static final String METRICS = "/actuator/prometheus";
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String UP = "UP";

    /// What a running application reports.
    ///
    /// @param health returns the status of the group `liveness` or `readiness`
    record Source(Supplier<String> metrics, UnaryOperator<String> health) {}

    private record Response(int status, String type, String body) {}

    private final HttpServer server;
    private final String host;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("management-", 1).factory());
    private volatile @Nullable Source source;

    private ManagementServer(HttpServer server, String host) {
        this.server = server;
        this.host = host;
    }

    /// Starts listening.
    ///
    /// @param port 0 takes any free one
    /// @throws IOException if the host is unknown or the port cannot be used
    public static ManagementServer open(String host, int port) throws IOException {
        // The JDK's server has no other way to set limits, and none by default. The times are in seconds.
        System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", "200");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "30");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", "30");
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getByName(host), port), 0);
        var management = new ManagementServer(server, host);
        server.setExecutor(management.threads);
        server.createContext("/", management::handle);
        server.start();
        return management;
    }

    String metricsAddress() {
        String name = host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
        return "http://" + name + ":" + server.getAddress().getPort() + METRICS;
    }

    /// Sets what is served; null while the application is starting or stopping.
    void serve(@Nullable Source running) {
        source = running;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            boolean head = exchange.getRequestMethod().equals("HEAD");
            Response response = head || exchange.getRequestMethod().equals("GET")
                    ? respond(exchange.getRequestURI().getPath())
                    : new Response(405, TEXT, "Use GET.\n");
            byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Allow", "GET, HEAD");
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.getResponseHeaders().set("Content-Type", response.type());
            exchange.sendResponseHeaders(response.status(), head ? -1 : body.length);
            if (!head) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    private Response respond(String path) {
        Source running = source;
        try {
            return switch (path) {
                case METRICS ->
                    running == null
                            ? new Response(503, TEXT, "The server is starting or stopping.\n")
                            : new Response(
                                    200,
                                    "text/plain; version=0.0.4; charset=utf-8",
                                    running.metrics().get());
                case "/actuator/health/liveness" ->
                    health(running == null ? UP : running.health().apply("liveness"));
                case "/actuator/health/readiness" ->
                    health(running == null ? "OUT_OF_SERVICE" : running.health().apply("readiness"));
                default -> new Response(404, TEXT, "Not found. Metrics are at " + METRICS + ".\n");
            };
        } catch (RuntimeException failure) {
            LoggerFactory.getLogger(ManagementServer.class).error("A request to the management port failed", failure);
            return new Response(500, TEXT, "An internal error occurred. See the server log.\n");
        }
    }

    private static Response health(String status) {
        return new Response(status.equals(UP) ? 200 : 503, "application/json", "{\"status\":\"" + status + "\"}");
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
