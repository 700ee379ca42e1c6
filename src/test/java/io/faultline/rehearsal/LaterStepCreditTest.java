package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.ReleasedFolders;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// With scoring rules 5, an open task does not cost the finished steps after it. Unfinished steps still earn nothing.
@NullMarked
@Tag("long")
class LaterStepCreditTest {
    @TempDir
    private static Path released = Path.of("");

    private static LabLibrary fifthRules = LabLibrary.shipped();

    @BeforeAll
    static void extractLabs() throws Exception {
        fifthRules = LabLibrary.in(ReleasedFolders.extract("06b16967", "labs", released));
    }

    @Test
    void aForgottenWitnessDoesNotCostTheLaterSteps() {
        assertThat(creditedWithout(fifthRules, "no-san", "Set-ClusterQuorum"))
                .containsExactly("enabled", "made", "moved", "clustered", "failed-over", "whole");
    }

    @Test
    void aReleasedLabIsGradedAsBefore(@TempDir Path folder) throws Exception {
        LabLibrary released = LabLibrary.in(ReleasedFolders.extract("0b365305", "labs", folder));
        assertThat(creditedWithout(released, "no-san", "Set-ClusterQuorum")).isEmpty();
    }

    @Test
    void aRepairEarnsNothingIfItsFailureWasSkipped() {
        assertThat(creditedWithout(fifthRules, "two-node-branch", "Invoke-Fault"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"who-pulls-the-trigger", "how-many-may-die", "how-old-is-the-copy"})
    void stoppingEarlyEarnsNothingExtra(String id) {
        LabRun run = start(fifthRules, id);
        for (Move move : solution(fifthRules, id)) {
            run.make(move);
            assertThat(run.grader().sheetAtSubmission().score())
                    .as(move.text())
                    .isEqualTo(run.sheet().score());
        }
    }

    private static List<String> creditedWithout(LabLibrary labs, String id, String skipped) {
        LabRun run = start(labs, id);
        solution(labs, id).stream()
                .filter(move -> !move.text().startsWith(skipped))
                .forEach(run::attempt);
        Sheet before = run.sheet();
        run.stage().handIn();
        return run.sheet().verdicts().stream()
                .filter(verdict -> verdict.points()
                        > before.verdict(verdict.checkId()).orElseThrow().points())
                .map(Verdict::checkId)
                .toList();
    }

    private static LabRun start(LabLibrary labs, String id) {
        return LabRun.start(Play.of(labs.lab(id), 1, Mode.ASSISTED));
    }

    private static List<Move> solution(LabLibrary labs, String id) {
        return LabSolution.read(labs.folder(id), "golden.yaml", labs.lab(id)).moves();
    }
}
