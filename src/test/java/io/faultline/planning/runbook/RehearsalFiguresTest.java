package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The figures with which a rehearsal ends. Each script starts 47 s after the one before.
@NullMarked
@Tag("long")
class RehearsalFiguresTest {

    private static final String SITE_FAILOVER = "Failover to the second site";

    @Test
    void aSiteFailoverCountsEachVmOnceAndNamesItsTargets() {
        assertThat(siteFailover().run(_ -> true).verdict())
                .containsPattern("^Passed: 6 of 6 running at the second site after 16 min \\d+ s; target 1 h\\. "
                        + "Data lost in this run: [0-5] min \\d+ s of changes; target 15 min\\.");
    }

    @Test
    void vmsThatStillRunAtThePrimarySiteAreNotRecovered() {
        assertThat(siteFailover().verdict())
                .startsWith("Failed: 0 of 6 running at the second site; target 1 h.")
                .doesNotContain("No data lost");
    }

    @Test
    void aFailedRehearsalNamesTheVmsThatAreMissing() {
        String verdict = afterPowerLoss()
                .type(
                        "$some = Get-VM -ComputerName DR01 | Where-Object Name -ne 'VM03'",
                        "$some | Start-VMFailover -Confirm:$false; $some | Start-VM; Start-Sleep 900")
                .verdict();

        assertThat(verdict)
                .startsWith("Failed: 5 of 6 running at the second site after ")
                .contains("Not running at the second site: VM03.");
    }

    @Test
    void aRecoveryAfterTheRtoFails() {
        assertThat(failOverAfter(2_400)).startsWith("Passed: 6 of 6 running at the second site after 5");
        assertThat(failOverAfter(3_000))
                .startsWith("Failed: 6 of 6 running at the second site after 1 h")
                .contains("Missed the RTO of 1 h: VM01, ");
    }

    @Test
    void aFailoverWithOutdatedReplicasMissesTheRpo() {
        assertThat(siteFailover()
                        .type("Get-VM -ComputerName HV01 | Suspend-VMReplication; Start-Sleep 1800")
                        .run(_ -> true)
                        .verdict())
                .startsWith("Failed")
                .contains("Data lost in this run: 3", "Missed the RPO of 15 min: VM01, ");
    }

    @Test
    void aHostFailureCountsTheVmsOfThatHost() {
        assertThat(ScriptedRehearsal.of(ExampleRunbook.SAN, "Failover after a host")
                        .run(_ -> true)
                        .verdict())
                .startsWith("Passed: 3 of 3 running after 1 min 45 s; target 2 min. No data lost. "
                        + "3 other VMs kept running.");
    }

    @Test
    void aLiveMigrationIsNoInterruption() {
        assertThat(ScriptedRehearsal.of(ExampleRunbook.SAN, "Patch a host")
                        .run(_ -> true)
                        .verdict())
                .startsWith("Passed: 6 of 6 running; no VM was interrupted. No data lost.");
    }

    @Test
    void aStretchClusterClaimsNoDataLossThatIsNotSimulated() {
        assertThat(ScriptedRehearsal.of(ExampleRunbook.STRETCH, "Failover after a site")
                        .run(_ -> true)
                        .verdict())
                .contains("4 of 4 running at the second site after ", "Data loss is not measured")
                .doesNotContain("No data lost");
    }

    @Test
    void workloadsWithDifferentTargetsHaveALineEach() {
        Runbook runbook = ExampleRunbook.run(Scenario.of("test.yaml", """
                format: faultline/scenario/1
                needs: {siteDisaster: {rpo: 15m, rto: 4h}}
                workloads: [{name: Shop, vms: 1, memory: 8GB, needs: {siteDisaster: {rpo: 15m, rto: 1h}}}]
                have: {windows: 2025, hosts: 1, hostMemory: 256GB, vmCount: 3, vmMemory: 24GB, vmStorage: 60GB,
                  writes: 1MB/s, sharedStorage: no, secondSite: yes, secondSiteHosts: 1, roundTrip: 30ms,
                  secondSiteHostMemory: 256GB, betweenSites: 1Gbit/s, azure: no}
                """));
        RunbookProcedure failover = runbook.procedures().stream()
                .filter(procedure -> procedure.title().equals(SITE_FAILOVER))
                .findFirst()
                .orElseThrow();

        assertThat(new ScriptedRehearsal(runbook, failover).run(_ -> true).verdict())
                .containsPattern("^Passed: 3 of 3 running at the second site after [^;.]+\\. ")
                .containsPattern("Shop: 1 of 1 running at the second site after [^;.]+; target 1 h\\.")
                .containsPattern("Other VMs: 2 of 2 running at the second site after [^;.]+; target 4 h\\.");
    }

    private static String failOverAfter(int seconds) {
        return afterPowerLoss()
                .type("Start-Sleep " + seconds)
                .run(script -> !script.contains("Invoke-Fault"))
                .verdict();
    }

    private static ScriptedRehearsal afterPowerLoss() {
        return siteFailover().run(script -> script.contains("Invoke-Fault"));
    }

    private static ScriptedRehearsal siteFailover() {
        return ScriptedRehearsal.of(ExampleRunbook.WORKGROUP, SITE_FAILOVER);
    }
}
