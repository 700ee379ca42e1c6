package io.faultline.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// Keeps a committed file equal to the text that a test produces, so that a change of wording shows in a diff.
@NullMarked
public final class Recording {
    private Recording() {}

    /// Fails if the file differs; with `-Dfaultline.update=true`, writes it first.
    public static void assertCurrent(Class<?> test, Path file, String text) throws IOException {
        if (Boolean.getBoolean("faultline.update")) {
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, text);
        }
        assertThat(Files.exists(file) ? Files.readString(file) : "")
                .withFailMessage(
                        "%s is out of date. Regenerate it with ./mvnw test -Dtest=%s -Dfaultline.update=true, and read its diff.",
                        file, test.getSimpleName())
                .isEqualToNormalizingNewlines(text);
    }
}
