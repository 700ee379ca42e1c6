package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testing.Recording;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/// Holds the wording of `advise` and `what-if` in recordings, so that other tests can assert kinds and figures.
/// A recording proves no result: it only shows what a change has altered.
@NullMarked
class RecordedOutputsTest {
    private static final Path RECORDINGS = Path.of("src/test/resources/recordings");
    private static final String WORKSHOP = "src/docs/examples/workshop/";

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "few-facts.json | src/test/resources/examples/advise.yaml",
                "few-facts-summary.txt | src/test/resources/examples/advise.yaml --format summary",
                "two-sites-summary.txt | src/docs/examples/two-sites/scenario.yaml --format summary",
                "two-sites-record.txt | src/docs/examples/two-sites/scenario.yaml --format text --as-printed",
                "policy-summary.txt | src/docs/examples/two-sites/scenario.yaml --format summary --policy src/docs/examples/policies/production.yaml",
                "open-question-summary.txt | src/test/resources/scenarios/impossible-pool.yaml --format summary",
                "inventory-summary.txt | " + WORKSHOP + "requirements.yaml --inventory " + WORKSHOP
                        + "inventory --prove --format summary",
                "inventory-record.md | " + WORKSHOP + "requirements.yaml --inventory " + WORKSHOP
                        + "inventory --prove --format markdown"
            })
    void advise(String file, String arguments) throws IOException {
        assertRecorded("advise", file, arguments);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            cpu.txt               | cpu Skylake Milan
            cpu.json              | cpu Skylake Milan --format json
            cpu-general.txt       | cpu
            quorum.txt            | quorum --nodes 2 --nodes-b 2 --witness file-share --witness-location room-a --fail room-a
            quorum.json           | quorum --nodes 2 --witness none --format json
            quorum-general.txt    | quorum
            recovery.txt          | recovery --changes 100GB/day --link 50Mbit/s
            recovery.json         | recovery --changes 100GB/day --link 50Mbit/s --format json
            recovery-general.txt  | recovery
            recovery-scenario.txt | recovery --scenario src/docs/examples/two-sites/scenario.yaml --link 200Mbit/s
            """)
    void whatIf(String file, String arguments) throws IOException {
        assertRecorded("what-if", file, arguments);
    }

    /// JSON is indented, so that its diff can be read.
    private static void assertRecorded(String command, String file, String arguments) throws IOException {
        Ran ran = Ran.by((command + " " + arguments + " --date 2027-01-15").split(" ", -1));

        assertThat(ran.code()).as(ran.err()).isZero();
        Recording.assertCurrent(
                RecordedOutputsTest.class,
                RECORDINGS.resolve(command).resolve(file),
                file.endsWith(".json") ? JsonMapper.shared().readTree(ran.out()).toPrettyString() + "\n" : ran.out());
    }
}
