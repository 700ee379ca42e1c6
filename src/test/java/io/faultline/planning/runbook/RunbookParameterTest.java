package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.fabric.HostId;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.simulation.DesignBlueprint;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// One printed procedure serves every host or direction, and the document has the session setup once.
@NullMarked
@Tag("long")
class RunbookParameterTest {
    private static Scenario scenario(String answers) {
        return Scenario.of("test.yaml", "format: faultline/scenario/1\n" + answers);
    }

    @Test
    void sixVmsOnTwoHostsTakeAboutHalfOfTheFormer2026Lines() {
        Runbook runbook = ExampleRunbook.run(scenario("""
                needs: { unplannedHostFailure: { rpo: 15m, rto: 2h } }
                have: { vmCount: 6, vcpus: 16, vmMemory: 80GB, vmStorage: 3TB, domain: yes }
                """));
        String text = RunbookMarkdown.write(runbook);

        assertThat(runbook.steps()).noneMatch(step -> step.status() == RunbookStep.Status.FAILED);
        assertThat(text.lines()).hasSizeLessThan(1050);
        assertThat(text)
                .containsOnlyOnce("function Find-VM")
                .contains("Read-Host 'Failed host (HV01, HV02)'", "Met in this run (Failed host: HV02)")
                .contains("-Reverse -ReplicaServerName", "[step 1.1](#11-prepare-the-session)")
                .doesNotContain("$hostName = 'HV", "Invoke-Fault", "Simulation: Passed", "The simulation assumes");
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL_REPLICA", "TWO_SITES"})
    void theRunsOfAProcedureDifferOnlyInTheirValue(ExampleRunbook example) {
        assertThat(example.runbook().printed())
                .anyMatch(procedure -> procedure.runs().size() > 1)
                .allSatisfy(procedure -> assertThat(procedure.runs())
                        .allSatisfy(run -> assertThat(text(new PrintedProcedure(0, List.of(run))))
                                .isEqualTo(text(procedure))));
    }

    private static List<Object> text(PrintedProcedure procedure) {
        return List.of(
                procedure.first().purpose(),
                procedure.first().preconditions(),
                procedure.steps().stream()
                        .map(step -> List.of(
                                step.number(),
                                step.title(),
                                step.location(),
                                step.instruction(),
                                step.code(),
                                step.expected()))
                        .toList());
    }

    @Test
    void thePrintedEmergencyRunsAloneInANewSessionAndRefusesAnUnknownHost() {
        RunbookPlan plan = RunbookOperator.plan(ExampleRunbook.LOCAL_REPLICA.scenario());
        var before = new RunbookOperator(plan);
        before.advanceTo(plan, "Failover from HV01");
        RunbookOperator operator = before.fork();
        String section =
                RunbookMarkdown.write(ExampleRunbook.LOCAL_REPLICA.runbook()).split("\n## ", -1)[1];
        List<String> scripts = Pattern.compile("(?s)```powershell\n(.*?)\n```")
                .matcher(section)
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(operator.run("Invoke-Fault -PowerLoss HV02; Start-Sleep 60")).isEmpty();

        assertThat(operator.run(scripts.get(1))).hasValue("Prepare the session first.");
        assertThat(operator.run(scripts.getFirst())).isEmpty();
        assertThat(operator.run(answering(scripts.get(1), "HV01"))).isEmpty();
        assertThat(operator.run(answering(scripts.get(1), "HV2"))).hasValue("Enter one of the listed names.");
        assertThat(operator.run(scripts.get(2))).hasValue("Run the first steps of this procedure first.");
        assertThat(operator.running()).hasSize(3);

        assertThat(scripts)
                .allMatch(script -> operator.run(answering(script, "hv02")).isEmpty());
        assertThat(operator.running()).hasSize(6).doesNotHaveDuplicates();
    }

    private static String answering(String script, String host) {
        return script.replaceFirst("Read-Host 'Failed host.*", "'" + host + "'");
    }

    @Test
    void everyEmergencyHasItsOwnSessionStep() {
        assertThat(RunbookMarkdown.write(ExampleRunbook.TWO_SITES.runbook()).split("\n## ", -1))
                .filteredOn(section -> section.contains("function Find-VM"))
                .extracting(section -> section.lines().findFirst().orElseThrow())
                .containsExactly("1. Failover to the second site", "4. Failover after a host failure");
    }

    @ParameterizedTest
    @EnumSource(names = {"NEW_POOL", "STANDALONE", "WORKGROUP", "LOCAL_REPLICA", "MIXED_PROCESSORS"})
    void theSameScriptsPatchEveryHost(ExampleRunbook example) {
        patchEveryHost(example.scenario());
    }

    @Test
    void vmsReturnFromSeveralStandaloneHosts() {
        patchEveryHost(scenario("""
                needs: {plannedHostMaintenance: yes}
                have: {hosts: 3, hostMemory: 64GB, vmCount: 9, vmMemory: 72GB, vmStorage: 90GB, sharedStorage: no,
                       localDrives: no, oneCluster: no}
                """));
    }

    private static void patchEveryHost(Scenario scenario) {
        DesignResult design = SharedAssessments.of(scenario).recommended();
        RunbookPlan plan = RunbookPlan.of(scenario, design);
        var operator = new RunbookOperator(plan);
        ProcedurePlan printed = operator.advanceTo(plan, "Patch");
        var context = new RunbookContext(
                scenario,
                design,
                DesignBlueprint.fabric(design.design()).blueprint().state());
        List<HostId> hosts = context.hosts(_ -> true);

        assertThat(printed.purpose()).contains("Cluster-Aware Updating");
        assertThat(printed.parameter().orElseThrow().values()).hasSameSizeAs(hosts);
        for (HostId host : hosts) {
            ProcedurePlan patch = PatchProcedure.of(context, host).withSession(context);
            assertThat(scripts(patch)).isEqualTo(scripts(printed));
            assertThat(operator.follow(patch)).as(host.name()).isEmpty();
            assertThat(operator.running()).hasSameSizeAs(context.vms());
        }
    }

    private static List<String> scripts(ProcedurePlan procedure) {
        return procedure.steps().stream()
                .map(step -> procedure.parameter().orElseThrow().asking(step.script()))
                .distinct()
                .toList();
    }

    @Test
    void aFailureOfAnyRunIsPrintedWithItsValue() {
        List<RunbookProcedure> runs =
                ExampleRunbook.LOCAL_REPLICA.runbook().printed().getFirst().runs();
        RunbookProcedure last = runs.getLast();
        RunbookStep failed = new StepPlan("Fail over", "")
                .run("Get-VM")
                .toStep("1.3", RunbookStep.Status.FAILED, "Refused.", Optional.empty());
        var broken = new RunbookProcedure(
                last.title(),
                last.purpose(),
                last.steps().stream()
                        .map(step -> step.number().equals("1.3") ? failed : step)
                        .toList(),
                List.of(),
                List.of(),
                1,
                Optional.empty(),
                last.kind(),
                last.parameter());

        assertThat(RunbookMarkdown.write(new Runbook("", List.of(), "", List.of(runs.getFirst(), broken))))
                .contains("1 failed", "**Simulation: Failed.** Refused. Failed host: HV02.");
    }

    @Test
    void aCampusClusterGetsItsUpdateRacksAndPoolChecksBeforeItsVolumes() {
        assertThat(RunbookMarkdown.write(ExampleRunbook.CAMPUS.runbook()))
                .containsSubsequence(
                        "**Manual step, not simulated.** Install the 2025-12 security update (KB5072033)",
                        "-Include 'Storage Spaces Direct'",
                        "-Type Rack -Name 'Room1'",
                        "-Type Rack -Name 'Room2'",
                        "Enable-ClusterStorageSpacesDirect",
                        "-lt 29",
                        "-ne 'StorageRack'",
                        "-PhysicalDiskRedundancy 3 -NumberOfDataCopies 4");
        assertThat(RunbookMarkdown.write(ExampleRunbook.run(
                        TwoSiteScenarios.of(InventorySource.COLLECTOR, 2, 0, TwoSiteScenarios.JOINED))))
                .contains("-Type Site -Name 'Site2'")
                .doesNotContain("KB5072033", "Rack");
    }
}
