package io.faultline.monitoring;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Recognizes common operational failures in text that cannot be logged. The result is always a constant of this
/// class, so it reveals nothing else about the text.
final class KnownReasons {

    private static final List<String> PHRASES = List.of(
            "no space left on device",
            "not enough space on the disk",
            "the disk is full",
            "disk quota exceeded",
            "read-only file system",
            "input/output error",
            "too many open files",
            "permission denied",
            "access is denied",
            "java heap space",
            "connection refused",
            "connection reset",
            "broken pipe",
            "no route to host",
            "network is unreachable",
            "password authentication failed",
            "too many clients",
            "the database system is starting up",
            "the database system is shutting down",
            "terminating connection due to administrator command",
            "read-only transaction",
            "deadlock detected",
            "connection is not available",
            "pkix path building failed",
            "invalid_client",
            "invalid_grant",
            "timed out",
            "the database is unavailable");

    private KnownReasons() {}

    /// Returns the first known phrase in the first text that has one.
    static Optional<String> find(Stream<String> texts) {
        return texts.map(text -> text.toLowerCase(Locale.ROOT))
                .flatMap(text -> PHRASES.stream().filter(text::contains))
                .findFirst();
    }
}
