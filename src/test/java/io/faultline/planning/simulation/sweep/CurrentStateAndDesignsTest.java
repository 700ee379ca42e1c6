package io.faultline.planning.simulation.sweep;

import static io.faultline.planning.environment.TestInventories.GB;
import static io.faultline.planning.environment.TestInventories.host;
import static io.faultline.planning.simulation.sweep.TestEnvironments.environment;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.assessment.current.SizingFigures;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVm.Settings;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.SingleFailure.Kind;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// What is said about the current state of an inventory agrees with what is said about its designs.
class CurrentStateAndDesignsTest {

    private static final Assessor ASSESSOR = new Assessor(Advisor.shipped());
    private static final Settings ROLE = new Settings(true, null, null, List.of(), List.of(), "", null);
    private static final Settings LOCAL = new Settings(false, null, null, List.of(), List.of(), "", null);
    private static final String MAKE_ROLE = "Move APP2 to cluster storage and make it a clustered role";
    private static final String HOST_FAILURE = "needs: { unplannedHostFailure: { rto: 10m } }\n";

    private static final Inventory EXPORT = TestInventories.of(
            List.of(host("a", "", 128), host("b", "", 128), host("c", "", 128)),
            List.of(
                    vm("SQL1", "a", 96, ROLE),
                    vm("SQL2", "b", 64, ROLE),
                    vm("DC1", "a", 4, ROLE),
                    vm("DC2", "b", 4, ROLE),
                    vm("Office", "c", 32, ROLE),
                    vm("APP1", "c", 32, ROLE),
                    vm("APP2", "b", 16, LOCAL)));

    private static final Environment TIERED = environment(EXPORT, HOST_FAILURE + """
            have: { vmStorage: 4TB, writes: 10MB/s, sharedStorage: yes, oneCluster: yes, guestBoot: 45s }
            workloads:
              - name: Gold
                match: 'SQL*'
                needs: { unplannedHostFailure: { rto: 2m }, siteDisaster: { rpo: 5m, rto: 1h } }
            """);
    private static final Assessment ASSESSMENT = ASSESSOR.assess(TIERED.scenario());

    @Test
    void everyDesignWithAClusterSaysWhichVmsMustBecomeRoles() {
        assertThat(changes(ASSESSMENT.recommended())).contains(MAKE_ROLE);
        assertThat(changes(ASSESSMENT.withoutPurchases())).contains(MAKE_ROLE);
    }

    @Test
    void aRequirementIsMetOnlyIfTheSettingsThatPreventFailoverChange() {
        var restricted = new Settings(true, 0, null, List.of("a"), List.of("Web"), "", null);
        var anywhere = new Settings(true, 1_000, null, List.of("A.example.org", "b"), List.of(), "", null);
        Environment environment = environment(
                TestInventories.of(
                        List.of(host("a", "Prod", 128), host("b", "Prod", 128)),
                        List.of(vm("APP2", "a", 4, LOCAL), vm("Web1", "a", 4, restricted), vm("DC", "b", 4, anywhere))),
                HOST_FAILURE + "have: { windows: 2022, sharedStorage: yes, witness: yes, witnessApart: yes }");

        RequirementVerdict verdict = ASSESSOR.assess(environment.scenario())
                .recommended()
                .requirements()
                .getFirst();

        assertThat(verdict.state()).isEqualTo(VerdictState.MET_IF);
        assertThat(verdict.conditions())
                .extracting(Change::text)
                .containsExactly(
                        MAKE_ROLE,
                        "Set the priority of Web1 to Low or higher",
                        "Make every node a possible owner of Web1");
        assertThat(AnalysisSubject.proposed(
                                environment,
                                ASSESSOR.assess(environment.scenario()).recommended())
                        .blueprint())
                .contains("priority: 1000, antiAffinityClassNames: [Web]")
                .doesNotContain("possibleOwners");
        assertThat(AnalysisSubject.current(environment).assessed().state()).isEqualTo(VerdictState.NOT_MET);
    }

    @Test
    void aDesignKeepsTheClusterThatTheRolesShow() {
        Assessment assessment = ASSESSOR.assess(
                environment(EXPORT, HOST_FAILURE + "have: { buy: nothing }").scenario());

        assertThat(assessment.designs())
                .extracting(design -> design.design().topology().storage())
                .containsOnly(StorageLayout.Kind.SAN);
    }

    @Test
    void aDesignKeepsThePool() {
        var cluster = new InventoryCluster("Prod", TestInventories.NO_ANSWERS.have(), true, Map.of(), "");
        var inventory = new Inventory(
                InventorySource.COLLECTOR,
                List.of(cluster),
                List.of(host("a", "Prod", 128), host("b", "Prod", 128), host("c", "Prod", 128)),
                List.of(vm("Web", "a", 4, ROLE)),
                List.of(),
                List.of());
        Environment environment =
                environment(inventory, "needs: { plannedHostMaintenance: yes }\nhave: { sharedStorage: no }");
        DesignResult design = ASSESSOR.assess(environment.scenario()).recommended();

        assertThat(design.design().topology().storage()).isEqualTo(StorageLayout.Kind.POOL);
        assertThat(run(AnalysisSubject.proposed(environment, design), Kind.HOST, "a")
                        .notReturning())
                .isZero();
    }

