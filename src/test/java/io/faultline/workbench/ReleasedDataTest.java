package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.database.DataFolder;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Mark;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Databases that released builds wrote. Every attempt in them goes on: at its virtual second, with the points that it
/// had; with more at most where the simulator answers differently by now. [AttemptsToKeep] writes the next.
@Tag("long")
class ReleasedDataTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");

    /// These go on in a new stretch, and no others: a refusal has the code of the real product now, a VM that
    /// writes moves its disks faster, one that becomes a role keeps what is set on its disks, a node was isolated,
    /// whose VMs keep their memory, a site missed another one too early, or a replica lost its server with a node.
    /// Attempts of Storage Spaces Direct labs also do, since drive retirement and maintenance mode were corrected.
    /// So does one that started a VM without a disk, which no longer comes online.
    private static final Map<String, Set<Integer>> ANSWERED_ANEW = Map.of(
            "51d5e79/data/learning",
            Set.of(1, 4, 7),
            "51d5e79/data/midway",
            Set.of(9, 11, 14, 16, 17),
            "0b365305/data/term",
            Set.of(5),
            "ebed8a7/data/labs",
            Set.of(4, 15, 16, 25, 26),
            "7fa49ae5/data/labs",
            Set.of(14, 27, 28),
            "e50a3426/data/labs",
            Set.of(20, 21, 22, 24, 33, 34),
            "970fdef4/data/labs",
            Set.of(20, 21, 22, 24, 27, 28, 37, 38, 46, 48),
            "e8628018/data/labs",
            Set.of(21, 22, 24, 27, 28, 37, 38, 46, 48),
            "fbf2b5cb/data/labs",
            Set.of(21, 22, 24, 27, 28, 37, 38, 46, 48),
            "1bddadd6/data/labs",
            Set.of(21, 22, 24, 27, 28, 37, 38, 46, 48));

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
                "d440a997/data/term"
            })
    void everyAttemptGoesOnWhereItWas(String name) throws IOException {
        assertAttemptsResume(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ebed8a7", "7fa49ae5", "e50a3426", "970fdef4", "e8628018", "fbf2b5cb", "1bddadd6"})
    void attemptsOfBuildsBetweenReleasesResume(String commit) throws IOException {
        assertAttemptsResume(commit + "/data/labs");
    }

    private void assertAttemptsResume(String name) throws IOException {
        Files.copy(RELEASED.resolve(name + ".mv.db"), folder.resolve("faultline.mv.db"));
        try (TestBench bench = TestBench.on(new DataFolder(folder).url())) {
            bench.keepsRevisions();
            goOn(bench, name);
            bench.restart();
            goOn(bench, name);
        }
    }

    private static void goOn(TestBench bench, String name) throws IOException {
        Set<Integer> anew = ANSWERED_ANEW.getOrDefault(name, Set.of());
        for (CSVRecord row : rows(name)) {
            goesOn(bench, row, anew.contains(Integer.valueOf(row.get("ATTEMPT"))));
        }
    }

    private static void goesOn(TestBench bench, CSVRecord row, boolean anew) {
        AttemptId id = new AttemptId(Long.parseLong(row.get("ATTEMPT")));
        List<Mark> marks = bench.around.lines().marks(id);
        Screen screen = new Screen();
        bench.attempt(id).subscribe(true, screen);
        BenchView view = screen.last();
        assertThat(bench.attempt(id).stretches()).as("attempt %s", id).hasSize(anew ? 1 : 0);
        assertThat(view.now().micros())
                .as("attempt %s", id)
                .isEqualTo(marks.isEmpty() ? 0 : marks.getLast().at().micros());
        if (!row.get("EARNED").isEmpty()) {
            int before = Integer.parseInt(row.get("EARNED"));
            assertThat(view.sheet().orElseThrow().score().earned())
                    .as("attempt %s", id)
                    .isBetween(before, anew ? Integer.MAX_VALUE : before);
        }
    }

    private static List<CSVRecord> rows(String name) throws IOException {
        try (Reader file = Files.newBufferedReader(RELEASED.resolve(name + "-attempts.csv"))) {
            return CSVFormat.DEFAULT
                    .builder()
                    .setHeader()
                    .setSkipHeaderRecord(true)
                    .get()
                    .parse(file)
                    .getRecords();
        }
    }
}
