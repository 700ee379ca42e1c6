package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.blueprint.Blueprint;
import io.faultline.console.Variables;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.planning.assessment.purchase.PurchaseList;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.simulation.Proof;
import io.faultline.precondition.VolumeSpace;
import io.faultline.rehearsal.Stage;
import io.faultline.simulation.FabricSimulation;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Carries out the bill and the setup procedures of a recommended design, and compares the result with its record.
@NullMarked
record CustomerProject(Scenario given, DesignResult design, List<BillLine> bill, List<StepPlan> steps) {
    private static final int RUNS = 4;

    static CustomerProject of(Scenario given) {
        DesignResult design = SharedAssessments.of(given).recommended();
        return new CustomerProject(
                given,
                design,
                PurchaseList.of(design.design(), design.changes()),
                RunbookPlan.of(given, design).procedures().stream()
                        .filter(procedure -> procedure.kind() == ProcedurePlan.Kind.SETUP)
                        .flatMap(procedure -> procedure.steps().stream())
                        .toList());
    }

    CustomerProject without(Object lineOrStep) {
        return new CustomerProject(
                given,
                design,
                bill.stream().filter(line -> !line.equals(lineOrStep)).toList(),
                steps.stream().filter(step -> !step.equals(lineOrStep)).toList());
    }

    static RunbookStep text(StepPlan step) {
        return step.toStep("", RunbookStep.Status.NOT_RUN, "", Optional.empty());
    }

    /// Returns the environment after the manual work, before any script.
    Stage start() {
        var environment = new CustomerEnvironment(hardware(), design.design().vms());
        steps.forEach(step -> step.work().ifPresent(environment::apply));
        assertThat(environment.manualChanges())
                .as("conditions that no simulation covers")
                .containsAll(design.changes().stream()
                        .filter(change -> change.kind().compareTo(ChangeKind.SECOND_INSTANCE) >= 0)
                        .toList());
        Blueprint blueprint = environment.build();
        return new Stage(FabricSimulation.start(blueprint.state(), blueprint.seed()), Optional.empty(), (_, _) -> {});
    }

    /// Runs the scripts, and returns the first error.
    Optional<String> configure(Stage stage) {
        Variables console = ScriptExecution.newConsole();
        return steps.stream()
                .filter(step -> !step.script().isEmpty())
                .flatMap(step ->
                        run(stage, console, step.script())
                                .map(problem -> text(step).title() + ": " + problem)
                                .stream())
                .findFirst();
    }

    static Optional<String> run(Stage stage, Variables console, String script) {
        try (var execution = new ScriptExecution(stage, console, script, RunbookStep.CONFIRMATION)) {
            boolean more = true;
            while (more) {
                more = execution.step();
            }
            return execution.problem();
        }
    }

    /// Builds the environment and fails unless it is what the record promises.
    ///
    /// @return the verdicts after failures in that environment
    List<RequirementVerdict> verify() {
        Stage stage = start();
        assertThat(configure(stage)).isEmpty();
        if (hardware().ownedHosts() == 0 && !stage.state().clusters().isEmpty()) {
            hardware().require(PurchaseKind.SWITCH, true);
        }
        verifyStorage(stage.state());
        verifyReserve(stage);
        if (design.design().replicatesVms()) {
            assertThat(stage.state().hosts())
                    .as("Replica servers, also for failback")
                    .allMatch(host ->
                            stage.state().replicas().ground().server(host.id()).enabled());
        }
        design.design()
                .replicaHosts()
                .forEach((vm, host) -> assertThat(stage.state().vmsCalled(vm.name()))
                        .as("replica of " + vm.name())
                        .anyMatch(copy -> !copy.isRunning()
                                && copy.owner()
                                        .name()
                                        .equals(design.design()
                                                .hosts()
                                                .get(host)
                                                .name())));
        ProductLimits limits = ProductLimits.shipped();
        List<RequirementVerdict> built = new Proof(design, limits, RUNS, Proof.SEED, _ -> stage.fork(stage.snapshot()))
                .run()
                .simulatedDesign()
                .requirements();
        assertThat(built)
                .map(RequirementVerdict::state)
                .as("verdicts")
                .isSubsetOf(VerdictState.MET, VerdictState.MET_IF);
        assertThat(summary(built))
                .isEqualTo(summary(new Proof(design, limits, 1, Proof.SEED)
                        .run()
                        .simulatedDesign()
                        .requirements()));
        return built;
    }

    private static List<String> summary(List<RequirementVerdict> verdicts) {
        return verdicts.stream()
                .map(verdict ->
                        verdict.need() + " " + verdict.state() + (verdict.isSimulated() ? " simulated" : " calculated"))
                .toList();
    }

    private void verifyStorage(FabricState state) {
        assertThat(state.vms()).map(vm -> vm.spec().volume().name()).noneMatch(name -> name.startsWith("Former"));
        for (Volume volume : state.volumes()) {
            long grown = given.have().grown(VolumeSpace.diskFiles(state, volume.id()));
            assertThat(Math.round(100 - 100.0 * (double) grown / (double) volume.sizeBytes()))
                    .as("percent free on %s after growth", volume.id())
                    .isGreaterThanOrEqualTo(given.policy().headroomPercent().orElseThrow());
        }
        assertThat(state.storage().disks())
                .map(disk -> List.<Object>of(
                        disk.resiliency(), state.volume(disk.volume()).sizeBytes()))
                .containsExactlyElementsOf(design.design().volumes().stream()
                        .flatMap(volume ->
                                volume.resiliency().map(type -> List.<Object>of(type, volume.sizeBytes())).stream())
                        .toList());
    }

    /// A pool keeps one drive per server unallocated for repairs.
    private static void verifyReserve(Stage stage) {
        stage.state().storage().drives().stream().findFirst().ifPresent(drive -> {
            long reserve = drive.model().sizeBytes()
                    * Math.min(4, stage.state().clusterOf(drive.host()).nodes().size());
            String check =
                    "$pool = Get-StoragePool -CimSession CLU1 -FriendlyName Pool1\nif ($pool.Size - $pool.AllocatedSize -lt "
                            + reserve + ") { throw 'No reserve.' }";
            assertThat(run(stage, ScriptExecution.newConsole(), check)).isEmpty();
        });
    }

    private DeliveredHardware hardware() {
        return new DeliveredHardware(given.have(), bill);
    }
}
