package io.faultline.monitoring;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.event.Level;
import org.springframework.boot.logging.structured.StructuredLogFormatter;
import org.springframework.core.env.Environment;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Writes a log event as one line of ASCII JSON with the field names of the Elastic Common Schema (ECS).
///
/// Spring Boot's own ECS format copies the formatted message, the exception messages and the diagnostic context.
/// This one writes only what [RedactedMessage] and [RedactedFailure] let through.
final class JsonLogFormatter {

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    private final String serverId;

    JsonLogFormatter(String serverId) {
        this.serverId = serverId;
    }

    /// The form that Spring Boot creates by its class name.
    static final class Console implements StructuredLogFormatter<ILoggingEvent> {

        static final String SERVER_ID = "faultline.server-id";

        private final JsonLogFormatter formatter;

        Console(Environment environment) {
            formatter = new JsonLogFormatter(environment.getRequiredProperty(SERVER_ID));
        }

        @Override
        public String format(ILoggingEvent event) {
            return formatter.format(event);
        }
    }

    String format(ILoggingEvent event) {
        Optional<String> message = RedactedMessage.of(event);
        ObjectNode line = begin(
                event.getInstant(),
                event.getLevel().toString(),
                event.getLoggerName(),
                message.orElse(RedactedMessage.REDACTED));
        if (message.isEmpty()) {
            findCaller(event).ifPresent(caller -> {
                ObjectNode origin = line.withObject("/log/origin");
                origin.put("function", caller.getClassName() + "." + caller.getMethodName());
                origin.putObject("file").put("name", caller.getFileName()).put("line", caller.getLineNumber());
            });
        }
        Optional<RedactedFailure> failure = event.getThrowableProxy() instanceof ThrowableProxy proxy
                ? Optional.of(new RedactedFailure(proxy.getThrowable()))
                : Optional.empty();
        failure.ifPresent(present -> {
            ObjectNode error = line.putObject("error").put("type", present.type());
            present.sqlState().ifPresent(state -> error.put("code", state));
            error.put("stack_trace", present.stackTrace());
        });
        KnownReasons.find(Stream.concat(
                        failure.stream().flatMap(RedactedFailure::unredactedMessages),
                        Stream.ofNullable(event.getFormattedMessage())))
                .ifPresent(reason -> line.putObject("event").put("reason", reason));
        return end(line);
    }

    /// Formats a message of the server itself, which is written as it is.
    String formatNotice(Level level, String message) {
        return end(begin(Instant.now(), level.name(), Monitoring.class.getName(), message));
    }

    private ObjectNode begin(Instant time, String level, String logger, String message) {
        ObjectNode line = JSON.createObjectNode().put("@timestamp", time.toString());
        line.putObject("log").put("level", level).put("logger", logger);
        line.put("message", message);
        String version = JsonLogFormatter.class.getPackage().getImplementationVersion();
        line.putObject("service")
                .put("name", "faultline")
                .put("version", Objects.requireNonNullElse(version, "development"))
                .putObject("node")
                .put("name", serverId);
        return line;
    }

    private static String end(ObjectNode line) {
        line.putObject("ecs").put("version", "8.11");
        return JSON.writeValueAsString(line) + "\n";
    }

    /// Skips the adapters through which Tomcat and Spring log.
    private static Optional<StackTraceElement> findCaller(ILoggingEvent event) {
        return Stream.of(event.getCallerData())
                .filter(frame -> !frame.getClassName().contains(".logging.")
                        && !frame.getClassName().startsWith("org.springframework.core.log."))
                .findFirst();
    }
}
