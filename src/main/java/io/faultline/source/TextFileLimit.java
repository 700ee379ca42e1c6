package io.faultline.source;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/// Refuses a text file that no reader accepts, before it is loaded into memory.
final class TextFileLimit {
    /// The largest YAML text at four bytes per character.
    static final long MAX_BYTES = 4L * Yaml.LARGE_CHARACTERS;

    private TextFileLimit() {}

    /// Returns the content of the file.
    ///
    /// @throws ProblemException if it is larger than [#MAX_BYTES]
    static byte[] read(Path file) throws IOException {
        long size = Files.size(file);
        if (size > MAX_BYTES) {
            String message = String.format(
                    Locale.ROOT,
                    "The file has %,d MB. A text file of more than %d MB is not read.",
                    Math.ceilDiv(size, 1 << 20),
                    MAX_BYTES >> 20);
            throw ProblemException.of(Problem.at(file.toString().replace('\\', '/'), 0, "", message)
                    .maybe("Check that this is the right file."));
        }
        return Files.readAllBytes(file);
    }
}
