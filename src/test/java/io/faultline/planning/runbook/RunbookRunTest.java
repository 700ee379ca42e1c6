package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.blueprint.Blueprint;
import io.faultline.console.Variables;
import io.faultline.fabric.HostId;
import io.faultline.fabric.state.FabricState;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.runbook.RunbookStep.Status;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.search.DesignResults;
import io.faultline.planning.simulation.RandomInventories;
import io.faultline.planning.simulation.RandomScenarios;
import io.faultline.rehearsal.Stage;
import io.faultline.simulation.FabricSimulation;
import io.faultline.testing.SharedAssessments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class RunbookRunTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SAN           | -CloudWitness ResiliencyDefaultPeriod Set-VMProcessor -Drain Move-ClusterVirtualMachineRole
            NEW_SAN       | New-Cluster Add-ClusterSharedVolume Add-ClusterVirtualMachineRole -FileShareWitness
            NEW_POOL      | Enable-ClusterStorageSpacesDirect New-Volume Enable-StorageMaintenanceMode
            NEW_NESTED    | Test-Cluster New-Cluster New-StorageTier Add-ClusterVirtualMachineRole -AsSecureString
            ADDED_NODE    | Test-Cluster Add-ClusterNode
            STANDALONE    | Set-ADComputer -IncludeStorage
            WORKGROUP     | -CertificateThumbprint -AsTest Complete-VMFailover -AsReplica -Prepare
            LOCAL_REPLICA | Enable-VMReplication Complete-VMFailover
            STRETCH       | NodeWeight -Drain
            CAMPUS        | -Drain
            AZURE         | Start-AzRecoveryServicesAsrUnplannedFailoverJob
            TWO_CLUSTERS  | 'Prod' 'Recovery' .Priority Set-ClusterOwnerNode Move-VMStorage Resume-VMReplication -Reverse
            """, quoteCharacter = '"')
    void everyKindOfDesignPassesAndMeetsItsTargets(ExampleRunbook example, String commands) {
        Runbook runbook = example.runbook();

        assertPassed(runbook, example.name());
        assertThat(runbook.procedures())
                .flatMap(RunbookProcedure::targets)
                .isNotEmpty()
                .allMatch(target -> target.met());
        assertThat(commands.split(" ", -1))
                .as(runbook.title())
                .allMatch(command ->
                        runbook.steps().stream().anyMatch(step -> step.script().contains(command)));
    }

    @Test
    void seededDesignsPassAndMeetTheTargetsThatAreCalledMet() {
        Assessor assessor = new Assessor(Advisor.shipped());
        int measured = 0;
        List<Scenario> scenarios = new ArrayList<>();
        for (String name : List.of(
                "full-replica-volumes", "new-cluster-with-disk-witness", "pool-with-replica-and-storage-migration")) {
            scenarios.add(Scenario.of(name, RandomScenarios.kept(name)));
        }
        // Its SAN has an unknown size, and its VMs write 100 GB during the initial replication.
        scenarios.add(RandomInventories.scenario(30));
        for (long seed = 1; seed <= Sweep.of(4, 60); seed++) {
            scenarios.addAll(List.of(
                    Scenario.of("test.yaml", RandomScenarios.small(seed)),
                    RandomInventories.scenario(seed),
                    TwoSiteScenarios.random(seed)));
        }
        for (Scenario scenario : scenarios) {
            String label = "scenario " + scenarios.indexOf(scenario);
            for (DesignResult design : assessor.assess(scenario).designs()) {
                // The simulation does not add the free space that this condition asks for.
                boolean lacksLogSpace =
                        design.limits().stream().anyMatch(limit -> limit.rule().equals("DST-024"));
                if (design.state().compareTo(VerdictState.UNKNOWN) < 0 && !lacksLogSpace) {
                    Runbook runbook = RunbookRun.complete(scenario, design, ProductLimits.shipped());
                    assertPassed(runbook, label);
                    assertThat(runbook.procedures())
                            .flatMap(RunbookProcedure::targets)
                            .as(label)
                            .allMatch(target -> target.met());
                    measured += runbook.procedures().stream()
                            .mapToInt(procedure -> procedure.targets().size())
                            .sum();
                }
            }
        }
        assertThat(measured).isGreaterThan(10);
    }

    @Test
    void hostsThatReplicateToEachOtherAreBothProtectedAgainAfterAFailover() {
        Scenario office = Scenario.of("test.yaml", """
        format: faultline/scenario/1
        needs: { unplannedHostFailure: { rpo: 15m, rto: 2h } }
        have: { vmCount: 7, vcpus: 22, vmMemory: 88GB, largestVm: 32GB, vmStorage: 3TB, writes: 5MB/s, domain: yes, sharedStorage: no }
        target: replace
        """);
        Runbook runbook =
                RunbookRun.complete(office, SharedAssessments.of(office).recommended(), ProductLimits.shipped());

        assertPassed(runbook, "office");
        assertThat(runbook.procedures())
                .flatMap(RunbookProcedure::targets)
                .hasSize(2)
                .allMatch(target -> target.met());
    }

    private static void assertPassed(Runbook runbook, String name) {
        assertThat(runbook.steps())
                .as(name)
                .filteredOn(step -> step.status() == Status.FAILED)
                .isEmpty();
        assertThat(runbook.steps())
                .allMatch(step -> step.script().length() < 40_000
                        && step.isManual() == step.time().isEmpty());
    }

    @Test
    void theRequiredSettingsAreMissingAtTheStart() {
        for (ExampleRunbook example :
                List.of(ExampleRunbook.SAN, ExampleRunbook.WORKGROUP, ExampleRunbook.STANDALONE)) {
            Scenario scenario = example.scenario();
            RunbookPlan plan = RunbookPlan.of(scenario, recommended(scenario));
            FabricState start = Blueprint.read("start.yaml", plan.blueprint()).state();

            assertThat(plan.procedures())
                    .filteredOn(procedure -> procedure.kind() == ProcedurePlan.Kind.SETUP)
                    .flatMap(ProcedurePlan::steps)
                    .filteredOn(step -> step.script().startsWith("&")
                            && !step.toStep("", Status.NOT_RUN, "", Optional.empty())
                                    .title()
                                    .matches("(Check|Wait for the VMs).*"))
                    .isNotEmpty()
                    .noneMatch(step -> step.observe(start).asExpected());
        }
    }

    @Test
    void aFailedStepIsPrintedAsFailedAndEndsTheRun() {
        Scenario scenario = ExampleRunbook.SAN.scenario();
        Scenario full = scenario.withChanges(Holdings.UNKNOWN.with(ScenarioField.VM_MEMORY, 400L << 30));

        Runbook runbook = runBuiltFor(scenario, full);

        assertThat(RunbookMarkdown.write(runbook))
                .containsSubsequence(
                        "1 failed", "Drain the host", "Simulation: Failed", "Failed for: VM0", "Simulation: Not run");
        assertThat(simulatedSteps(runbook).stream().dropWhile(step -> step.status() != Status.FAILED))
                .noneMatch(step -> step.status() == Status.PASSED);
        assertThat(runbook.procedures()).flatMap(RunbookProcedure::targets).isEmpty();
    }

    @Test
    void aMissedTargetIsPrintedAsMissed() {
        Scenario scenario = ExampleRunbook.SAN.scenario();
        Scenario slow = scenario.withChanges(Holdings.UNKNOWN.with(ScenarioField.GUEST_BOOT, Duration.ofMinutes(5)));

        assertThat(RunbookMarkdown.write(runBuiltFor(scenario, slow)))
                .contains("Missed targets: 1.", "Missed in this run", "(RTO 2 min)");
    }

    /// Runs the design that was recommended for one scenario with the figures of another.
    private static Runbook runBuiltFor(Scenario assessed, Scenario actual) {
        DesignResult design = recommended(assessed);
        var built = InfrastructureDesign.build(
                design.design().values().given(),
                Change.applyAll(actual, design.changes()),
                design.design().architecture(),
                ProductLimits.shipped());
        return RunbookRun.complete(
                actual,
                DesignResults.of(
                        design.aims(),
                        built,
                        design.changes(),
                        design.requirements(),
                        design.cpuCompatibility(),
                        design.quorum(),
                        design.findings(),
                        design.facts(),
                        List.of(),
                        design.cost(),
                        design.advice(),
                        Optional.empty(),
                        design.compliance(),
                        ProductLimits.shipped()),
                ProductLimits.shipped());
    }

    private static DesignResult recommended(Scenario scenario) {
        return SharedAssessments.of(scenario).recommended();
    }

    @ParameterizedTest
    @EnumSource(names = {"SAN", "NEW_POOL", "STANDALONE", "AZURE", "TWO_CLUSTERS"})
    void decliningChangesNothingEvenIfTheLinesRunSeparately(ExampleRunbook example) {
        Stage stage = stage(example);
        Variables console = ScriptExecution.newConsole();
        for (RunbookStep step : simulatedSteps(example.runbook())) {
            step.event()
                    .ifPresent(event ->
                            assertThat(run(stage, console, event.script(), "")).isEmpty());
            if (step.disruptive()) {
                long events = stage.history().count();
                assertThat(run(stage, console, step.script(), ""))
                        .as(step.title())
                        .isEmpty();
                run(stage, console, "$confirmed = $true", "");
                step.script().lines().forEach(line -> run(stage, console, line, "no"));
                assertThat(stage.history().count()).as(step.title()).isEqualTo(events);
            } else {
                assertThat(step.script())
                        .doesNotContainPattern("(Stop|Restart|Suspend|Move|Remove|Complete)-|Failover(Job)? -");
            }
            assertThat(run(stage, console, step.script(), RunbookStep.CONFIRMATION))
                    .as(step.title())
                    .isEmpty();
        }
    }

    @Test
    void aWildcardInANameSelectsNoOtherVmAndAMissingVmStopsTheStep() {
        Stage stage = stage(ExampleRunbook.AZURE);
        List<HostId> hosts =
                stage.state().clusters().stream().findFirst().orElseThrow().nodes();
        String step = new StepPlan("Stop", "")
                .hosts(hosts)
                .forEach(VmLoop.planned(
                                stage.state().residents().named("SQL[12]").toList())
                        .find("$hosts")
                        .run("Stop-VM -VM $vm"))
                .script();
        String script = SessionFunctions.step().script() + "\n" + step;

        assertThat(run(stage, ScriptExecution.newConsole(), script.replace("[12]", "?"), ""))
                .get()
                .asString()
                .startsWith("Failed for: SQL? (Not found");
        assertThat(run(stage, ScriptExecution.newConsole(), script, "")).isEmpty();
        assertThat(stage.state().vms())
                .filteredOn(vm -> hosts.contains(vm.owner()) && !vm.isRunning())
                .map(vm -> vm.id().title())
                .containsExactly("SQL[12]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Write-Warning 'Check the network'                            | Check the network
            Set-ClusterQuorum -CloudWitness -AccountName a -AccessKey '' | AccessKey
            Get-VM missing                                               | unable to find
            Stop-Cluster                                                 | Unexpected question
            """)
    void aWarningAnErrorOrAnUnexpectedQuestionFailsAScript(String script, String problem) {
        assertThat(run(stage(ExampleRunbook.SAN), ScriptExecution.newConsole(), script, "")
                        .orElseThrow())
                .contains(problem);
    }

    private static List<RunbookStep> simulatedSteps(Runbook runbook) {
        return runbook.inSimulationOrder().stream()
                .flatMap(procedure -> procedure.steps().stream())
                .toList();
    }

    private static Stage stage(ExampleRunbook example) {
        Blueprint blueprint = Blueprint.read("start.yaml", example.runbook().blueprint());
        return new Stage(FabricSimulation.start(blueprint.state(), blueprint.seed()), Optional.empty(), (_, _) -> {});
    }

    private static Optional<String> run(Stage stage, Variables console, String script, String answer) {
        try (var execution = new ScriptExecution(stage, console, script, answer)) {
            boolean more = true;
            while (more) {
                more = execution.step();
            }
            return execution.problem();
        }
    }
}
