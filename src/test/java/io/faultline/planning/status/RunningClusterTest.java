package io.faultline.planning.status;

import static io.faultline.planning.status.ResilienceTopic.HOST_FAILURE;
import static io.faultline.planning.status.ResilienceTopic.HOST_MAINTENANCE;
import static io.faultline.planning.status.ResilienceTopic.QUORUM;
import static io.faultline.planning.status.ResilienceTopic.SITE_FAILURE;
import static io.faultline.planning.status.ResilienceTopic.STORAGE_FAILURE;
import static io.faultline.planning.status.ResilienceVerdict.COVERED;
import static io.faultline.planning.status.ResilienceVerdict.NOT_COVERED;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.library.RuleFile;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.blueprint.Blueprint;
import io.faultline.blueprint.Blueprints;
import io.faultline.fabric.HostId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.verdict.MissCause;
import io.faultline.planning.result.verdict.SimulatedMiss;
import io.faultline.simulation.FabricSimulation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
@Tag("long")
class RunningClusterTest {

    private static FabricState threeNodes(int gigabytes) {
        return Blueprint.read("b.yaml", """
            defaults: { host: { memory: 48GB } }
            cluster: { name: CLU1, nodes: [HV01, HV02, HV03], witness: { kind: cloud, name: w1 } }
            storage: [{ name: SAN1, volumes: [{ name: CSV1, size: 4TB }] }]
            vms:
              - { name: SQL01, on: HV01, memory: 32GB }
              - { name: APP01, on: HV02, memory: %sGB }
            """.formatted(gigabytes)).state();
    }

    private static HostId host(FabricState state, int index) {
        return state.hosts().get(index).id();
    }

    private static ResilienceStatus assess(FabricState state, String policy, Command... before) {
        var simulation = FabricSimulation.start(state, 1);
        Stream.of(before).forEach(simulation::submit);
        simulation.advanceTo(SimTime.ofSeconds(1));
        var cluster = new RunningCluster(
                simulation.snapshot(),
                RunningCluster.clusters(state).getFirst(),
                Advisor.shipped(),
                Scenario.of("s.yaml", "format: faultline/scenario/1\nneeds: {}\npolicy: {" + policy + "}"));
        ResilienceStatus status = cluster.calculate();
        for (ResilienceTopic topic : ResilienceTopic.SITUATIONS) {
            status = cluster.simulate(status, topic, () -> {});
        }
        return status;
    }

    @ParameterizedTest
    @CsvSource({"16, COVERED, COMPLIES", "17, NOT_COVERED, VIOLATES"})
    void aPausedNodeIsNoSpareHost(int gigabytes, ResilienceVerdict verdict, ComplianceState spare) {
        FabricState state = threeNodes(gigabytes);
        assertThat(assess(state, "spareHosts: 1").row(HOST_FAILURE).verdict()).isEqualTo(COVERED);

        ResilienceStatus paused =
                assess(state, "spareHosts: 1", new OperatorCommand.SuspendNode(host(state, 2), false, false, null));

        assertThat(paused.row(HOST_FAILURE).verdict()).isEqualTo(verdict);
        assertThat(paused.row(HOST_MAINTENANCE).verdict()).isEqualTo(verdict);
        assertThat(paused.compliance().find("spareHosts").orElseThrow().state()).isEqualTo(spare);
    }

    @ParameterizedTest
    @CsvSource({
        "'needs: {unplannedHostFailure: {rto: 10m}}', COVERED, COMPLIES",
        "'needs: {unplannedHostFailure: {rto: 2m}}', NOT_COVERED, VIOLATES",
        "'spareHosts: 2', COVERED, VIOLATES"
    })
    void onlyTheTargetsOfAPolicyFailASituation(String policy, ResilienceVerdict verdict, ComplianceState compliance) {
        ResilienceStatus status = assess(threeNodes(24), policy);

        assertThat(status.row(HOST_FAILURE).verdict()).isEqualTo(verdict);
        assertThat(status.compliance().state()).isEqualTo(compliance);
    }

