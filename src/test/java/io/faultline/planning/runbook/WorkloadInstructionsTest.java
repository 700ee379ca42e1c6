package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("long")
class WorkloadInstructionsTest {

    private static Runbook run(Scenario scenario) {
        Runbook runbook = ExampleRunbook.run(scenario);
        assertThat(runbook.steps()).noneMatch(step -> step.status() == RunbookStep.Status.FAILED);
        return runbook;
    }

    private static String twoSites(String kind, String more) {
        return RunbookMarkdown.write(run(Scenario.of("test.yaml", """
                format: faultline/scenario/1
                needs: {siteDisaster: {rpo: 15m, rto: 2h}}
                have: {windows: 2022, hosts: 2, hostMemory: 128GB, vmCount: 4, vmMemory: 32GB, vmStorage: 200GB,
                  writes: 1MB/s, secondSite: no, azure: no, betweenSites: 1Gbit/s, roundTrip: 14ms, %s}
                workloads: [{name: Core, kind: %s, vms: 2, memory: 16GB}]
                """.formatted(more, kind))));
    }

    private static RunbookStep step(Runbook runbook, String title) {
        return runbook.steps().stream()
                .filter(step -> step.title().startsWith(title))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void domainControllersHaveTheirOwnProcedure() {
        assertThat(twoSites("domainController", "domain: yes"))
                .contains("# Core: VM0", "no inventory. Core: VM0")
                .containsSubsequence("## 1. Failover to", "repadmin /replsummary", "Start-VMFailover", "## 2.")
                .containsSubsequence("repadmin", "Check DNS", "Seize the FSMO roles", "w32tm", "Never bring back")
                .containsSubsequence("Test failover to the second site", "isolated network has a domain controller")
                .doesNotContain("Activate the second instance");
        assertThat(twoSites("exchange", "domain: yes"))
                .contains("Activate the second instance")
                .doesNotContain("FSMO");
        assertThat(twoSites("other", "domain: no")).doesNotContain("domain controller");
    }

    @Test
    void sqlServerKeepsTheWriteOrderAndItsConsistencyIsStated() {
        assertThat(twoSites("sqlServer", "domain: yes, recoveryPoints: 4"))
                .contains("crash-consistent", "-VSSSnapshotFrequencyHour", "SQL Server (Core)")
                .containsPattern("Enable-VMReplication .* -EnableWriteOrderPreservationAcrossDisks \\$true");
        assertThat(twoSites("other", "domain: yes"))
                .contains("crash-consistent")
                .doesNotContain("SQL Server", "WriteOrder");
    }

    @Test
    void newReplicaServersHaveAnEditionAndASwitchCheck() {
        assertThat(twoSites("other", "domain: yes, datacenterEdition: no"))
                .contains("Install Windows Server 2022 Standard with", "$recoveryHosts = @('DR01'");
    }

    @Test
    void onlyVmsOnLocalDisksTakeTimeToMove() {
        Runbook imported = run(CustomerCase.NEW_POOL.scenario(0));
        assertThat(step(imported, "Make the VMs clustered roles").time().orElseThrow())
                .isLessThan(Duration.ofMinutes(1));
        assertThat(RunbookMarkdown.write(imported))
                .contains("Install Windows Server 2025 Datacenter with")
                .doesNotContain("Move the VMs to the shared volumes", "$recoveryHosts");

        RunbookStep local = step(run(CustomerCase.OWNED_DRIVES.scenario(0)), "Move the VMs to the shared volumes");
        assertThat(local.event()).isEmpty();
        assertThat(local.time().orElseThrow()).isGreaterThan(Duration.ofMinutes(1));
    }
}
