package io.faultline.planning.simulation.sweep;

import static io.faultline.planning.environment.TestInventories.GB;
import static io.faultline.planning.environment.TestInventories.host;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.blueprint.Blueprint;
import io.faultline.fabric.state.FabricState;
import io.faultline.planning.assessment.current.OverviewBuilder;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVm.Replication;
import io.faultline.planning.inventory.InventoryVm.Status;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.SingleFailure.Kind;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.Proof;
import io.faultline.testing.SharedAssessments;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Four VMs of 48 GB replicate from the cluster PROD to the cluster DR.
class SecondSiteTest {

    private static final Replication NORMAL = new Replication("Replicating", "Normal", null, "");
    private static final String ANSWERS = """
            needs: { siteDisaster: { rpo: 15m, rto: 4h } }
            have: { windows: 2022, secondSiteWindows: 2022, sharedStorage: yes, witness: yes, azure: no, roundTrip: 20ms,
              betweenSites: 1Gbit/s, writes: 4MB/s, guestBoot: 45s, decision: 15m }
            """;

    @Test
    void aLargeEnoughSecondSiteMeetsTheTargets() {
        AnalysisSubject current = current(inventory(128, NORMAL));

        assertThat(current.assessed().state()).isEqualTo(VerdictState.MET);
        assertThat(siteFailure(current).summary()).startsWith("4 VMs return").endsWith("the stated targets are met.");
        assertThat(siteFailure(current).interrupted())
                .extracting(VmOutcome::host)
                .containsExactly("DR1", "DR2", "DR1", "DR2");
        assertThat(current.environment().questions()).doesNotContain(ScenarioField.SECOND_SITE);
    }

    @Test
    void onlyTheReplicasThatFitBesideTheSitesOwnVmsStart() {
        Inventory busy =
                inventory(128, NORMAL, TestInventories.vm("own1", "DR1", 64), TestInventories.vm("own2", "DR2", 64));
        for (Inventory inventory : List.of(inventory(64, NORMAL), busy)) {
            AnalysisSubject current = current(inventory);
            AnalysisSubject proposed = recommended(current.environment());

            assertThat(current.assessed().state()).isEqualTo(VerdictState.NOT_MET);
            assertThat(siteFailure(current).notReturning()).isEqualTo(2);
            assertThat(siteFailure(proposed).notReturning()).isZero();
            assertThat(new Proof(proposed.assessed(), ProductLimits.shipped(), 1, 1)
                            .run()
                            .simulatedDesign()
                            .state())
                    .isEqualTo(VerdictState.MET_IF);
        }
    }

    @Test
    void aSuspendedCriticalOrStaleReplicaIsNoProtectionUntilItIsRepaired() {
        for (Replication broken : List.of(
                new Replication("Suspended", "Warning", null, ""),
                new Replication("Replicating", "Critical", null, ""),
                new Replication("Replicating", "Normal", Instant.parse("2026-01-01T00:00:00Z"), ""))) {
            AnalysisSubject current = current(inventory(128, broken));

            assertThat(current.assessed().state()).isEqualTo(VerdictState.NOT_MET);
            assertThat(siteFailure(current).interrupted())
                    .hasSize(4)
                    .allMatch(vm -> vm.isLost() && vm.reason().endsWith("or stale."));
            assertThat(recommended(current.environment()).assessed().changes())
                    .extracting(Change::text)
                    .contains(Change.REPAIR_REPLICAS.text());
        }
    }

    @Test
    void unknownHealthAnAverageRateOrAnAssumedSiteConfirmNoTarget() {
        Inventory both = inventory(128, NORMAL);
        Inventory primaryOnly = TestInventories.of(
                both.hosts().subList(0, 2),
                both.vms().stream().filter(vm -> vm.status() == Status.RUNNING).toList());
        Environment averages = production(both, ANSWERS.replace("writes: 4MB/s,", ""));

        assertThat(averages.scenario().have().get(ScenarioField.AVERAGE_WRITES)).contains(400L << 10);
        AnalysisSubject withoutPeak = AnalysisSubject.current(averages);
        assertThat(withoutPeak.assessed().limits()).hasSize(1);
        for (AnalysisSubject current : List.of(current(inventory(128, null)), current(primaryOnly), withoutPeak)) {
            assertThat(current.assessed().state())
                    .isEqualTo(current.equals(withoutPeak) ? VerdictState.MET_IF : VerdictState.UNKNOWN);
            assertThat(siteFailure(current).summary())
                    .startsWith("4 VMs return")
                    .endsWith(current.equals(withoutPeak) ? "with the assumed write rate." : "are not confirmed.");
        }
    }

    @Test
    void theLossOfTheSecondSiteInterruptsOnlyItsOwnVms() {
        var sweep = new FailureSweep(current(inventory(128, NORMAL, TestInventories.vm("own", "DR1", 8))));

        assertThat(sweep.run(new SingleFailure(Kind.SITE, "Secondary")).summary())
                .isEqualTo("1 VM does not return.");
    }

