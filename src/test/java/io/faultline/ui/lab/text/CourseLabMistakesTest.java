package io.faultline.ui.lab.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.grading.Verdict;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Mode;
import io.faultline.lab.TextBlock;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.PlayedLab;
import io.faultline.testing.QuorumLab;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The course's labs stay correct for a learner who departs from their instructions.
@NullMarked
class CourseLabMistakesTest {

    @Test
    void aCommandOfAnEarlierStepDoesNotCountAsRun() {
        PlayedLab played = QuorumLab.withWitness();
        List<CommandLog.Line> times = Stream.of(SimTime.ZERO, played.now())
                .map(at -> new CommandLog.Line(0, "Get-VM", at, false, true))
                .toList();

        assertThat(CommandHistory.countBefore(played.step("either"), played.view(), times))
                .isEqualTo(1);
        assertThat(CommandHistory.countBefore(played.step("toss"), played.view(), times))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"HV01, HV02", "HV02, HV01"})
    void theLastCommandRepairsTheNodeThatFailedLast(String first, String last) {
        PlayedLab played = QuorumLab.withWitness();
        played.type("Invoke-Fault -PowerLoss " + first).settle();
        played.type("Repair-Fault -PowerLoss " + first).settle();
        played.type("Invoke-Fault -PowerLoss " + last).settle();
        String repair = played.step("either").text().stream()
                .map(block -> block instanceof TextBlock.Run command ? command.line() : "")
                .filter(line -> line.contains("Repair-Fault"))
                .toList()
                .getLast();

        assertThat(verdict(played.type(repair).settle(), "whole").state()).isEqualTo(Verdict.State.PASSED);
    }

    @Test
    void aReplacedWitnessIsNotReportedAsTheWitness() {
        PlayedLab played =
                QuorumLab.beforeWitness().type(QuorumLab.DEPENDENT_WITNESS).type(QuorumLab.DISK_WITNESS);

        assertThat(verdict(played, "witness-set").seen())
                .contains("has a witness")
                .doesNotContain("FILE01");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void onlyFailingTheNodeWithoutTheVoteGetsAdviceToRepairIt(int vote, boolean advised) {
        PlayedLab played = PlayedLab.of(LabLibrary.shipped().lab("two-nodes-one-missing-vote"), Mode.GUIDED);
        played.answer("total", "1")
                .answer("chance", played.variant().text("{{many / 2}}"))
                .answer("worst", "hv02-stop");

        played.type("Invoke-Fault -PowerLoss (Get-ClusterNode | Where-Object DynamicWeight -eq " + vote + ").Name");

        assertThat(verdict(played, "hit").seen().contains("The failed node had no vote."))
                .isEqualTo(advised);
    }

    @ParameterizedTest
    @CsvSource({"HV04", "HV04 {{plan.patched}}"})
    void aDetourCompletesTheFirstMigrationButNotTheReturn(String detour) {
        PlayedLab played = PlayedLab.of(LabLibrary.shipped().lab("patch-a-host-without-downtime"), Mode.GUIDED);
        for (String node : played.variant().text(detour + " {{plan.refuge}}").split(" ", -1)) {
            assertThat(verdict(played, "moved-live").state()).isEqualTo(Verdict.State.OPEN);
            played.type("Move-ClusterVirtualMachineRole SQL01 -Node " + node).settle();
        }

        assertThat(verdict(played, "moved-live").state()).isEqualTo(Verdict.State.PASSED);
        assertThat(verdict(played, "sql-home").state()).isEqualTo(Verdict.State.OPEN);
    }

    private static Verdict verdict(PlayedLab played, String check) {
        return played.sheet().verdict(check).orElseThrow();
    }
}
