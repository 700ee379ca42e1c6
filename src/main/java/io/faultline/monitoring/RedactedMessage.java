package io.faultline.monitoring;

import ch.qos.logback.classic.spi.ILoggingEvent;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.MessageFormatter;

/// Formats a log message without anything that a person may have entered.
///
/// A template is kept only if it is a constant in the source code, of Faultline or of a library. An argument is kept
/// only if its type cannot hold text, or if [AuditedMessage] lists it. A new log call is thus safe without review.
final class RedactedMessage {

    static final String REDACTED = "[redacted]";

    private RedactedMessage() {}

    /// Returns the message, or nothing if its text was assembled at run time.
    static Optional<String> of(ILoggingEvent event) {
        String template = event.getMessage();
        if (template == null || !isConstant(template)) {
            return Optional.empty();
        }
        Optional<AuditedMessage> audited = AuditedMessage.find(event.getLoggerName(), template);
        return audited.flatMap(AuditedMessage::replacement).or(() -> {
            Object[] arguments = Objects.requireNonNullElse(event.getArgumentArray(), new Object[0]);
            var shown = new Object[arguments.length];
            for (int i = 0; i < arguments.length; i++) {
                boolean listed = audited.isPresent() && audited.get().allows(i);
                shown[i] = listed ? String.valueOf(arguments[i]) : redact(arguments[i]);
            }
            return Optional.of(MessageFormatter.basicArrayFormat(template, shown));
        });
    }

    /// The JVM interns every string constant (JLS 3.10.5). A copy is interned here, so that the test itself does not
    /// make an assembled string look like a constant.
    @SuppressWarnings("ReferenceEquality")
    private static boolean isConstant(String text) {
        return String.valueOf(text.toCharArray()).intern() == text;
    }

    private static String redact(@Nullable Object argument) {
        return switch (argument) {
            case null -> "null";
            case Integer _, Long _, Double _, Boolean _, Duration _, Instant _ -> argument.toString();
            case Enum<?> constant -> constant.name();
            case Class<?> type -> type.getName();
            case Throwable failure -> failure.getClass().getName();
            case Record value when wrapsNumber(value.getClass()) -> value.toString();
            default -> REDACTED;
        };
    }

    /// Matches IDs such as `AttemptId`, and `SimTime`, but not the ID of a person.
    private static boolean wrapsNumber(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        return components.length == 1
                && components[0].getType() == long.class
                && !type.getSimpleName().equals("PersonId");
    }
}
