package io.faultline.source;

import java.util.stream.Collectors;

/// Shortens the input that an error repeats.
public final class Excerpt {
    private static final int LONGEST_VALUE = 160;
    private static final int LONGEST_MESSAGE_LINE = 2_000;
    private static final int KEPT_AT_EACH_END = 50;

    private Excerpt() {}

    /// Returns a value whole if it fits on a line, and otherwise its start and its end.
    public static String of(String value) {
        if (value.length() <= LONGEST_VALUE) {
            return value.strip().contains("\n") ? value.strip().replaceAll("\\s+", " ") : value;
        }
        return (value.substring(0, KEPT_AT_EACH_END) + "…" + value.substring(value.length() - KEPT_AT_EACH_END))
                .replaceAll("\\s+", " ");
    }

    /// Shortens a value wherever a message repeats it, and any line that other input has made unreadably long.
    public static String within(String message, String value) {
        String text = message.replace(value, of(value));
        return text.length() <= LONGEST_MESSAGE_LINE
                ? text
                : text.lines()
                        .map(line -> line.length() > LONGEST_MESSAGE_LINE ? of(line) : line)
                        .collect(Collectors.joining("\n"));
    }
}
