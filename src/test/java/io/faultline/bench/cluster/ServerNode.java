package io.faultline.bench.cluster;

import io.faultline.bench.learners.PackagedProgram;
import io.faultline.journeys.FaultlineServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// One server of the cluster, which keeps its port when it is started again.
final class ServerNode {
    private static final int READY_TIMEOUT_MILLIS = 60_000;

    private final String name;
    private final int port;
    private final List<String> options;
    private final List<FaultlineServer> runs = new CopyOnWriteArrayList<>();
    private volatile boolean destroyed;

    /// @param name as in HAProxy's configuration
    /// @param options of `run`, besides the port
    ServerNode(String name, int port, List<String> options) {
        this.name = name;
        this.port = port;
        this.options = new ArrayList<>(options);
        this.options.addAll(List.of("--port", Integer.toString(port)));
    }

    String name() {
        return name;
    }

    int port() {
        return port;
    }

    /// Starts the server as `./faultline run` does, but without the optimizing compiler: on shared cores, its work
    /// for one restarted server would slow down the other two.
    void start() {
        if (destroyed) {
            throw new IllegalStateException("The cluster has been stopped.");
        }
        PackagedProgram program = PackagedProgram.current();
        List<String> jvm = new ArrayList<>(List.of(
                "@src/dist/server.options", "-Xmx1g", "-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=128m"));
        Path cache = program.jar().resolveSibling("run.aot");
        if (Files.exists(cache)) {
            jvm.add("-XX:AOTCache=" + cache);
        }
        runs.add(program.run(jvm, options));
        requestReadiness();
    }

    /// The first request is slow, and HAProxy would drop a server that it had assumed to be up.
    private void requestReadiness() {
        try {
            URLConnection request = URI.create("http://127.0.0.1:" + port + "/actuator/health/readiness")
                    .toURL()
                    .openConnection();
            request.setReadTimeout(READY_TIMEOUT_MILLIS);
            request.getInputStream().close();
        } catch (IOException failure) {
            throw new UncheckedIOException(name + " is not ready", failure);
        }
    }

    boolean isReady() {
        try {
            requestReadiness();
            return true;
        } catch (UncheckedIOException notReady) {
            return false;
        }
    }

    String classCode() {
        return runs.getFirst().classCode();
    }

    void kill() {
        runs.getLast().kill();
    }

    /// Sends a signal such as `STOP`.
    void signal(String signal) throws IOException {
        Commands.run(List.of(
                "sh", "-c", "kill -" + signal + " " + runs.getLast().process().pid()));
    }

    /// Sends SIGTERM.
    void beginStop() {
        runs.getLast().process().destroy();
    }

    /// Waits for the end of a graceful stop, and returns false if the server had to be killed after 30 s.
    boolean finishStop() {
        FaultlineServer run = runs.getLast();
        run.close();
        boolean ended = !run.process().isAlive();
        run.kill();
        return ended;
    }

    /// Kills the server for good, and writes the output of all its runs to the folder.
    void destroy(Path logs) {
        destroyed = true;
        runs.forEach(FaultlineServer::kill);
        try {
            Files.write(
                    logs.resolve(name + ".log"),
                    runs.stream().flatMap(run -> run.log().stream()).toList());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
