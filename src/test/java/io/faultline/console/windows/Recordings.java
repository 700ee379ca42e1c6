package io.faultline.console.windows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Reads the tables in `src/test/resources/windows`.
@NullMarked
final class Recordings {
    private Recordings() {}

    /// Returns the rows of a table without its header. No cell contains the separator.
    static List<List<String>> rows(String file, String separator) {
        try {
            return Files.readAllLines(Path.of("src/test/resources/windows", file)).stream()
                    .skip(1)
                    .map(line -> List.of(line.split(Pattern.quote(separator), -1)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
