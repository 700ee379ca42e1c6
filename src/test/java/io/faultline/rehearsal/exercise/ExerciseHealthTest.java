package io.faultline.rehearsal.exercise;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.grading.HealthResult;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Lab;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class ExerciseHealthTest {

    private static final String REPAIRS = "Resume-ClusterNode HV03; Enable-VMMigration -ComputerName HV02; "
            + "Set-ClusterQuorum -FileShareWitness \\\\FS1\\Witness; ";
    private static final Lab LAB = Exercises.read(Exercises.generate(Exercises.record(
            "four-nodes-san",
            "Set-ClusterQuorum -NoWitness; Stop-VM SQL01 -ComputerName HV01 -TurnOff -Force; "
                    + "Suspend-ClusterNode HV03; Disable-VMMigration -ComputerName HV02",
            REPAIRS + "Start-ClusterGroup SQL01; settle")));

    @Test
    void anotherValidSolutionEarnsFullPoints() {
        Sheet sheet = Exercises.play(LAB, """
                Set-ClusterQuorum -CloudWitness -AccountName eastbrook -AccessKey abc;
                Get-ClusterNode | % { Enable-VMMigration -ComputerName $_.Name };
                Get-ClusterNode | ? State -eq Paused | Resume-ClusterNode -Failback Immediate;
                Move-ClusterGroup SQL01 -Node HV04; settle; Start-VM SQL01 -ComputerName HV04; settle""");

        assertThat(sheet.health().status()).isEqualTo(HealthResult.Status.CHECKED);
        assertThat(sheet.score().earned()).isEqualTo(100);
    }

    @Test
    void eachKindOfDamageBesideTheRepairCostsPoints() {
        Sheet sheet = Exercises.play(LAB, REPAIRS + """
                Disable-VMMigration -ComputerName HV01,HV03,HV04; Set-VMMemory SQL01 -ComputerName HV01 -StartupBytes 512MB;
                Remove-ClusterGroup SQL01,DC01 -RemoveResources -Force; Start-VM SQL01 -ComputerName HV01; settle""");

        assertThat(sheet.health().deductions())
                .extracting(HealthResult.Deduction::id)
                .containsExactlyInAnyOrder("vm-resources", "vm-clustered", "host-migration");
        assertThat(sheet.score().earned()).isEqualTo(55);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-NoVHD", "-NewVHDPath C:\\ClusterStorage\\CSV1\\empty.vhdx -NewVHDSizeBytes 40GB"})
    void replacingAVmWithAnEmptyOneCannotPass(String disk) {
        Sheet sheet = Exercises.play(
                LAB,
                REPAIRS
                        + "Remove-ClusterGroup SQL01 -RemoveResources -Force; Remove-VM SQL01 -ComputerName HV01 -Force; "
                        + "New-VM SQL01 -ComputerName HV04 -MemoryStartupBytes 512MB " + disk
                        + "; Start-VM SQL01 -ComputerName HV04; settle");

        assertThat(sheet.score().earned()).isEqualTo(30);
    }

    @Test
    void leavingTheOtherVmsOffCannotPass() {
        Sheet sheet = Exercises.play(
                LAB,
                "Get-VM -ComputerName HV01,HV02,HV03,HV04 | ? Name -ne SQL01 | Stop-VM -TurnOff -Force; " + REPAIRS
                        + "Start-ClusterGroup SQL01; settle");

        assertThat(sheet.verdicts()).allMatch(verdict -> verdict.points() > 0);
        assertThat(sheet.score().earned()).isEqualTo(30);
    }

    @Test
    void unfinishedWorkIsExplainedInSentencesAndIsNoDamage() {
        Sheet sheet = Exercises.play(LAB, "+1m");

        assertThat(sheet.health().deductions()).isEmpty();
        assertThat(sheet.verdicts())
                .extracting(Verdict::seen)
                .containsExactly(
                        "CLU1 has no witness.",
                        "HV03 is Paused in the cluster CLU1.",
                        "Live migration is disabled on HV02.",
                        "SQL01 is Off.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Suspend-ClusterNode HV01 -Drain; settle; Set-VMHost -MaximumStorageMigrations 4 | Resume-ClusterNode HV01
            Stop-VM WEB01; settle; Move-ClusterGroup WEB01 -Node HV04; settle               | Start-VM WEB01
            Suspend-ClusterNode HV01 -Drain; settle                                         | Resume-ClusterNode HV01
            """)
    void theCleanUpOfTheRecordingIsRequiredEvenWithoutAConstraint(String work, String cleanUp) {
        String solution = work + "; " + cleanUp + "; settle";
        var selection = new ExerciseSelection(
                "Maintenance",
                "",
                List.of(new ExerciseSelection.SelectedCheck("task-1", 100, "")),
                List.of(),
                List.of());
        Lab lab = Exercises.read(
                ExerciseGenerator.generate(Exercises.record("four-nodes-san", "", solution), selection, () -> {}));

        assertThat(Exercises.play(lab, solution).score().earned()).isEqualTo(100);
        assertThat(Exercises.play(lab, work).score().earned()).isLessThan(100);
    }

    @Test
    void aQuickMigrationInTheRecordingDoesNotAllowTurningThatVmOff() {
        String drain = "Suspend-ClusterNode HV04 -Drain; settle";
        Lab lab = Exercises.read(Exercises.generate(Exercises.record("four-nodes-san", "+1s", drain)));

        assertThat(Exercises.play(lab, drain).score().earned()).isEqualTo(100);
        for (String how : List.of("-TurnOff", "")) {
            String stop = "Stop-VM MON01 -ComputerName HV04 -Force " + how + "; ";
            assertThat(Exercises.play(lab, stop + drain + "; Start-ClusterGroup MON01; settle")
                            .score()
                            .earned())
                    .isEqualTo(80);
        }
    }
}