    @ParameterizedTest
    @CsvSource({"7, 30Mbit/s, true", "6, 30Mbit/s, false", "7, 1Gbit/s, false"})
    void todayWarnsIfVmsWaitForTheirTransfer(int vmsOnOneHost, String link, boolean warns) {
        var settings = new InventoryVm.Settings(true, null, null, List.of(), List.of(), "broker.example.org", 300);
        InventoryVm[] more = IntStream.range(2, vmsOnOneHost)
                .boxed()
                .flatMap(i -> Stream.of(
                        TestInventories.vm("web" + i, "HV1", GB, Status.RUNNING, settings),
                        TestInventories.vm("web" + i, "DR1", GB, Status.REPLICA, InventoryVm.Settings.UNKNOWN)))
                .toArray(InventoryVm[]::new);
        Environment environment =
                production(inventory(256, NORMAL, more), ANSWERS.replace("1Gbit/s", link + ", averageWrites: 1MB/s"));
        DesignResult today = AnalysisSubject.current(environment).assessed();
        var overview = OverviewBuilder.of(environment, Optional.empty(), new Assessor(Advisor.shipped()))
                .build(Optional.of(today), List.of());
        String warning = "MaximumActiveTransfers is at least " + vmsOnOneHost;

        assertThat(overview.findings())
                .filteredOn(found -> found.detail().contains(warning))
                .hasSize(warns ? 1 : 0);
        assertThat(today.conditions())
                .filteredOn(found -> found.detail().contains(warning))
                .hasSize(warns ? 1 : 0);
    }

    @Test
    void aVmWithoutAReplicaFailsTheRequirement() {
        AnalysisSubject current = current(inventory(256, NORMAL, TestInventories.vm("new", "HV1", 4)));

        assertThat(current.assessed().requirements().getFirst().reasons())
                .extracting(Check::text)
                .containsExactly("No replica protects new against this failure.");
    }

    @Test
    void aProposalKeepsReplicasThatNoRequirementAsksFor() {
        Environment environment =
                production(inventory(128, NORMAL), ANSWERS.replace("siteDisaster", "unplannedHostFailure"));

        assertThat(siteFailure(recommended(environment)).summary()).startsWith("4 VMs return");
    }

    @Test
    void bothClustersAreWrittenOnceWithTheirReplicas() {
        Inventory inventory = inventory(128, NORMAL, TestInventories.vm("own", "DR1", 8));
        String text = TestInventories.blueprint(
                InventoryClusters.of(inventory).environments(false, TestInventories.NO_ANSWERS));
        FabricState state = Blueprint.read("all.yaml", text).state();

        assertThat(state.hosts())
                .extracting(one -> one.id().name() + " " + one.site().name())
                .containsExactlyInAnyOrder("HV1 Primary", "HV2 Primary", "DR1 Secondary", "DR2 Secondary");
        assertThat(state.vms()).hasSize(9);
        assertThatThrownBy(() -> Blueprint.read("all.yaml", text.replace("on: 'DR2'", "on: 'HV2'")))
                .hasMessageContaining("The replica's node");
    }

    @Test
    void anyOtherClusterCanBeNamed() {
        var clusters = InventoryClusters.of(
                TestInventories.of(inventory(64, null).hosts(), List.of(TestInventories.vm("web", "HV1", 8))));
        Function<String, Holdings> values =
                name -> clusters.environment(new EnvironmentOptions("PROD", false, name), TestInventories.NO_ANSWERS)
                        .scenario()
                        .have();

        assertThat(values.apply("dr").get(ScenarioField.SECOND_SITE_HOST_MEMORY))
                .contains(64 * GB);
        assertThat(values.apply("").has(ScenarioField.SECOND_SITE)).isFalse();
        assertThatThrownBy(() -> values.apply("PROD")).hasMessageContaining("its own second site");
        assertThatThrownBy(() -> values.apply("DRR")).hasMessageContaining("Did you mean DR?");
    }

    private static Inventory inventory(long recoveryGigabytes, @Nullable Replication status, InventoryVm... more) {
        List<InventoryVm> vms = new ArrayList<>(List.of(more));
        var disks = new InventoryVm.Disks(100 * GB, null, null, "");
        var settings = new InventoryVm.Settings(true, null, null, List.of(), List.of(), "broker.example.org", 300);
        for (int i = 0; i < 4; i++) {
            vms.add(new InventoryVm(
                    "app" + i,
                    "HV" + (i % 2 + 1),
                    "",
                    Status.RUNNING,
                    48 * GB,
                    2,
                    disks,
                    null,
                    "",
                    settings,
                    "id" + i,
                    null,
                    status,
                    100L << 10));
            vms.add(TestInventories.vm(
                            "copy" + i, "DR" + (i % 2 + 1), 48 * GB, Status.REPLICA, InventoryVm.Settings.UNKNOWN)
                    .withId("id" + i));
        }
        var hosts = List.of(
                host("HV1", "PROD", 256),
                host("HV2", "PROD", 256),
                host("DR1", "DR", recoveryGigabytes),
                host("DR2", "DR", recoveryGigabytes));
        return new Inventory(
                InventorySource.COLLECTOR,
                List.of(),
                hosts,
                vms,
                List.of(),
                List.of(),
                List.of(),
                LocalDate.of(2026, 6, 1));
    }

    private static AnalysisSubject current(Inventory inventory) {
        return AnalysisSubject.current(production(inventory, ANSWERS));
    }

    private static AnalysisSubject recommended(Environment environment) {
        return AnalysisSubject.proposed(
                environment, SharedAssessments.of(environment.scenario()).recommended());
    }

    private static FailureResult siteFailure(AnalysisSubject subject) {
        return new FailureSweep(subject).run(new SingleFailure(Kind.SITE, "Primary"));
    }

    private static Environment production(Inventory inventory, String answers) {
        return InventoryClusters.of(inventory)
                .environment(
                        new EnvironmentOptions("PROD", false),
                        Scenario.of("test.yaml", "format: faultline/scenario/1\n" + answers));
    }
}
