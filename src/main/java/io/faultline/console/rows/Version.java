package io.faultline.console.rows;

import io.faultline.console.budget.Budget;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A .NET Version, with two to four parts.
public record Version(List<Long> parts) implements Comparable<Version> {
    private static final Pattern FORMAT = Pattern.compile("\\d{1,9}(\\.\\d{1,9}){1,3}");
    private static final List<String> NAMES = List.of("Major", "Minor", "Build", "Revision");

    public Version {
        parts = List.copyOf(parts);
    }

    /// Converts a value as `[version]` does.
    public static Version of(@Nullable Object value) {
        String text = Cells.text(value).strip();
        Budget.work(Budget.FORMAT);
        if (!FORMAT.matcher(text).matches()) {
            throw ValueErrors.invalid(
                    "FormatException", "Cannot convert value \"" + text + "\" to type \"System.Version\".");
        }
        return new Version(
                Arrays.stream(text.split("\\.", -1)).map(Long::valueOf).toList());
    }

    /// Returns its properties. A missing part is -1.
    public Row properties() {
        Row row = Row.of(Kind.SELECTED);
        for (int i = 0; i < NAMES.size(); i++) {
            row.with(NAMES.get(i), part(i));
        }
        long revision = part(3);
        return row.with("MajorRevision", revision >> 16).with("MinorRevision", (long) (short) revision);
    }

    private long part(int index) {
        return index < parts.size() ? parts.get(index) : -1;
    }

    @Override
    public int compareTo(Version other) {
        return IntStream.range(0, NAMES.size())
                .map(i -> Long.compare(part(i), other.part(i)))
                .filter(order -> order != 0)
                .findFirst()
                .orElse(0);
    }

    @Override
    public String toString() {
        return Cells.joined(parts, ".", Cells::text);
    }
}
