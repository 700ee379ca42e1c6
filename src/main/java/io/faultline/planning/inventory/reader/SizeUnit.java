package io.faultline.planning.inventory.reader;

import java.util.Locale;
import java.util.Optional;

/// The unit of a column of sizes, or per second of write rates. All are binary, as in Windows and vSphere.
public enum SizeUnit {
    BYTES("bytes", 0),
    KB("KB", 10),
    MB("MB", 20),
    GB("GB", 30),
    TB("TB", 40);

    private final String title;
    private final int shift;

    SizeUnit(String title, int shift) {
        this.title = title;
        this.shift = shift;
    }

    public String title() {
        return title;
    }

    long bytes() {
        return 1L << shift;
    }

    /// Reads a unit such as `GB`, `GiB`, `G`, the French `Go` or `MB/s`.
    public static Optional<SizeUnit> parse(String text) {
        return Optional.ofNullable(
                switch (text.toLowerCase(Locale.ROOT).replace("/s", "")) {
                    case "b", "byte", "bytes" -> BYTES;
                    case "k", "kb", "ki", "kib", "ko" -> KB;
                    case "m", "mb", "mi", "mib", "mo" -> MB;
                    case "g", "gb", "gi", "gib", "go" -> GB;
                    case "t", "tb", "ti", "tib", "to" -> TB;
                    default -> null;
                });
    }
}
