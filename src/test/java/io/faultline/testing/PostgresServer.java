package io.faultline.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

/// A PostgreSQL server of our own, by the programs in the folder `faultline.postgresql`: on loopback, in a temporary
/// folder, and gone with this process. The user `postgres` needs no password.
public final class PostgresServer implements AutoCloseable {
    private static final String PROGRAMS = "faultline.postgresql";
    private static final String TEMPLATE = "migrated";
    private static @Nullable PostgresServer shared;

    private final Path data;
    private final int port;
    private final List<String> settings;
    private int databases;
    private boolean hasTemplate;

    private PostgresServer(Path data, int port, List<String> settings) {
        this.data = data;
        this.port = port;
        this.settings = settings;
    }

    public static boolean isInstalled() {
        return System.getProperty(PROGRAMS) != null;
    }

    /// Returns the server that all tests of this process share, which must not be stopped. Where PostgreSQL is not
    /// installed, the calling test is skipped.
    public static synchronized PostgresServer shared() {
        if (shared == null) {
            shared = start("fsync=off");
        }
        return shared;
    }

    /// Starts a new server.
    ///
    /// @param settings such as `fsync=off`
    public static PostgresServer start(String... settings) {
        assumeTrue(isInstalled(), "PostgreSQL is not installed.");
        try {
            var server = new PostgresServer(
                    Files.createTempDirectory("faultline-postgresql"), freePort(), List.of(settings));
            server.create();
            return server;
        } catch (IOException fault) {
            throw new UncheckedIOException("PostgreSQL does not start", fault);
        }
    }

    public int port() {
        return port;
    }

    /// Returns the main process of the running server. Its other processes are children of this one.
    public ProcessHandle process() throws IOException {
        String pid = Files.readAllLines(data.resolve("postmaster.pid")).getFirst();
        return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }

    /// Returns the JDBC URL of a database, with its user.
    public String url(String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=postgres";
    }

    /// Creates a database without tables and returns its URL.
    public synchronized String newDatabase() {
        return createDatabase("test" + ++databases, "template1");
    }

    /// Creates a database with the current tables and returns its URL.
    public synchronized String newMigratedDatabase() {
        if (!hasTemplate) {
            Flyway.configure()
                    .dataSource(new DriverManagerDataSource(createDatabase(TEMPLATE, "template1")))
                    .load()
                    .migrate();
            hasTemplate = true;
        }
        return createDatabase("test" + ++databases, TEMPLATE);
    }

    private String createDatabase(String name, String template) {
        new JdbcTemplate(new DriverManagerDataSource(url("postgres")))
                .execute("create database " + name + " template " + template);
        return url(name);
    }

    /// Returns a standby with the current data, which is not started. It follows this server after [#resume].
    public PostgresServer copyAsStandby(int standbyPort) throws IOException {
        var standby = new PostgresServer(Files.createTempDirectory("faultline-postgresql"), standbyPort, settings);
        standby.prepareFolder();
        standby.run("pg_basebackup", "-d", "postgresql://postgres@127.0.0.1:" + port, "-R", "-c", "fast", "-N");
        return standby;
    }

    /// Makes a running standby the primary.
    public void promote() {
        run("pg_ctl", "-w", "promote");
    }

    /// Changes a setting of the running server. Its sessions apply it a moment later.
    public void configure(String setting, String value) {
        var sql = new JdbcTemplate(new DriverManagerDataSource(url("postgres")));
        sql.execute("alter system set " + setting + " = '" + value + "'");
        sql.execute("select pg_reload_conf()");
    }

    /// Writes a file into the data folder that only the server may read.
    public void writeFile(String name, String content) throws IOException {
        Path file = Files.writeString(data.resolve(name), content);
        Files.setOwner(file, Files.getOwner(data));
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
    }

    /// Stops the server as a crash would. Its data stays.
    public synchronized void crash() {
        run("pg_ctl", "-w", "-m", "immediate", "stop");
    }

    /// Starts the server, or starts it again after [#crash].
    public synchronized void resume() {
        var options = new StringBuilder("-p " + port + " -h 127.0.0.1 -c unix_socket_directories=");
        settings.forEach(setting -> options.append(" -c ").append(setting));
        run("pg_ctl", "-w", "-l", data.resolve("log").toString(), "-o", options.toString(), "start");
    }

    @Override
    public synchronized void close() {
        if (Files.exists(data.resolve("postmaster.pid"))) {
            crash();
        }
        var _ = FileSystemUtils.deleteRecursively(data.toFile());
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private void create() throws IOException {
        prepareFolder();
        run("initdb", "-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync");
        resume();
    }

    private void prepareFolder() throws IOException {
        if (isRoot()) {
            var users = data.getFileSystem().getUserPrincipalLookupService();
            Files.setOwner(data, users.lookupPrincipalByName("nobody"));
        }
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    private void run(String program, String... options) {
        List<String> command = new ArrayList<>(isRoot() ? List.of("runuser", "-u", "nobody", "--") : List.of());
        command.add(Path.of(System.getProperty(PROGRAMS), program).toString());
        command.addAll(List.of("-D", data.toString()));
        command.addAll(List.of(options));
        try {
            Path said = Files.createTempFile("faultline-postgresql", ".txt");
            try {
                Process process = new ProcessBuilder(command)
                        .directory(data.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(said.toFile())
                        .start();
                if (process.onExit().join().exitValue() != 0) {
                    throw new IOException(Files.readString(said));
                }
            } finally {
                Files.delete(said);
            }
        } catch (IOException fault) {
            throw new UncheckedIOException(program + " failed", fault);
        }
    }

    /// PostgreSQL refuses to run as root.
    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }
}