    /// The calculated row is what Today gets from the export.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LAN   | volume: CSV1                   |
            Other | volume: CSV1                   | MISSING_SWITCH
            LAN   | volume: D                      | LOCAL_DISKS
            LAN   | volume: CSV1, iso: C:\\os.iso | LOCAL_ISO
            """)
    void whatOnlyOneNodeHasIsNamedAndReachesTheAdvisor(String otherSwitch, String vm, @Nullable MissCause cause) {
        FabricState state =
                Blueprint.read("b.yaml", """
                cluster:
                  name: CLU1
                  witness: { kind: cloud, name: w1 }
                  nodes: [{ name: HV01, switches: [LAN] }, { name: HV02, switches: [%s] }]
                storage: [{ name: SAN1, volumes: [CSV1] }, { name: Local, host: HV01, volumes: [D] }]
                vms: [{ name: SQL01, on: HV01, switch: LAN, %s }]
                """.formatted(otherSwitch, vm)).state();

        ResilienceRow simulated = assess(state, "").row(HOST_FAILURE);
        ResilienceRow calculated = new RunningCluster(
                        FabricSimulation.start(state, 1).snapshot(),
                        "CLU1",
                        Advisor.shipped(),
                        RunningCluster.NO_REQUIREMENTS)
                .calculate()
                .row(HOST_FAILURE);

        assertThat(simulated.forecast().orElseThrow().offline())
                .extracting(SimulatedMiss::cause)
                .containsExactlyElementsOf(Stream.ofNullable(cause).toList());
        assertThat(calculated.summary()).doesNotContain("possible owner");
        assertThat(calculated.verdict())
                .isEqualTo(simulated.verdict())
                .isEqualTo(cause == null ? COVERED : NOT_COVERED);
    }

    @ParameterizedTest
    @CsvSource({"External, COVERED", "Internal, NOT_COVERED"})
    void aVmThatUsersCannotReachAfterItsRestartIsNotCovered(String type, ResilienceVerdict verdict) {
        FabricState state = Blueprint.read("b.yaml", """
                cluster:
                  name: CLU1
                  witness: { kind: cloud, name: w1 }
                  nodes: [{ name: HV01, switches: [LAN] }, { name: HV02, switches: [{ name: LAN, type: %s }] }]
                storage: [{ name: SAN1, volumes: [CSV1] }]
                vms: [{ name: SQL01, on: HV01, switch: LAN }]
                """.formatted(type)).state();

        ResilienceRow row = assess(state, "").row(HOST_FAILURE);

        assertThat(row.verdict()).isEqualTo(verdict);
        assertThat(row.forecast().orElseThrow().isSurvived()).isEqualTo(verdict == COVERED);
    }

    @Test
    void aRoleOnALocalVolumeIsNotCovered() {
        FabricState state = Blueprint.read("b.yaml", """
                cluster: { name: CLU1, witness: { kind: cloud, name: w1 }, nodes: [HV01, HV02] }
                storage: [{ name: SAN1, volumes: [CSV1] }, { name: Local, host: HV01, volumes: [D] }]
                vms: [{ name: SQL01, on: HV01, volume: D }]
                """).state();

        ResilienceStatus status = assess(
                state,
                "",
                new OperatorCommand.AddRole(
                        state.clusters().getFirst().id(), state.vms().getFirst().id()));

        assertThat(status.row(HOST_FAILURE).forecast().orElseThrow().offline())
                .extracting(SimulatedMiss::cause)
                .containsExactly(MissCause.LOCAL_DISKS);
        assertThat(status.row(HOST_MAINTENANCE).summary()).contains("SQL01", "local volume");
    }

    @Test
    void aMissedRtoIsNoLackOfSpareHosts() {
        ResilienceStatus status = assess(threeNodes(24), "spareHosts: 1, needs: {unplannedHostFailure: {rto: 2m}}");

        assertThat(status.row(HOST_FAILURE).verdict()).isEqualTo(NOT_COVERED);
        assertThat(status.compliance().find("spareHosts").orElseThrow().state()).isEqualTo(ComplianceState.COMPLIES);
    }

    @Test
    void nothingIsCoveredWhileAVmIsOffline() {
        FabricState state = threeNodes(8);

        ResilienceStatus status = assess(state, "", new Incident.FailHost(host(state, 0)));

        assertThat(status.row(HOST_FAILURE).summary()).contains("offline", "SQL01");
        assertThat(ResilienceTopic.SITUATIONS)
                .noneMatch(topic -> status.row(topic).verdict() == COVERED);
        assertThat(status.row(QUORUM).verdict()).isGreaterThan(COVERED);
    }

    @Test
    void aSituationThatNobodyRequiresIsNoFault() {
        ResilienceRow site = assess(threeNodes(8), "").row(SITE_FAILURE);
        assertThat(site)
                .extracting(ResilienceRow::verdict, ResilienceRow::expected)
                .containsExactly(NOT_COVERED, false);
        assertThat(site.suggestion()).contains(Technology.HYPER_V_REPLICA);

        assertThat(assess(threeNodes(8), "needs: {siteDisaster: yes}")
                        .row(SITE_FAILURE)
                        .expected())
                .isTrue();
    }

    @Test
    void aPoolSurvivesADriveButAnArrayIsASinglePointOfFailure() {
        assertThat(assess(Blueprints.shipped("four-nodes-no-san").state(), "")
                        .row(STORAGE_FAILURE)
                        .verdict())
                .isEqualTo(COVERED);
        assertThat(assess(threeNodes(8), "")
                        .row(STORAGE_FAILURE)
                        .forecast()
                        .orElseThrow()
                        .offline())
                .hasSize(2);
    }

    @Test
    void aReplicaInAzureIsSimulatedButNotCalledHyperVReplica() {
        FabricState state = Blueprint.read("b.yaml", """
                hosts: [HV01]
                azure: yes
                vms: [{ name: SQL01, on: HV01, disk: 20GB, replication: { to: Azure, interval: 5m } }]
                """).state();

        ResilienceStatus status = assess(state, "");

        assertThat(status.rows()).noneMatch(row -> row.technology().equals(Optional.of(Technology.HYPER_V_REPLICA)));
        assertThat(status.row(SITE_FAILURE).verdict()).isEqualTo(ResilienceVerdict.UNKNOWN);
        assertThat(status.row(SITE_FAILURE).forecast().orElseThrow().isSurvived())
                .isTrue();
    }

    @Test
    void theExportKeepsSizesAndSettings() {
        Holdings have = InventoryClusters.of(FabricInventory.of(
                        Blueprints.shipped("four-nodes-no-san").state(), SimTime.ZERO))
                .environment(EnvironmentOptions.DEFAULT, RunningCluster.NO_REQUIREMENTS)
                .scenario()
                .have();

        assertThat(have.hosts()).isEqualTo(Answer.of(4));
        assertThat(have.get(ScenarioField.VM_COUNT)).contains(7);
        assertThat(have.witness()).isEqualTo(Told.YES);
        assertThat(have.sharedStorage()).isEqualTo(Told.NO);
        assertThat(have.get(ScenarioField.HOST_MEMORY_RESERVE)).contains(0L);
        assertThat(List.of(
                        ScenarioField.HOST_MEMORY,
                        ScenarioField.HOST_CORES,
                        ScenarioField.PROCESSORS,
                        ScenarioField.VM_MEMORY,
                        ScenarioField.VM_STORAGE,
                        ScenarioField.CAPACITY_DRIVES,
                        ScenarioField.CAPACITY_DRIVE_SIZE))
                .allMatch(have::has);
    }

    @Test
    void rulesNameOnlyRowsThatExist() {
        assertThat(RuleLibrary.shipped().rules().stream()
                        .map(RuleFile::affectedRows)
                        .flatMap(List::stream))
                .isNotEmpty()
                .isSubsetOf(Stream.of(ResilienceTopic.values())
                        .map(ResilienceTopic::key)
                        .toList());
    }
}
