package io.faultline.console.cmdlet.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What hosts say when they are asked from elsewhere, and what is meant where one is on a host.
@Tag("long")
class RemoteHostsTest {
    private static final String FABRIC = """
            windows: 2022
            cluster: { nodes: [HV01, HV02] }
            storage: [{ name: SAN1, volumes: [{ name: CSV1, size: 1TB }] }]
            vms: [{ name: SQL01, on: HV01, memory: 8GB }, { name: WEB01, on: HV02, memory: 4GB }]
            """;
    private static final String DEAD = "Invoke-Fault -PowerLoss HV02";

    private static String shown(String line, String... before) {
        return Typed.shown(FABRIC, line, before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Get-VM", "Get-VM *", "Get-VMMemory", "Get-VMNetworkAdapter *"})
    void onAHostItsOwnVmsAreMeant(String line) {
        assertThat(shown(line)).contains("SQL01", "WEB01");
        assertThat(shown("Invoke-Command HV02 { " + line + " }"))
                .contains("WEB01")
                .doesNotContain("SQL01");
        assertThat(shown(line, "Enter-PSSession HV02")).contains("WEB01").doesNotContain("SQL01");
    }

    @Test
    void aRoleIsFoundFromEveryNode() {
        assertThat(shown("Invoke-Command HV02 { (Get-ClusterGroup SQL01 | Get-VM).ComputerName }"))
                .isEqualTo("HV01");
    }

    @Test
    void aVmLeadsToItsRoleAndItsResources() {
        assertThat(shown("Get-VM SQL01 | Get-ClusterGroup")).contains("SQL01").doesNotContain("WEB01", "Cluster Group");
        assertThat(shown("(Get-ClusterResource -VMId (Get-VM SQL01).VMId).Count"))
                .isEqualTo("2");
    }

    /// Each VM comes alone through the pipe; whoever looks at all of them for each needs half a minute.
    @Test
    @Timeout(15)
    void soDoAllVmsOfALargeFabric() {
        String many = IntStream.range(0, 4_000)
                .mapToObj(i -> "  - { name: VM" + i + ", on: HV01, memory: 16MB, disk: 1GB }\n")
                .collect(Collectors.joining("", "cluster: { nodes: [HV01, HV02] }\nvms:\n", ""));
        assertThat(Typed.shown(many, "(Get-VM | Get-ClusterGroup).Count")).isEqualTo("4000");
    }

    @Test
    void aHostWithoutPowerRunsNoBlock() {
        assertThat(shown("Invoke-Command HV01, HV02 { hostname }", DEAD))
                .startsWith("HV01")
                .contains("[HV02] Connecting to remote server HV02 failed");
        assertThat(shown(
                        "try { Invoke-Command HV02 { hostname } -ErrorAction Stop }"
                                + " catch [System.Management.Automation.Remoting.PSRemotingTransportException] { 'dead' }",
                        DEAD))
                .isEqualTo("dead");
    }

    @Test
    void aHostWithoutPowerShowsNoAdapters() {
        assertThat(shown("Get-NetAdapter -CimSession HV01, HV02", DEAD))
                .contains("HV01", "The operation on computer 'HV02' failed");
        assertThat(shown("(Get-NetAdapter -CimSession HV01, HV02).PSComputerName | select -Unique", DEAD))
                .endsWith("HV01");
    }

    @Test
    void objectsOfSeveralKindsAreShownEachInItsOwnWay() {
        assertThat(shown("$both = & { Get-VM SQL01; Get-ClusterNode HV01 }; $both"))
                .contains("MemoryAssigned(M)", "Name State Type");
    }

    @Test
    void aVmTellsItsReplicationAndItsAddress() {
        assertThat(shown("Get-VM SQL01 | ForEach-Object { \"$($_.VMName) $($_.ReplicationState)\" }"))
                .isEqualTo("SQL01 Disabled");
        assertThat(shown(
                        "(Test-Connection SQL01 -Count 1).IPV4Address -eq (Get-VMNetworkAdapter SQL01).IPAddresses[0]"))
                .isEqualTo("True");
        assertThat(shown("(Get-VMNetworkAdapter SQL01).IPAddresses.Count", "Stop-VM SQL01 -TurnOff"))
                .isEqualTo("0");
    }
}
