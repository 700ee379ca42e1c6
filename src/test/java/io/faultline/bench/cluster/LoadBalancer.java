package io.faultline.bench.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// HAProxy with the configuration that operators copy, on loopback.
final class LoadBalancer implements AutoCloseable {
    private static final String CONFIGURATION = "src/deploy/haproxy.cfg";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Process process;
    private final int port;
    private final Path log;

    LoadBalancer(Path program, Path certificate, int httpPort, int httpsPort, List<ServerNode> servers, Path log)
            throws IOException {
        this.port = httpsPort;
        this.log = log;
        var command = new ProcessBuilder(program.toString(), "-db", "-f", CONFIGURATION);
        Map<String, String> settings = command.environment();
        settings.put("FAULTLINE_KEEP_USER", "1");
        settings.put("FAULTLINE_HTTP", "127.0.0.1:" + httpPort);
        settings.put("FAULTLINE_HTTPS", "127.0.0.1:" + httpsPort);
        settings.put("FAULTLINE_CERTIFICATE", certificate.toString());
        for (ServerNode server : servers) {
            settings.put("FAULTLINE_" + server.name().toUpperCase(Locale.ROOT), "127.0.0.1:" + server.port());
        }
        process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    URI url() {
        return URI.create("https://127.0.0.1:" + port);
    }

    void awaitListening() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                new Socket(InetAddress.getLoopbackAddress(), port).close();
                return;
            } catch (IOException refused) {
                if (!process.isAlive() || System.nanoTime() > deadline) {
                    throw new IOException("HAProxy did not start:\n" + Files.readString(log), refused);
                }
                Thread.sleep(100);
            }
        }
    }

    /// Waits until HAProxy sends users to the server.
    void awaitUp(ServerNode server) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (changes(server.name() + " is DOWN") > changes(server.name() + " is UP")) {
            if (System.nanoTime() > deadline) {
                throw new IOException(server.name() + " did not become ready. See " + log + ".");
            }
            Thread.sleep(100);
        }
    }

    /// Returns how often HAProxy has dropped a server.
    long drops() throws IOException {
        return changes(" is DOWN");
    }

    /// Each change is written twice; the lines that start with a priority are those of the log.
    private long changes(String text) throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> line.startsWith("<") && line.contains("Server faultline/") && line.contains(text))
                .count();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
