package io.faultline.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CommandTraitsTest {
    @Test
    void queriesAreReadOnlyWhateverTheirVerb() {
        assertThat(List.of(
                        "Measure-VMReplication -ComputerName HV11",
                        "Compare-VM -Name WEB01 -DestinationHost HV02",
                        "Test-Cluster -Node HV01, HV02",
                        "(Get-Cluster).DynamicQuorum",
                        "Get-VM -ComputerName (Get-ClusterNode).Name | ? { $_.State -eq 'Off' } | ft Name"))
                .allMatch(CommandTraits::isReadOnly);
    }

    @Test
    void aChangeAnywhereInACommandCounts() {
        assertThat(List.of(
                        "Get-VM | Stop-VM",
                        "Get-VM; Stop-VM SQL01",
                        "Get-VM | ForEach-Object { Stop-VM $_ }",
                        "Invoke-Command HV01 { Stop-VM SQL01 }",
                        "Get-VM (Stop-VM SQL01)",
                        "(Get-Cluster).DynamicQuorum = 0",
                        "Start-Sleep 60",
                        "Get-Unknown",
                        "Get-VM ("))
                .noneMatch(CommandTraits::isReadOnly);
    }

    @Test
    void simulatorCmdletsAreFoundAnywhereInAPipeline() {
        assertThat(CommandTraits.simulatorCmdlet("Get-VM | Set-VMLoad -ChangeRate 1MB"))
                .contains("Set-VMLoad");
        assertThat(CommandTraits.simulatorCmdlet("Get-VM")).isEmpty();
    }
}
