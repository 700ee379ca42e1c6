package io.faultline.journeys;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.NullMarked;

/// The expensive resources whose use `./faultline test` counts in its summary.
@NullMarked
enum ResourceUsage {
    SERVER,
    BROWSER_CONTEXT,
    AXE_SCAN;

    /// Appends one use to the file that all test JVMs share.
    void count(String detail) {
        String file = System.getProperty("faultline.usage");
        if (file == null) {
            return;
        }
        try {
            Files.createDirectories(Path.of(file).resolveSibling(""));
            Files.writeString(
                    Path.of(file), this + " " + detail + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
