package io.faultline.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.faultline.account.person.PersonId;
import io.faultline.workbench.model.AttemptId;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.logging.LogFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class JsonLogTest {

    private static final String NAME = "Ingeborg Vasquez";

    private final JsonLogFormatter formatter = new JsonLogFormatter("server-7");
    private final List<String> lines = new ArrayList<>();
    private final List<Logger> captured = new ArrayList<>();
    private final Logger log = capture("io.faultline.logtest.Example");

    @AfterEach
    void releaseLoggers() {
        for (Logger logger : captured) {
            logger.detachAndStopAllAppenders();
            logger.setAdditive(true);
            logger.setLevel(null);
        }
    }

    @Test
    void anEventIsOneLineOfAsciiWithTheServerId() {
        log.warn("Attempt {} of “{}”\nstopped on {} after {} lines", new AttemptId(12), NAME, DayOfWeek.MONDAY, 3);

        assertThat(lines.getFirst()).matches("[\\x20-\\x7E]+\n");
        assertThat(field("/message")).isEqualTo("Attempt 12 of “[redacted]”\nstopped on MONDAY after 3 lines");
        assertThat(field("/log/level")).isEqualTo("WARN");
        assertThat(field("/service/node/name")).isEqualTo("server-7");
    }

    @Test
    void argumentsThatCanIdentifyAPersonAreRedacted() {
        record Named(String name) {}
        for (Object personal : List.of(
                NAME,
                new Named(NAME),
                new PersonId(41),
                List.of(NAME),
                new String[] {NAME},
                Path.of(NAME),
                InetAddress.getLoopbackAddress(),
                URI.create("https://school.example/join/ABC123"))) {
            log.info("Value {} in line {}", personal, 1);

            assertThat(field("/message")).isEqualTo("Value [redacted] in line 1");
        }
    }

    @Test
    void contextAndKeyValuePairsAreLeftOut() {
        try (var _ = MDC.putCloseable("user", NAME)) {
            log.atInfo().addKeyValue("user", NAME).log("Signed in");
        }

        assertThat(lines).singleElement().asString().contains("Signed in").doesNotContain(NAME);
    }

    @Test
    void anAssembledMessageIsReplacedByItsOriginEveryTime() {
        capture("org.example.Library");
        for (int i = 0; i < 2; i++) {
            LogFactory.getLog("org.example.Library").warn("Connection reset by ".concat(NAME));

            assertThat(field("/message")).isEqualTo("[redacted]");
            assertThat(field("/log/origin/file/name")).isEqualTo("JsonLogTest.java");
            assertThat(field("/event/reason")).isEqualTo("connection reset");
        }
        assertThat(lines).noneMatch(line -> line.contains(NAME));
    }

    @Test
    void aRejectedRowIsLoggedWithItsSqlStateButNotItsValues() throws SQLException {
        try (var connection = DriverManager.getConnection("jdbc:h2:mem:");
                var sql = connection.createStatement()) {
            sql.execute("create table person (name varchar(99) primary key)");
            try {
                sql.execute("insert into person values ('" + NAME + "'), ('" + NAME + "')");
            } catch (SQLException duplicate) {
                assertThat(duplicate.getMessage()).contains(NAME);
                var failure = new IllegalStateException(NAME, duplicate);
                failure.addSuppressed(new IOException(NAME));
                log.error("A row was rejected", failure);
            }
        }

        assertThat(lines).singleElement().asString().doesNotContain(NAME);
        assertThat(field("/error/type")).isEqualTo("java.lang.IllegalStateException");
        assertThat(field("/error/code")).isEqualTo("23505");
        assertThat(field("/error/stack_trace")).contains("Caused by: org.h2.jdbc.", "JsonLogTest.java:");
    }

    @Test
    void anOutageKeepsItsReason() {
        log.error(
                "Changes cannot be saved", new SQLException(NAME, "08001", new ConnectException("Connection refused")));
        assertThat(field("/event/reason")).isEqualTo("connection refused");

        log.error("Nothing can be saved in {}: {}", Path.of(NAME), NAME + ": No space left on device");
        assertThat(field("/event/reason")).isEqualTo("no space left on device");
        assertThat(lines).noneMatch(line -> line.contains(NAME));
    }

    @Test
    void onlyTheAuditedArgumentsOfTheAuditedClassAreWritten() {
        capture("io.faultline.logtest.Faults").error("{}: unhandled error in {}", "report 4", "/join/ABC123");
        assertThat(field("/message")).isEqualTo("report 4: unhandled error in [redacted]");

        log.error("{}: unhandled error in {}", NAME, NAME);
        assertThat(field("/message")).isEqualTo("[redacted]: unhandled error in [redacted]");
    }

    @Test
    void theFirstPasswordIsReplacedByTheCommandThatPrintsOne() {
        capture("io.faultline.logtest.FirstInstructor")
                .info("Sign in as {} with the one-time password {}", "instructor", "k7mq-2xvp");

        assertThat(lines.getFirst()).contains("faultline password instructor").doesNotContain("k7mq");
    }

    @Test
    void everyAuditedMessageIsStillInTheSource() throws IOException {
        try (var walk = Files.walk(Path.of("src/main/java"))) {
            List<Path> files = walk.toList();
            for (AuditedMessage message : AuditedMessage.ALL) {
                var source = new StringBuilder();
                for (Path file : files) {
                    if (file.endsWith(message.logger() + ".java")) {
                        source.append(Files.readString(file).replaceAll("\"\\s*\\+ \"", ""));
                    }
                }
                assertThat(source.indexOf("\"" + message.prefix()))
                        .as("the position of %s; update audited-messages.txt", message)
                        .isNotNegative();
            }
        }
    }

    private String field(String pointer) {
        JsonNode line = JsonMapper.shared().readTree(lines.getLast());
        return line.at(pointer).asString();
    }

    private Logger capture(String name) {
        var appender = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(formatter.format(event));
            }
        };
        appender.start();
        var logger = (Logger) LoggerFactory.getLogger(name);
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(appender);
        captured.add(logger);
        return logger;
    }
}
