package io.faultline.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class TextFileLimitTest {
    @Test
    void aFileIsReadUpToTheLimitAndRefusedBeyondIt(@TempDir Path folder) throws IOException {
        Path policy = folder.resolve("policy.yaml");
        try (var file = new RandomAccessFile(policy.toFile(), "rw")) {
            file.setLength(TextFileLimit.MAX_BYTES);
            assertThat(TextFileLimit.read(policy).length).isEqualTo(64 << 20);

            file.setLength(TextFileLimit.MAX_BYTES + 1);
            assertThatThrownBy(() -> SavedText.read(policy))
                    .isInstanceOf(ProblemException.class)
                    .hasMessageContainingAll("policy.yaml", "has 65 MB", "more than 64 MB");
        }
    }
}
