package io.faultline.workbench;

import io.faultline.testing.ReleasedFolders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Databases that earlier builds wrote pass the [StoredDataChecks]. [AttemptsToKeep] writes the next corpus.
@Tag("long")
class ReleasedDataTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @Tag("essential")
    @ValueSource(
            strings = {
                "51d5e79/data/learning",
                "51d5e79/data/midway",
                "51d5e79/data/teaching",
                "2caa9699/data/term",
                "d2f01924/data/term",
                "0b365305/data/term",
                "06b16967/data/term",
                "d440a997/data/term",
                "69d35725/data/term"
            })
    void theSampleOfAReleaseOpensWhole(String name) throws IOException {
        check(new ReleasedDatabase(name));
    }

    static List<String> releases() {
        return ReleasedFolders.RELEASES;
    }

    @ParameterizedTest
    @MethodSource("releases")
    void attemptsAtEveryLabOfAReleaseOpenWhole(String release) throws IOException {
        check(ReleasedDatabase.corpusOf(release));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ebed8a7", "7fa49ae5", "e50a3426", "970fdef4", "e8628018", "fbf2b5cb", "1bddadd6"})
    @Tag("exhaustive")
    void attemptsOfBuildsBetweenReleasesResume(String commit) throws IOException {
        check(new ReleasedDatabase(commit + "/data/labs"));
    }

    private void check(ReleasedDatabase database) throws IOException {
        try (TestBench bench = database.open(folder)) {
            new StoredDataChecks(database, bench).run();
        }
    }
}
