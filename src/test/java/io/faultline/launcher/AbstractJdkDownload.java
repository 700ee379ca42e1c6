package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What both download scripts must do with an archive that is served on loopback.
@NullMarked
abstract class AbstractJdkDownload {
    Path home = Path.of("");
    final Map<String, String> settings = new HashMap<>();
    final AtomicInteger requests = new AtomicInteger();

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private volatile byte[] served = {};
    private volatile int announcedLength;
    private volatile Phaser simultaneous = new Phaser(1);

    AbstractJdkDownload() throws IOException {}

    abstract ProcessBuilder script() throws IOException;

    abstract byte[] archive(String javaVersion) throws IOException;

    @BeforeEach
    void serveJdk(@TempDir Path folder) throws IOException {
        home = Files.createDirectory(folder.resolve("user [1] name"));
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/jdk", exchange -> {
            try (exchange) {
                requests.incrementAndGet();
                simultaneous.arriveAndAwaitAdvance();
                exchange.sendResponseHeaders(200, announcedLength);
                exchange.getResponseBody().write(served);
                exchange.getResponseBody().flush();
            }
        });
        server.start();
        settings.put(
                "FAULTLINE_JDK_URL", "http://127.0.0.1:" + server.getAddress().getPort() + "/jdk");
        serve(archive("25.0.5"));
    }

    @AfterEach
    void stopServer() {
        simultaneous.forceTermination();
        server.stop(0);
    }

    @Test
    void twoStartsAtOnceInstallOneJdk() throws Exception {
        simultaneous = new Phaser(2);
        var first = new FutureTask<>(this::start);
        var second = new FutureTask<>(this::start);
        Stream.of(first, second).forEach(Thread.ofPlatform()::start);

        for (var start : List.of(first, second)) {
            Programs.Result result = start.get(2, TimeUnit.MINUTES);
            assertThat(result.exitCode()).as(result.output()).isZero();
            assertThat(result.output()).containsPattern("100([.,]0)?%");
        }
        assertThat(requests).hasValue(2);
        assertThat(FileTrees.files(home.resolve(".jdks")))
                .hasSize(3)
                .allMatch(file -> home.resolve(".jdks")
                        .relativize(file)
                        .toString()
                        .matches("faultline-\\w{12}.(release|bin.java.*)"));
    }

    @Test
    void aTruncatedDownloadIsDiscardedAndCanBeRepeated() throws IOException {
        byte[] whole = served;
        served = Arrays.copyOf(whole, whole.length / 2);
        assertRefused("The download failed");
        announcedLength = served.length;
        assertRefused("was expected");

        serve(whole);
        assertThat(start().exitCode()).isZero();
    }

    @Test
    void aWrongSumIsRefused() throws IOException {
        settings.put("FAULTLINE_JDK_SHA256", "0".repeat(64));
        assertRefused("but " + "0".repeat(64) + " was expected");
        settings.put("FAULTLINE_JDK_SHA256", "../x");
        assertRefused("64 hexadecimal digits");
        settings.remove("FAULTLINE_JDK_SHA256");
        assertRefused("FAULTLINE_JDK_SHA256");
    }

    @Test
    void anOlderJdkOrAnotherFileIsRefused() throws IOException {
        serve(archive("24.0.2"));
        assertRefused("not a JDK 25");
        serve("<html>".getBytes(StandardCharsets.UTF_8));
        assertRefused("Cannot unpack");
    }

    @Test
    void theDownloadCanBeTurnedOff() throws IOException {
        settings.put("FAULTLINE_JDK_URL", "off");
        assertThat(start())
                .matches(result -> result.exitCode() == 1 && result.output().contains("download off"));
        assertThat(home.resolve(".jdks")).doesNotExist();
    }

    Programs.Result start() throws IOException {
        ProcessBuilder builder = script();
        builder.environment().keySet().removeIf(name -> name.matches("(?i)FAULTLINE_.*|JAVA_HOME|.*_proxy"));
        builder.environment().putAll(settings);
        return Programs.capture(builder);
    }

    void serve(byte[] archive) {
        served = archive;
        announcedLength = archive.length;
        // In upper case, as Get-FileHash prints it.
        settings.put("FAULTLINE_JDK_SHA256", HexFormat.of().withUpperCase().formatHex(DigestUtils.sha256(archive)));
    }

    private void assertRefused(String message) throws IOException {
        Programs.Result result = start();
        assertThat(result.output()).contains(message);
        assertThat(result.exitCode()).isOne();
        assertThat(home.resolve(".jdks")).isEmptyDirectory();
    }
}
