package io.faultline.console.cmdlet.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// What cmdlets report when they have finished waiting.
@NullMarked
class ActionResultsTest {
    @Test
    void restartComputerFailsOnlyIfItsTimeoutEndsFirst() {
        Transcript run = Transcript.of(
                "hosts: [HV01, HV02]",
                "Restart-Computer HV01 -Wait -Timeout 900",
                "Restart-Computer HV02 -Wait -Timeout 30");

        assertThat(run.errors()).singleElement().asString().contains("RestartComputerTimeout", "HV02");
    }

    @Test
    void aTestFailoverReturnsTheTestVm() {
        Transcript run = Transcript.of(
                "hosts: [EAST, WEST]\nvms: [{ name: ERP, on: EAST, replication: WEST }]",
                "$vm = Start-VMFailover ERP -AsTest -Passthru -ComputerName WEST; Start-VM $vm",
                "\"$($vm.Name) $($vm.State)\"");

        assertThat(run.output()).containsExactly("ERP - Test Running");
    }
}