    @Test
    void noThresholdRestsOnALinkThatGrowsWithIt() {
        assertThat(ASSESSOR.thresholds(ASSESSMENT.recommended()).finish())
                .extracting(Threshold::label)
                .contains(ScenarioField.VM_MEMORY.label())
                .doesNotContain(ScenarioField.WRITES.label());
    }

    @Test
    void aVmDoesNotRestartInTheReserveOfAHost() {
        assertThat(run(AnalysisSubject.current(TIERED), Kind.HOST, "b").interrupted())
                .filteredOn(VmOutcome::isLost)
                .extracting(VmOutcome::vm)
                .containsExactly("APP2", "SQL2");
        assertThat(TestInventories.blueprint(List.of(TIERED))).contains("memory: 128GB");
    }

    @Test
    void theReserveDoesNotMakeTheLoadBalancerDelayAFailover() {
        FailureResult result = run(AnalysisSubject.proposed(TIERED, ASSESSMENT.recommended()), Kind.HOST, "b");

        assertThat(result.summary()).isEqualTo("3 VMs return within 1 min 45 s; the stated targets are met.");
    }

    @Test
    void vmsThatUseTheReserveTodayKeepRunning() {
        Environment full = environment(
                TestInventories.of(
                        List.of(host("a", "Prod", 64), host("b", "Prod", 128)), List.of(vm("Big", "a", 62, ROLE))),
                "");

        assertThat(run(AnalysisSubject.current(full), Kind.HOST, "a").summary()).startsWith("1 VM returns");
    }

    @Test
    void aTierNeedsTheBandwidthOfItsShareOfTheWrites() {
        assertThat(SizingFigures.of(TIERED, new Assessor(Advisor.shipped())))
                .filteredOn(figure -> figure.topic().equals("Replication bandwidth"))
                .singleElement()
                .satisfies(figure -> {
                    assertThat(figure.value()).contains("31.2 Mbit/s");
                    assertThat(figure.detail()).contains("The tiers that must survive a site failure write");
                });
    }

    @Test
    void aTierKeepsItsOwnWriteRateAndTheOthersShareTheRest() {
        Environment environment = environment(
                EXPORT, "have: { writes: 13MB/s }\nworkloads: [{ name: Gold, match: 'SQL*', writes: 8MB/s }]");

        assertThat(environment.vms())
                .extracting(DesignVm::writeBytesPerSecond)
                .containsExactly(4L << 20, 4L << 20, 1L << 20, 1L << 20, 1L << 20, 1L << 20, 1L << 20);
        assertThat(TestInventories.blueprint(List.of(environment))).contains("changeRate: 4MB/s");
    }

    @Test
    void aStatedTotalIsKeptExactly() {
        assertThat(TIERED.scenario().have().get(ScenarioField.VM_STORAGE)).contains(4L << 40);
    }

    @Test
    void theSummarySaysThatTheLostVmsHaveNoTarget() {
        Environment known = environment(EXPORT, """
                needs: {}
                have: { sharedStorage: yes, witness: yes, windows: 2025, guestBoot: 45s, decision: 15m, azure: no,
                  secondSite: yes, secondSiteHosts: 1, secondSiteHostMemory: 256GB, betweenSites: 1Gbit/s, roundTrip: 30ms }
                workloads: [{ name: Gold, match: 'SQL*', writes: 1MB/s, needs: { siteDisaster: { rpo: 5m, rto: 1h } } }]
                """);

        assertThat(run(
                                AnalysisSubject.proposed(
                                        known, ASSESSOR.assess(known.scenario()).recommended()),
                                Kind.SITE,
                                "Primary")
                        .summary())
                .startsWith("5 VMs do not return, and 2 VMs return within 16 min 45 s")
                .endsWith("the stated targets are met (the VMs that do not return have none).");
    }

    private static FailureResult run(AnalysisSubject subject, Kind kind, String component) {
        return new FailureSweep(subject).run(new SingleFailure(kind, component));
    }

    private static List<String> changes(DesignResult design) {
        return design.changes().stream().map(Change::text).toList();
    }

    private static InventoryVm vm(String name, String host, long gigabytes, Settings settings) {
        var disks = new InventoryVm.Disks(null, null, null, "");
        return new InventoryVm(
                name, host, "", InventoryVm.Status.RUNNING, gigabytes * GB, 2, disks, null, "", settings);
    }
}
