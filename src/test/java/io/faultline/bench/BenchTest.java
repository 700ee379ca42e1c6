package io.faultline.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.bench.ReplayWorkload.Part;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.ReferenceSolution;
import io.faultline.workbench.SimulatedAttempt;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchTest {
    @Test
    void aMissedGoalMakesTheExitCodeNonZero() throws Exception {
        assertThat(Bench.exitCode(() -> {
                    Goal.atMost("too slow", 0.71, 0.7);
                    Goal.atMost("fast enough", 0.5, 0.7);
                }))
                .isEqualTo(1);
        assertThat(Bench.exitCode(() -> Goal.atLeast("too few", 0.7, 0.8))).isEqualTo(1);
        assertThat(Bench.exitCode(() -> Goal.atMost("not measured", Double.NaN, 1)))
                .isEqualTo(1);
    }

    @Test
    void goalsThatHoldAndControlsThatMissExitWithZero() throws Exception {
        assertThat(Bench.exitCode(() -> {
                    Goal.atMost("at the limit", 0.7, 0.7);
                    Goal.print("control", 2, "at most", 1, false);
                }))
                .isZero();
    }

    @Test
    void fabricNeedsBothTheSpeedAndEqualHistories() throws Exception {
        ReplayResult baseline = result(100, "aa");

        assertThat(compare(result(109, "aa"), baseline)).isZero();
        assertThat(compare(result(111, "aa"), baseline)).isEqualTo(1);
        assertThat(compare(result(10, "bb"), baseline)).isEqualTo(1);
        assertThat(result(10, "bb").differencesFrom(baseline)).containsExactly("on-call: bb; baseline: aa");
    }

    @Test
    void fabricAcceptsOtherHistoriesOnlyFromAnotherModelVersion() throws Exception {
        ReplayResult baseline = result(100, "aa");
        ReplayResult changed = result(100, "bb");

        assertThat(compare(new ReplayResult(changed.rounds(), changed.histories(), 1), baseline))
                .isZero();
        assertThat(ReplayResult.parse(List.of("model 4")).modelVersion()).isEqualTo(4);
    }

    @Test
    void fabricWithoutABaselineChecksNoGoal() throws Exception {
        assertThat(Bench.exitCode(() -> FabricBench.report(List.of(result(100, "aa")), List.of())))
                .isZero();
    }

    @Test
    void aHistoryThatChangesBetweenRoundsIsAnError() {
        assertThatThrownBy(() -> ReplayResult.parse(List.of("history on-call aa", "history on-call bb")))
                .hasMessage("on-call is not deterministic: aa, then bb.");
    }

    @Test
    void eachWhatIfAnswerMayTakeAFifthOfAnAssessmentAndStartAsFastAsAdvise() throws Exception {
        assertThat(Bench.exitCode(() -> WhatIfBench.reportWarm(50, 1, 10, 2))).isZero();
        assertThat(Bench.exitCode(() -> WhatIfBench.reportWarm(50, 1, 2, 11))).isEqualTo(1);
        assertThat(Bench.exitCode(() -> WhatIfBench.reportStarts(1000, 900, 1000, 1090)))
                .isZero();
        assertThat(Bench.exitCode(() -> WhatIfBench.reportStarts(1000, 1200, 900, 900)))
                .isEqualTo(1);
    }

    @Test
    void adviseFailsIfEitherTimeExceedsItsRatioToTheBaseline() throws Exception {
        assertThat(compareAdvise(110, 1100)).isZero();
        assertThat(compareAdvise(111, 1100)).isEqualTo(1);
        assertThat(compareAdvise(110, 1110)).isEqualTo(1);
    }

    private static int compareAdvise(double assessmentMillis, double processMillis) throws Exception {
        return Bench.exitCode(() -> AdviseComparison.report(
                new AdviseComparison.Medians(assessmentMillis, 100),
                new AdviseComparison.Medians(processMillis, 1000)));
    }

    @Test
    void aBaselineThatIsNotBuiltIsRefused(@TempDir Path checkout) throws Exception {
        Files.createDirectory(checkout.resolve("labs"));

        assertThatThrownBy(() -> FabricBench.classPathOf(checkout))
                .hasMessageContainingAll("it has no target/classes", "git worktree add");
    }

    /// The fingerprints are those of release 2caa9699.
    @Test
    @Tag("long")
    void theFabricWorkloadRunsAndKeepsItsReleasedHistories() {
        ReplayWorkload workload = new ReplayWorkload();

        assertThat(workload.run(Part.HOST_FAILURE).values())
                .extracting(history -> history.fingerprint().toString())
                .containsExactly("6f2fb6ffaddc581a");
        assertThat(workload.run(Part.REPLICATION).values())
                .extracting(history -> history.fingerprint().toString())
                .containsExactly("ae143e983f9d82b8");
    }

    @Test
    @Tag("long")
    void aReferenceSolutionIsGradedOnTheStageOfAnAttempt() {
        ReferenceSolution solution = new ReferenceSolution(LabLibrary.shipped(), "pull-the-plug");
        SimulatedAttempt attempt = SimulatedAttempt.ofLab(solution.lab(), 1);
        List<Integer> points = new ArrayList<>();

        solution.play(
                attempt.play().orElseThrow(),
                attempt.stage(),
                () -> points.add(attempt.sheet().orElseThrow().score().earned()));

        assertThat(points.getFirst()).isLessThan(points.getLast());
        assertThat(attempt.stage().history().fingerprint()).hasToString("940e2b8d7d999ea5");
    }

    private static int compare(ReplayResult current, ReplayResult baseline) throws Exception {
        return Bench.exitCode(() -> FabricBench.report(List.of(current), List.of(baseline)));
    }

    /// Returns a result with a slow first round, which must not count, and one warm round.
    private static ReplayResult result(long warmNanos, String fingerprint) {
        List<String> lines = new ArrayList<>(List.of("a log line", "history on-call " + fingerprint));
        for (Part part : Part.values()) {
            lines.add("time " + part + " 9000 9000");
            lines.add("time " + part + " 1 " + warmNanos);
        }
        return ReplayResult.parse(lines);
    }
}
