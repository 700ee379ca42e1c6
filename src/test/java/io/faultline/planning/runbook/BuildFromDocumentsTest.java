package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.faultline.Sweep;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.rehearsal.Stage;
import io.faultline.source.ProblemException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// What is owned plus the bill, configured only by the runbook, is what the record promises.
@NullMarked
@Tag("long")
class BuildFromDocumentsTest {

    static Stream<Arguments> seededCases() {
        return Stream.of(CustomerCase.values())
                .flatMap(kind -> IntStream.range(0, Sweep.of(2, 20)).mapToObj(seed -> Arguments.of(kind, seed)));
    }

    static Stream<CustomerCase> casesWithOmissions() {
        // No simulated verdict depends on a backup, or on the moves that balance an added host.
        return Sweep.of(
                Stream.of(CustomerCase.NEW_POOL, CustomerCase.FULL_CLUSTER, CustomerCase.NEW_SECOND_SITE),
                Stream.of(CustomerCase.values())
                        .filter(kind -> kind != CustomerCase.NEW_SAN_WITH_BACKUP && kind != CustomerCase.ADDED_HOST));
    }

    @ParameterizedTest
    @MethodSource("seededCases")
    void theEnvironmentMeetsTheVerdictsAndHasThePromisedFreeSpace(CustomerCase kind, int seed) {
        List<RequirementVerdict> verdicts =
                CustomerProject.of(kind.scenario(seed)).verify();

        assertThat(verdicts)
                .filteredOn(verdict -> !verdict.isSimulated())
                .hasSize(kind == CustomerCase.NEW_SAN_WITH_BACKUP ? 1 : 0);
    }

    @ParameterizedTest
    @MethodSource("casesWithOmissions")
    void noLineOfTheBillAndNoStepThatChangesSomethingCanBeLeftOut(CustomerCase kind) {
        CustomerProject project = CustomerProject.of(kind.scenario(0));
        project.verify();

        // The witness is a share on an existing server.
        assertThat(project.bill())
                .filteredOn(line -> line.kind() != PurchaseKind.WITNESS && !line.disputed())
                .filteredOn(line -> !fails(project.without(line)))
                .isEmpty();
        assertThat(project.steps())
                .filteredOn(step -> step.work().isPresent() || !step.script().isEmpty())
                .filteredOn(step -> !CustomerProject.text(step)
                        .title()
                        .matches("(Check|Wait|Validate|Prepare the session|Select the VMs).*"))
                .isNotEmpty()
                .filteredOn(step -> !fails(project.without(step)))
                .map(step -> CustomerProject.text(step).title())
                .isEmpty();
    }

    private static boolean fails(CustomerProject project) {
        Throwable thrown = catchThrowable(project::verify);
        return thrown instanceof AssertionError || thrown instanceof ProblemException;
    }

    @Test
    void seededReplicasArriveOnMediaAndASecondRunSendsNothing() {
        CustomerProject project = CustomerProject.of(CustomerCase.NEW_SECOND_SITE.scenario(0));
        Stage stage = project.start();

        assertThat(project.design().changes()).map(Change::kind).contains(ChangeKind.SEEDING);
        assertThat(project.steps())
                .map(step -> CustomerProject.text(step).title())
                .containsSubsequence(
                        "Install the new hosts at the second site",
                        "Enable replication of the VMs",
                        "Export the initial copy of the VMs",
                        "Ship the media",
                        "Import the initial copy of the VMs")
                .doesNotContainAnyElementsOf(project.design().changes().stream()
                        .filter(Change::isPurchase)
                        .map(Change::text)
                        .toList());
        assertThat(project.configure(stage)).isEmpty();
        assertThat(project.configure(stage)).isEmpty();
        assertThat(stage.past())
                .map(recorded -> recorded.event())
                .noneMatch(ReplicationEvent.InitialReplicationStarted.class::isInstance)
                .filteredOn(ReplicationEvent.InitialReplicationExported.class::isInstance)
                .hasSameSizeAs(project.design().design().vms());
    }

    @Test
    void mediaAreAlsoUsedWhereTheRecordOnlyAdvisesThemButNotForAShortCopy() {
        Scenario given = CustomerCase.NEW_SECOND_SITE.scenario(0);
        Holdings have = given.have().without(ScenarioField.INITIAL_REPLICATION_WINDOW);
        CustomerProject large = CustomerProject.of(given.withHoldings(have.with(ScenarioField.VM_STORAGE, 30L << 40)));
        CustomerProject small = CustomerProject.of(given.withHoldings(have.with(ScenarioField.VM_STORAGE, 50L << 30)));

        assertThat(large.steps()).anyMatch(step -> step.script().contains("-DestinationPath"));
        assertThat(small.steps())
                .noneMatch(step -> step.script().contains("-DestinationPath"))
                .anyMatch(step -> step.script().contains("Start-VMInitialReplication"));
    }

    @Test
    void aMisnamedVirtualSwitchStopsTheSetup() {
        CustomerProject project = CustomerProject.of(CustomerCase.ADDED_HOST.scenario(0));
        Stage stage = project.start();
        CustomerProject.run(
                stage, ScriptExecution.newConsole(), "Rename-VMSwitch -ComputerName HV03 -Name LAN -NewName Other");

        assertThat(project.configure(stage))
                .hasValue("Check the virtual switches: Missing virtual switches: LAN on HV03");
    }

    @Test
    void aReplicaServerWithoutASwitchStopsTheSetup() {
        CustomerProject project = CustomerProject.of(CustomerCase.NEW_SECOND_SITE.scenario(0));
        Stage stage = project.start();
        assertThat(CustomerProject.run(
                        stage, ScriptExecution.newConsole(), "Remove-VMSwitch -ComputerName DR01 -Name LAN -Force"))
                .isEmpty();

        assertThat(project.configure(stage))
                .hasValue("Check the virtual switches: No external virtual switch on: DR01");
    }

    @Test
    void anUndersizedVolumeStopsTheSetupBeforeTheVmsMove() {
        CustomerProject project = CustomerProject.of(CustomerCase.OWNED_DRIVES.scenario(1));
        Stage stage = project.start();
        assertThat(CustomerProject.run(stage, ScriptExecution.newConsole(), """
                New-Cluster -Name CLU1 -Node HV01, HV02, HV03 -NoStorage
                Start-Sleep -Seconds 60
                Enable-ClusterStorageSpacesDirect -CimSession CLU1 -PoolFriendlyName Pool1 -Confirm:$false
                New-Volume -CimSession CLU1 -StoragePoolFriendlyName Pool1 -FriendlyName Volume1 -FileSystem CSVFS_ReFS -Size 100GB
                """))
                .isEmpty();

        assertThat(project.configure(stage).orElseThrow()).endsWith("Volume1 is missing or too small.");
        assertThat(stage.state().vms()).noneMatch(Vm::isClustered);
    }
}
