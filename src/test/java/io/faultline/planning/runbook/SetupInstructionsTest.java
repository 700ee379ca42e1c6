package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("long")
class SetupInstructionsTest {

    private static String write(Scenario scenario) {
        Runbook runbook = ExampleRunbook.run(scenario);
        assertThat(runbook.steps()).noneMatch(step -> step.status() == RunbookStep.Status.FAILED);
        return RunbookMarkdown.write(runbook);
    }

    private static Scenario scenario(String answers) {
        return Scenario.of("test.yaml", "format: faultline/scenario/1\n" + answers);
    }

    @Test
    void onlyPartnersAreAuthorizedAndHttpNeedsAPrivateLink() {
        assertThat(write(ExampleRunbook.TWO_SITES.scenario()))
                .contains("$partners = @('DR01'", "New-VMReplicationAuthorizationEntry", "private link or a VPN")
                .doesNotContain("FromAnyServer $true", "$partners = @('HV01'", "free in total");
        assertThat(write(ExampleRunbook.WORKGROUP.scenario()))
                .contains("$partners = @('HV01', 'DR01')")
                .doesNotContain("private link or a VPN");
    }

    @Test
    void theMediaAreNotReducedByAssumedDisks() {
        assertThat(write(scenario("""
                needs: {siteDisaster: {rpo: 15m, rto: 2h}}
                have: {vmCount: 4, vmMemory: 32GB, vmStorage: 20TB, domain: yes, secondSite: yes,
                  betweenSites: 200Mbit/s, roundTrip: 14ms, writes: 5MB/s, azure: no}
                workloads: [{name: DC, kind: domainController, vms: 1}]
                """)))
                .contains("second instance", "at least 20 TiB free in total", "the media have 20 TiB free");
    }

    @Test
    void seedingStatesTheSizeOfTheMedia() {
        assertThat(write(scenario("""
                needs: {siteDisaster: {rpo: 15m, rto: 2h}}
                have: {vmCount: 2, vmMemory: 16GB, vmStorage: 20TB, domain: yes, secondSite: yes,
                  betweenSites: 200Mbit/s, roundTrip: 14ms, writes: 5MB/s, azure: no}
                """))).contains("at least 20 TiB free in total", "the media have 20 TiB free");
    }

    @Test
    void nothingIsExportedToADriveThatIsTooSmall() {
        RunbookPlan plan = RunbookOperator.plan(scenario("""
                needs: {siteDisaster: {rpo: 15m, rto: 2h}}
                have: {hosts: 1, vmCount: 2, vmMemory: 16GB, vmStorage: 20TB, domain: yes, secondSite: yes,
                  betweenSites: 200Mbit/s, roundTrip: 14ms, writes: 5MB/s, azure: no}
                """));
        var operator = new RunbookOperator(plan);
        ProcedurePlan setup = operator.advanceTo(plan, "Set up recovery");

        assertThat(operator.editing(withMedia("15TB")).follow(setup).toString()).contains("Not enough free space");
        assertThat(operator.state().replicas().current())
                .allMatch(
                        replication -> replication.ends().primary() == ReplicationState.READY_FOR_INITIAL_REPLICATION);
        assertThat(operator.editing(withMedia("21TB")).follow(setup)).isEmpty();
    }

    @Test
    void aShareMustHoldTheExportsOfAllHosts() {
        RunbookPlan plan = RunbookOperator.plan(scenario("""
                needs: {siteDisaster: {rpo: 15m, rto: 2h}}
                have: {hosts: 2, oneCluster: no, sharedStorage: no, vmCount: 2, vmMemory: 16GB, vmStorage: 20TB, domain: yes,
                  secondSite: yes, betweenSites: 200Mbit/s, roundTrip: 14ms, writes: 5MB/s, azure: no}
                """));
        var operator = new RunbookOperator(plan);
        ProcedurePlan setup = operator.advanceTo(plan, "Set up recovery");

        assertThat(operator.fork().editing(withShare(15 * 1024)).follow(setup).toString())
                .contains("Not enough free space in \\\\NAS");
        assertThat(operator.fork().editing(withShare(21 * 1024)).follow(setup)).isEmpty();
        assertThat(operator.fork().editing(withMedia("15TB")).follow(setup))
                .as("a drive for each host")
                .isEmpty();
    }

    /// The design has no file server, so the operator is asked, and the export itself goes to the usual media.
    private static UnaryOperator<String> withShare(int freeGigabytes) {
        return script -> script.replace("$shareFree = $null", "$media = '\\\\NAS\\Seed'; $shareFree = $null")
                .replace("-DestinationPath $media", "-DestinationPath 'E:\\Seed'")
                .replace("Read-Host \"Free space of $media in whole GB\"", "'" + freeGigabytes + "'");
    }

    /// The simulator has no external drives.
    private static UnaryOperator<String> withMedia(String free) {
        return script -> script.replace(
                        "Get-Volume -CimSession $server -FilePath $media",
                        "[pscustomobject]@{ SizeRemaining = " + free + " }")
                .replace("Get-Volume -CimSession $server", "[pscustomobject]@{ DriveLetter = 'E' }");
    }

    @Test
    void theNetworksFollowTheDesign() {
        assertThat(write(ExampleRunbook.NEW_NESTED.scenario()))
                .contains("Switch Embedded Teaming", "cluster traffic and live migration", "Data Center Bridging");
        assertThat(write(scenario(
                        "needs: {plannedHostMaintenance: yes}\nhave: {vmCount: 2, vmMemory: 16GB, vmStorage: 100GB}")))
                .contains("Switch Embedded Teaming")
                .doesNotContain("Data Center Bridging", "retire the VMs", "You have renamed");
    }

    @Test
    void duplicatesAreRenamedFirstAndVmsThatAreOffGetAStep() {
        var settings = new InventoryVm.Settings(true, 2000, null, List.of(), List.of(), "", null);
        var inventory = new Inventory(
                InventorySource.RVTOOLS,
                List.of(),
                List.of(TestInventories.host("hv0", "Prod", 256), TestInventories.host("hv1", "Prod", 256)),
                List.of(
                        TestInventories.vm("APP", "hv0", 8L << 30, InventoryVm.Status.RUNNING, settings),
                        TestInventories.vm("APP", "hv1", 4L << 30, InventoryVm.Status.RUNNING, settings),
                        TestInventories.vm("Old", "hv1", 4L << 30, InventoryVm.Status.POWERED_OFF, settings)),
                List.of(),
                List.of());

        assertThat(write(TestInventories.environment(inventory, "needs: {unplannedHostFailure: yes}\ntarget: replace")
                        .scenario()))
                .containsSubsequence(
                        "You have renamed", "stands for", "Check the backup", "Convert or retire the VMs that are off");
    }
}
