package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.inventory.InventorySource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class RunbookDeploymentTest {

    private static String run(Scenario scenario) {
        Runbook runbook = ExampleRunbook.run(scenario);
        assertThat(runbook.steps())
                .filteredOn(step -> step.status() == RunbookStep.Status.FAILED)
                .isEmpty();
        return RunbookMarkdown.write(runbook);
    }

    private static String run(String answers) {
        return run(Scenario.of(
                "test.yaml", "format: faultline/scenario/1\nneeds: {unplannedHostFailure: yes}\n" + answers));
    }

    @ParameterizedTest
    @CsvSource({"4, dualParity", "4, mirrorAcceleratedParity", "2, nestedTwoWayMirror"})
    void newHostsGetAClusterAndVolumesBeforeTheVms(int hosts, String resiliency) {
        assertThat(run("have: {vmCount: 4, vmMemory: 32GB, vmStorage: 400GB}\ntarget: {storage: s2d, hosts: " + hosts
                        + ", resiliency: " + resiliency + "}"))
                .containsSubsequence(
                        "In place at the primary site: Host, quantity " + hosts,
                        "Check the backup",
                        "Install the new hosts",
                        "Check the virtual switches",
                        "Test-Cluster -Node",
                        "New-Cluster -Name",
                        "Set-ClusterQuorum",
                        "New-Volume -CimSession",
                        "Move the VMs to the new hosts",
                        "| Add-ClusterVirtualMachineRole");
    }

    @Test
    void aClusterIsCreatedUnlessItIsKnownToExist() {
        String have = "have: {hosts: 2, vmCount: 2, sharedStorage: yes";

        assertThat(run(have + "}")).containsSubsequence("already form a cluster", "New-Cluster -Name");
        assertThat(run(have + ", oneCluster: yes}"))
                .doesNotContain("New-Cluster", "Add-ClusterNode", "Install the new");
        assertThat(run(have + ", oneCluster: no, domain: no, windows: 2025}"))
                .contains("-AdministrativeAccessPoint DNS");
    }

    @Test
    void esxiHostsAreRebuiltAndClusteredBeforeTheConversion() {
        assertThat(run(TwoSiteScenarios.of(InventorySource.RVTOOLS, 2, 0, TwoSiteScenarios.REPLICATED)))
                .containsSubsequence(
                        "Rebuild the ESXi hosts",
                        "Rebuild the ESXi hosts at the second site",
                        "New-Cluster -Name",
                        "New-Cluster -Name",
                        "Convert the VMs",
                        "| Add-ClusterVirtualMachineRole",
                        "Enable-VMReplication");
    }

    @Test
    void aReplacementNeverAddressesTheOldCluster() {
        assertThat(run(TwoSiteScenarios.of(
                        InventorySource.COLLECTOR, 2, 2, TwoSiteScenarios.REPLICATED + "target: replace")))
                .containsSubsequence("In place at the primary site: Host", "'NEWCLU1'", "Priority = 3000")
                .containsOnlyOnce("New-Cluster -Name")
                .doesNotContain("'Prod'", "ESXi");
    }

    @Test
    void aSecondClusterIsRemovedBeforeItsHostsJoin() {
        assertThat(run(TwoSiteScenarios.of(InventorySource.COLLECTOR, 2, 0, TwoSiteScenarios.JOINED)))
                .containsSubsequence("Remove the cluster Recovery", "Test-Cluster -Node", "Add-ClusterNode -Cluster");
    }

    @Test
    void theStrictestTierFailsOverFirstAndEqualTiersKeepTheirOrder() {
        String text = run(TwoSiteScenarios.of(InventorySource.COLLECTOR, 2, 0, TwoSiteScenarios.REPLICATED + """
                workloads:
                  - {name: Web, match: [App0]}
                  - {name: Files, match: [App1]}
                  - {name: Gold, match: [App2], needs: {siteDisaster: {rpo: 15m, rto: 1h}}}
                """));

        assertThat(text.lines()
                        .filter(line -> line.contains("$vmNames = "))
                        .findFirst()
                        .orElseThrow())
                .contains("@('App2', 'App0', 'App1'");
    }
}
