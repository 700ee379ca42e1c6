package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Patching a host without live migration.
@NullMarked
@Tag("long")
class PatchOutageTest {

    private static RunbookPlan withDomainControllers(int hosts) {
        return RunbookOperator.plan(Scenario.of("test.yaml", """
                format: faultline/scenario/1
                needs: {siteDisaster: {rpo: 24h, rto: 48h}}
                workloads: [{name: DCs, kind: domainController, vms: 2}]
                have: {hosts: HOSTS, vmCount: 4, sharedStorage: no, localDrives: no, oneCluster: no}
                """.replace("HOSTS", Integer.toString(hosts))));
    }

    @Test
    void theOtherVmsStartAgainIfTheSimulatorRefusesOneShutdown() {
        RunbookPlan plan = RunbookOperator.plan(ExampleRunbook.WORKGROUP.scenario());
        var operator = new RunbookOperator(plan);
        ProcedurePlan patch = operator.advanceTo(plan, "Patch");
        assertThat(operator.run("Suspend-VM VM03 -ComputerName HV01")).isEmpty();

        assertThat(operator.follow(patch).toString()).contains("Failed for: VM03 (");
        assertThat(operator.mostDown()).isEqualTo(3);
        assertThat(operator.running()).hasSize(5);
    }

    @Test
    void aClusterMovesOneVmAtATime() {
        RunbookPlan plan = RunbookOperator.plan(ExampleRunbook.MIXED_PROCESSORS.scenario());
        var operator = new RunbookOperator(plan);

        assertThat(operator.follow(operator.advanceTo(plan, "Patch"))).isEmpty();
        assertThat(operator.mostDown()).isEqualTo(1);
    }

    @Test
    void aDomainControllerKeepsRunningWhileTheOtherIsOff() {
        RunbookPlan plan = withDomainControllers(2);
        var operator = new RunbookOperator(plan);
        ProcedurePlan patch = operator.advanceTo(plan, "Patch");
        assertThat(operator.fork().follow(patch)).isEmpty();
        assertThat(operator.run("Stop-VM VM02 -ComputerName HV02")).isEmpty();

        assertThat(operator.follow(patch).toString()).contains("Failed for: VM02 (No heartbeat");
        assertThat(operator.mostDown()).isZero();
        assertThat(patch.preconditions().toString()).doesNotContain("off together");
    }

    @Test
    void redundantVmsOnOneHostAreNamedInThePreconditions() {
        assertThat(withDomainControllers(1).procedures())
                .flatMap(ProcedurePlan::preconditions)
                .anyMatch(text -> text.contains("off together: VM01, VM02."));
    }
}
