package io.faultline.monitoring;

import io.faultline.database.DiskErrors;
import java.sql.SQLException;
import java.util.Optional;
import java.util.stream.Stream;

/// Describes an exception by types, SQL states and stack frames. Its messages may quote stored or typed values.
record RedactedFailure(Throwable failure) {

    private static final int MAX_FRAMES = 40;

    String type() {
        return failure.getClass().getName();
    }

    /// Returns the first SQL state among the causes, such as `08006` for a lost connection.
    Optional<String> sqlState() {
        return DiskErrors.causes(failure).stream()
                .flatMap(
                        cause -> cause instanceof SQLException sql ? Stream.ofNullable(sql.getSQLState()) : Stream.of())
                .filter(state -> state.matches("[0-9A-Z]{5}"))
                .findFirst();
    }

    String stackTrace() {
        var text = new StringBuilder();
        for (Throwable cause : DiskErrors.causes(failure)) {
            text.append(text.isEmpty() ? "" : "Caused by: ")
                    .append(cause.getClass().getName())
                    .append('\n');
            StackTraceElement[] frames = cause.getStackTrace();
            Stream.of(frames)
                    .limit(MAX_FRAMES)
                    .forEach(frame -> text.append("\tat ").append(frame).append('\n'));
            if (frames.length > MAX_FRAMES) {
                text.append("\t... ").append(frames.length - MAX_FRAMES).append(" more\n");
            }
        }
        return text.toString();
    }

    /// Returns the messages, the root cause first. They may be searched, but not written.
    Stream<String> unredactedMessages() {
        return DiskErrors.causes(failure).reversed().stream().flatMap(cause -> Stream.ofNullable(cause.getMessage()));
    }
}
