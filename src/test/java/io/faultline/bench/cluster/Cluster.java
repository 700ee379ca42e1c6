package io.faultline.bench.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

/// PostgreSQL, three servers and HAProxy on loopback. They end with [#close] or with this process.
public final class Cluster implements AutoCloseable {
    private static final int SERVERS = 3;
    /// Below the ports of outgoing connections, one of which could take the port of a server while it is down.
    private static final int FIRST_PORT = 21_000;

    private static final int LAST_PORT = 30_000;

    private final ReplicatedPostgres postgres;
    private final String databaseUrl;
    private final List<ServerNode> servers = new ArrayList<>();
    private final LoadBalancer balancer;
    private final Cleanup cleanup;

    /// The steps that undo the start, the last one first.
    private static final class Cleanup implements Runnable {
        private final ConcurrentLinkedDeque<Runnable> steps = new ConcurrentLinkedDeque<>();

        @Override
        public synchronized void run() {
            for (Runnable step = steps.poll(); step != null; step = steps.poll()) {
                try {
                    step.run();
                } catch (RuntimeException failure) {
                    System.err.println("The cluster was not stopped cleanly: " + failure);
                }
            }
        }
    }

    private Cluster(Path haproxy, Duration lease, Path logs, Cleanup cleanup)
            throws IOException, InterruptedException, GeneralSecurityException {
        this.cleanup = cleanup;
        Path folder = Files.createTempDirectory("faultline-cluster");
        cleanup.steps.push(() -> FileSystemUtils.deleteRecursively(folder.toFile()));
        Path certificate = SelfSignedCertificate.createAndTrust(folder);
        List<Integer> ports = freePorts(SERVERS + 3);
        postgres = new ReplicatedPostgres(ports.get(SERVERS + 1));
        cleanup.steps.push(postgres::close);
        databaseUrl = postgres.url();
        for (int index = 0; index < SERVERS; index++) {
            String name = "server" + (index + 1);
            var server = new ServerNode(name, ports.get(index), options(folder.resolve(name), lease));
            servers.add(server);
            cleanup.steps.push(() -> server.destroy(logs));
        }
        // The first server creates the tables and the class.
        servers.getFirst().start();
        servers.subList(1, SERVERS).parallelStream().forEach(ServerNode::start);
        WriterAudit.install(database());
        balancer = new LoadBalancer(
                haproxy, certificate, ports.get(SERVERS), ports.getLast(), servers, logs.resolve("haproxy.log"));
        cleanup.steps.push(balancer::close);
        balancer.awaitListening();
    }

    /// Starts all processes, and returns when users can be served.
    ///
    /// @param logs the folder that receives the output of HAProxy, and that of the servers when they end
    public static Cluster start(Path haproxy, Duration lease, Path logs)
            throws IOException, InterruptedException, GeneralSecurityException {
        var cleanup = new Cleanup();
        Runtime.getRuntime().addShutdownHook(new Thread(cleanup));
        try {
            return new Cluster(haproxy, lease, Files.createDirectories(logs), cleanup);
        } catch (IOException | InterruptedException | GeneralSecurityException | RuntimeException failure) {
            cleanup.run();
            throw failure;
        }
    }

    private List<String> options(Path data, Duration lease) {
        return List.of(
                "--host",
                "127.0.0.1",
                "--proxy",
                "127.0.0.1",
                "--data",
                data.toString(),
                "--database",
                databaseUrl,
                "--lease",
                lease.toSeconds() + "s");
    }

    private static List<Integer> freePorts(int count) throws IOException {
        List<Integer> ports = new ArrayList<>();
        int first = FIRST_PORT + (int) (ProcessHandle.current().pid() % 1_000) * count;
        for (int port = first; ports.size() < count; port++) {
            try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                ports.add(socket.getLocalPort());
            } catch (IOException taken) {
                if (port >= LAST_PORT) {
                    throw taken;
                }
            }
        }
        return ports;
    }

    /// Returns the address that users open.
    public URI url() {
        return balancer.url();
    }

    public String classCode() {
        return servers.getFirst().classCode();
    }

    public JdbcClient database() {
        return JdbcClient.create(new DriverManagerDataSource(databaseUrl));
    }

    ReplicatedPostgres postgres() {
        return postgres;
    }

    List<ServerNode> servers() {
        return List.copyOf(servers);
    }

    LoadBalancer balancer() {
        return balancer;
    }

    /// Stops the servers gracefully, so that nothing more is written. The database stays up.
    public void stopServers() {
        servers.forEach(ServerNode::beginStop);
        servers.forEach(ServerNode::finishStop);
    }

    @Override
    public void close() {
        cleanup.run();
    }
}
