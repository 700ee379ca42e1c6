package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.grading.AcceptanceReport;
import io.faultline.grading.HealthResult;
import io.faultline.grading.Sheet;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Acceptance tests judge copies of the environment, at submission and in its preview.
@NullMarked
class AcceptanceCheckTest {
    private static final String LAB = HealthLabs.LAB.substring(0, HealthLabs.LAB.indexOf("guards:")) + """
            steps: [{ id: work, text: work.md }]
            setup: { script: [SETUP] }
            guards: [{ id: up, rule: Keep DC02 online., never: { event: GuestInterrupted, where: "vm == 'DC02'" }, fail: It stopped., effect: -20 }]
            checks:
              - id: resumed
                step: work
                points: 100
                acceptance:
                  - { title: SQL01 runs., requires: { fact: vm-online, of: SQL01 }, fail: "SQL01 is {{vms['SQL01'].state}}." }
                  - title: The VMs fail over.
                    forEach: "['DC01', 'APP01']"
                    script:
                      - { if: "item == 'none'", run: Stop-Cluster -Force }
                      - { expect: "vms[item].online", fail: "{{item}} is offline." }
                      - Invoke-Fault -PowerLoss {{vms[item].owner}}
                      - { waitUntil: "vms[item].online", limit: 10m }
                    condition: "vms[item].online && rto(item) == elapsed && vms[item].owner != at('test').vms[item].owner"
                    fail: "{{item}} was offline after {{elapsed}} s."
            """;
    private static final String STOPPED = "Stop-VM SQL01 -TurnOff";

    private static LabRun play(String setup, String script) {
        return HealthLabs.play(LAB.replace("SETUP", setup), script);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            0 ~ SQL01 is Off. ~ +1h
            100 ~ '' ~ Start-VM SQL01
            80 ~ '' ~ Start-VM SQL01; Stop-VM DC02 -TurnOff; Start-VM DC02
            85 ~ '' ~ Start-VM SQL01; Suspend-ClusterNode HV04
            0 ~ APP01 is offline. ~ Start-VM SQL01; Stop-VM APP01
            0 ~ APP01 was offline after 600 s. ~ Start-VM SQL01; (Get-ClusterGroup APP01).Priority = 0
            100 ~ '' ~ Start-VM SQL01; Enter-PSSession HV01
            0 ~ An object that this test needs does not exist. ~ Remove-ClusterGroup SQL01 -RemoveResources -Force; Remove-VM SQL01 -Force
            """)
    void thePreviewChangesNothingAndEqualsTheSubmission(int points, String observed, String script) {
        LabRun run = play(STOPPED, script);
        var before = run.stage().snapshot();
        AcceptanceReport preview = run.stage().previewAcceptance();
        assertThat(run.stage().snapshot()).isEqualTo(before);
        assertThat(run.grader().score().earned()).isZero();

        run.stage().handIn();

        Sheet sheet = run.grader().sheet();
        assertThat(sheet.verdicts().getFirst().seen()).isEqualTo(observed);
        assertThat(sheet.score().earned()).isEqualTo(points);
        assertThat(sheet.health().tests()).isEqualTo(preview.tests());
        assertThat(sheet.done()).as("the same for every outcome").hasSize(1);
        assertThat(preview.isSolved()).isEqualTo(points == 100);
    }

    @Test
    void aTestThatCannotRunEarnsNothingAndNeedsReview() {
        LabRun run =
                HealthLabs.play(LAB.replace("SETUP", STOPPED).replace("Invoke-Fault", "Invoke-Typo"), "Start-VM SQL01");
        run.stage().handIn();

        Sheet sheet = run.grader().sheet();
        assertThat(sheet.health().status()).isEqualTo(HealthResult.Status.NOT_CHECKED);
        assertThat(sheet.score().earned()).isZero();
        assertThat(AcceptanceReport.of(run.play().lab(), sheet).isSolved()).isFalse();
    }
}
