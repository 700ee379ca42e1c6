package io.faultline.ui.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.grading.DamageOverlap;
import io.faultline.grading.HealthResult;
import io.faultline.lab.Mode;
import io.faultline.lab.health.DamageLevel;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.PlayedLab;
import io.faultline.testing.QuorumLab;
import io.faultline.testing.Screens;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What the Submit dialog lists in each mode.
class SubmitSummaryTest {

    private static final String TASK = "Configure a quorum witness for the cluster.";
    private static final String REASON = "The cluster has no online witness.";

    private final PlayedLab played = PlayedLab.of(LabLibrary.shipped().lab("two-node-branch"), Mode.GUIDED);

    @Test
    void aFailedTaskIsNamedExceptInAnExam() {
        PlayedLab quorum = QuorumLab.withWitness();
        assertThat(text(quorum, Mode.GUIDED, HealthResult.NONE)).doesNotContain("lost points");

        quorum.type("Invoke-Fault -PowerLoss HV01,HV02").settle();

        assertThat(text(quorum, Mode.GUIDED, HealthResult.NONE))
                .containsSubsequence("This task has lost points", "Cut power to each node in turn");
        assertThat(text(quorum, Mode.EXAM, HealthResult.NONE)).doesNotContain("lost points");
    }

    @Test
    void aViolatedConstraintIsNamedExceptInAnExam() {
        PlayedLab quorum = QuorumLab.withWitness();
        assertThat(text(quorum, Mode.GUIDED, HealthResult.NONE)).doesNotContain("violated");

        quorum.type("Stop-VM SQL01 -TurnOff -Force").settle();

        assertThat(text(quorum, Mode.GUIDED, HealthResult.NONE))
                .containsSubsequence("This constraint was violated", "Keep every VM online");
        assertThat(text(quorum, Mode.EXAM, HealthResult.NONE)).doesNotContain("violated");
    }

    @Test
    void openTasksAreNamedAsFarAsTheModeRevealsThem() {
        assertThat(text(Mode.GUIDED, HealthResult.NONE)).contains(TASK + " Now: " + REASON);
        assertThat(text(Mode.CHALLENGE, HealthResult.NONE)).contains(TASK).doesNotContain(REASON);
        assertThat(text(Mode.EXAM, HealthResult.NONE))
                .contains("steps are not complete")
                .doesNotContain(TASK);
    }

    @Test
    void allDamageComesFirstWithItsCost() {
        var damage = IntStream.rangeClosed(1, 8)
                .mapToObj(i -> new HealthResult.Deduction("fact" + i, "VM" + i + " is off.", i == 1 ? 100 : 15))
                .toList();

        assertThat(text(Mode.CHALLENGE, new HealthResult(HealthResult.Status.CHECKED, damage, List.of())))
                .containsSubsequence("VM1 is off. Cost: all points.", "5 more", "VM8 is off. Cost: 15 points.", TASK);
        assertThat(text(Mode.GUIDED, HealthResult.NOT_CHECKED))
                .contains("could not finish")
                .doesNotContain("no damage");
    }

    @Test
    void damageStatesWhatItsCauseCostsInTotal() {
        var overlap = new DamageOverlap(List.of("replicating"), List.of(), 20);
        var damage = List.of(
                new HealthResult.Deduction("vm-data", "VM1 was deleted.", DamageLevel.CRITICAL, DamageOverlap.NONE),
                new HealthResult.Deduction("replication", "It is paused.", DamageLevel.SERIOUS, overlap));

        assertThat(text(Mode.GUIDED, new HealthResult(HealthResult.Status.CHECKED, damage, List.of())))
                .contains("VM1 was deleted. With critical damage, an attempt keeps 30% of its points.")
                .contains("It is paused. This costs 20 points in total, already lost in tasks.");
    }

    @Test
    void aPassedTaskIsListedIfItsRequiredFactDoesNotHold() {
        played.type("Set-ClusterQuorum -CloudWitness -AccountName branch -AccessKey key");
        var unmet = new HealthResult.UnmetTask(played.lab().checks().getFirst().id(), "TILL01 cannot fail over.");

        assertThat(text(Mode.GUIDED, HealthResult.NONE)).doesNotContain(TASK);
        assertThat(text(Mode.GUIDED, new HealthResult(HealthResult.Status.CHECKED, List.of(), List.of(unmet))))
                .contains(TASK + " Now: TILL01 cannot fail over.");
    }

    @Test
    void anUnmetTaskIsListedEvenIfAQuestionKeepsItsStepClosed() {
        var unmet = new HealthResult.UnmetTask("moved", "TILL01 cannot fail over.");

        assertThat(text(Mode.GUIDED, new HealthResult(HealthResult.Status.CHECKED, List.of(), List.of(unmet))))
                .contains("TILL01 cannot fail over.");
    }

    private String text(Mode mode, HealthResult health) {
        return text(played, mode, health);
    }

    private static String text(PlayedLab played, Mode mode, HealthResult health) {
        return Screens.text(new SubmitSummary(played.view(mode), health, false));
    }
}
