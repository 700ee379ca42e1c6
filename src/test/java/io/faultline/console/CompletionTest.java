package io.faultline.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CompletionTest {
    private static final FabricState FABRIC = Bench.fabric();

    private static List<String> after(String text) {
        return Shell.complete(FABRIC, text, text.length()).stream()
                .map(Completion::text)
                .toList();
    }

    @Test
    void aCmdletCompletesFromItsBeginning() {
        assertThat(after("susp"))
                .containsExactly(
                        "Suspend-ClusterNode", "Suspend-ClusterResource", "Suspend-VM", "Suspend-VMReplication");
        assertThat(after("Get-VM | form")).containsExactly("Format-List", "Format-Table", "Format-Volume");
        assertThat(after("(Get-Clusterq")).containsExactly("Get-ClusterQuorum");
    }

    @Test
    void aVariableHasThePropertiesOfWhatWasAssignedToIt() {
        assertThat(after("$j = Start-VM SQL01 -AsJob\n$j.St")).containsExactly(".State");
        assertThat(after("$vm = Get-Cluster; $vm = Get-VM SQL01; $vm.MemoryAs")).containsExactly(".MemoryAssigned");
        assertThat(after("$unknown.St")).isEmpty();
    }

    @Test
    void parametersThatAreThereAreNotOfferedAgain() {
        assertThat(after("Suspend-ClusterNode -Name HV01 -"))
                .containsExactly("-Drain", "-ForceDrain", "-TargetNode", "-Wait", "-Cluster");
        assertThat(after("Suspend-ClusterNode -Drain -dr")).isEmpty();
    }

    @Test
    void whatEveryCmdletHasCompletesOnceItBegins() {
        assertThat(after("Stop-VM SQL01 -wh")).containsExactly("-WhatIf");
        assertThat(after("Stop-VM SQL01 -ErrorAction s")).containsExactly("SilentlyContinue", "Stop");
    }

    @Test
    void valuesCompleteByWhatTheParameterTakes() {
        assertThat(after("Move-ClusterVirtualMachineRole -MigrationType S"))
                .containsExactly("Shutdown", "ShutdownForce");
        assertThat(after("Move-ClusterVirtualMachineRole SQL01 h")).containsExactly("HV01", "HV02", "HV03");
        assertThat(after("Stop-VM SQL01,w")).containsExactly("WEB01");
        assertThat(after("Resume-ClusterNode -Failback:")).contains("NoFailback");
    }

    @Test
    void namesWithBlanksComeInQuotes() {
        FabricState blanks = Bench.with(List.of("HV01"), List.of("Bob's VM"), "Cluster Disk 1");
        String text = "Move-ClusterSharedVolume 'cl";
        assertThat(Shell.complete(blanks, text, text.length()))
                .containsExactly(new Completion(25, 28, "'Cluster Disk 1'", "name"));
        assertThat(Shell.complete(blanks, "Get-VM ", 7)).containsExactly(new Completion(7, 7, "'Bob''s VM'", "name"));
    }

    @Test
    void propertiesCompleteFromTheObjectsThatThereAre() {
        assertThat(after("(Get-Cluster).samesub")).containsExactly(".SameSubnetDelay", ".SameSubnetThreshold");
        assertThat(after("(Get-ClusterNode HV01).")).contains(".NodeWeight", ".State");
        assertThat(after("Get-ClusterNode | Where-Object st")).containsExactly("State", "StatusInformation");
        assertThat(after("Get-ClusterNode | Where-Object { $_.dr")).containsExactly(".DrainStatus", ".DrainTarget");
    }

    @Test
    void aLongListOfNamesEndsWithItsHundredth() {
        Vm one = FABRIC.vms().getFirst();
        FabricState crowd = FABRIC;
        for (int i = 0; i < 200; i++) {
            crowd = crowd.plusVm(Vm.off(crowd.nextVm("vm%03d".formatted(i), ""), one.spec(), one.owner()));
        }
        assertThat(Shell.complete(crowd, "Get-VM V", 8)).hasSize(100);
        assertThat(Shell.complete(crowd, "Get-VM vm19", 11))
                .extracting(Completion::text)
                .containsExactly(
                        IntStream.range(190, 200).mapToObj(i -> "vm" + i).toArray(String[]::new));
    }

    @Test
    void theMiddleOfALineCompletesToo() {
        assertThat(Shell.complete(FABRIC, "Get-VM we -ComputerName HV01", 9))
                .containsExactly(new Completion(7, 9, "WEB01", "name"));
    }

    @Test
    void eachStatementOfAScriptCompletesByItself() {
        assertThat(after("Get-VM SQL01; Get-Clusterq")).containsExactly("Get-ClusterQuorum");
        assertThat(after("$q = Get-Clusterq")).containsExactly("Get-ClusterQuorum");
        assertThat(after("foreach ($vm in Get-VM) {\n  Stop-VM SQL01\n  Get-Clusterq"))
                .containsExactly("Get-ClusterQuorum");
        assertThat(after("if ($true) { Get-VM } Stop-VM we")).containsExactly("WEB01");
        assertThat(after("Get-VM; Get-ClusterNode | ForEach-Object { $a = 1; $_.dr"))
                .containsExactly(".DrainStatus", ".DrainTarget");
        assertThat(after("Stop-VM (Get-VM SQL01 | Select-Object -ExpandProperty Name) -f"))
                .containsExactly("-Force");
    }

    @Test
    void nothingIsOfferedWhereNothingIsKnown() {
        assertThat(after("Get-Nothing ")).isEmpty();
        assertThat(after("foreach ($vm in Get-VM) { }")).isEmpty();
        assertThat(after("Get-VM | ForEach-Object { $_ }")).isEmpty();
        assertThat(after("Set-VMLoad SQL01 -WorkingSet ")).isEmpty();
    }
}
