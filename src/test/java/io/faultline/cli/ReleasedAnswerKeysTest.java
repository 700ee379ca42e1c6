package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.ReleasedFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Scenario labs accept the answers that release 0.5.0 accepted, because a regrade would otherwise change scores.
@NullMarked
@Tag("long")
class ReleasedAnswerKeysTest {
    private static final Path RECORD = ReleaseRecorder.RELEASED.resolve("answer-keys.txt");

    static List<String> releases() {
        return ReleasedFolders.RELEASES;
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theLabsOfARelease(String release, @TempDir Path scratch) throws IOException {
        assertRecorded(release, ReleasedFolders.extract(release, "labs", scratch));
    }

    @Test
    void theShippedLabs() throws IOException {
        assertRecorded("shipped", Path.of("labs"));
    }

    @Test
    void theExampleLabsOfTheFirstRelease() throws IOException {
        assertRecorded("examples", ReleaseRecorder.RELEASED.resolve("51d5e79/labs"));
    }

    private static void assertRecorded(String name, Path labs) throws IOException {
        var observed = new BehaviorRecord();
        ReleaseRecorder.addAnswerKeys(observed, name, LabLibrary.in(labs));

        assertThat(observed.text()).isNotEmpty();
        assertThat(observed.differencesIn(BehaviorRecord.parse(Files.readString(RECORD))))
                .as("today's answers -> the recorded ones")
                .isEmpty();
    }
}
