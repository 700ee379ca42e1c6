package io.faultline.lab.reader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class TaughtCommandTest {
    private static final LabLibrary LABS = LabLibrary.shipped();

    @Test
    void theListEndsWithTheUnitOfTheLabOrIncident() {
        assertThat(formsFor("incidents-unit-live-migration"))
                .isEqualTo(formsFor("patch-a-host-without-downtime"))
                .isEqualTo(formsFor("patch-the-whole-cluster"))
                .contains("Suspend-ClusterNode -Name <Name> -Drain -Cluster <Cluster>")
                .noneMatch(form -> form.contains("Set-VMProcessor"));
        assertThat(formsFor("incidents-all")).isEqualTo(formsFor("design-for-two-sites"));
    }

    @Test
    void noCommandHasANameOrAnAnswerOfALab() {
        assertThat(formsFor("design-for-two-sites"))
                .doesNotHaveDuplicates()
                .contains("(Get-ClusterNode <Name> -Cluster <Cluster>).NodeWeight = <NodeWeight>")
                .anyMatch(form -> form.endsWith("-ReplicationFrequencySec <ReplicationFrequencySec>"))
                .noneMatch(form -> form.matches(".*([A-Z]{2,}\\d|Production|LAN|Invoke-Fault).*"))
                .contains("Repair-Fault -Drive <Drive>");
    }

    private static List<String> formsFor(String lab) {
        return TaughtCommand.of(LABS.course().unitsUpTo(lab), LABS::lab).stream()
                .map(command -> command.form().syntax())
                .toList();
    }
}
