package io.faultline.planning.simulation.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.failure.FailureImpact;
import io.faultline.planning.result.failure.FailureImpact.Basis;
import io.faultline.planning.result.failure.FailureImpact.Location;
import io.faultline.planning.result.failure.FailureImpact.Quorum;
import io.faultline.planning.result.failure.FailureImpact.StoppedVm;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.SingleFailure.Kind;
import io.faultline.planning.result.verdict.SimulatedResult;
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.simulation.Proof;
import io.faultline.testing.SharedAssessments;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
@Tag("long")
class DesignSimulationTest {

    private static final ProductLimits LIMITS = ProductLimits.shipped();
    private static final String TARGETS = "unplannedHostFailure: yes, siteDisaster: { rpo: 15m, rto: 4h }";
    private static final Map<String, String> SCENARIOS = Map.of(
            "pair", named("replicaPair", TARGETS, "roundTrip: 20ms"),
            "san", named("sharedStorageCluster", "plannedHostMaintenance: yes", "roundTrip: 1ms"),
            "s2d", named("s2dCluster", "plannedHostMaintenance: yes", "roundTrip: 1ms"),
            "replica", named("clusterWithReplica", TARGETS, "roundTrip: 20ms, sharedStorage: yes"),
            "azure", named("siteRecovery", TARGETS, "azure: yes, toAzure: 1Gbit/s, sharedStorage: yes"),
            "campus", named("campusCluster", TARGETS, "roundTrip: 1ms"),
            "volumes", named("storageReplica", TARGETS, "roundTrip: 1ms, sharedStorage: yes"),
            "stretch", named("stretchCluster", TARGETS, "roundTrip: 1ms, sharedStorage: yes"),
            "distant", named("stretchCluster", TARGETS, "roundTrip: 20ms, sharedStorage: yes"),
            "backup", """
                    needs: { unplannedHostFailure: yes, siteDisaster: { rpo: 24h, rto: 48h } }
                    have: { hosts: 3, sharedStorage: yes, vmCount: 8, secondSite: no, azure: no, backupInterval: 12h,
                      restoreTime: 8h }
                    """);
    private static final Map<String, DesignResult> SIMULATED = new HashMap<>();

    @ParameterizedTest
    @CsvSource(textBlock = """
            pair,    HOST,     8, SECOND_SITE,  PT16M45S, PT4M55S, true,  NO_CLUSTER,   SIMULATED
            pair,    STORAGE,  8, SECOND_SITE,  PT16M45S, PT4M59S, true,  NO_CLUSTER,   SIMULATED
            pair,    WAN_LINK, 0, ,             ,         ,        false, NO_CLUSTER,   SIMULATED
            san,     HOST,     4, PRIMARY_SITE, PT5M5S,   PT0S,    false, PRIMARY_SITE, SIMULATED
            san,     STORAGE,  8, NOWHERE,      ,         ,        false, PRIMARY_SITE, SIMULATED
            san,     SITE,     8, NOWHERE,      ,         ,        false, LOST,         SIMULATED
            s2d,     HOST,     4, PRIMARY_SITE, PT5M5S,   PT0S,    false, PRIMARY_SITE, SIMULATED
            s2d,     STORAGE,  0, ,             ,         ,        false, PRIMARY_SITE, SIMULATED
            s2d,     WITNESS,  0, ,             ,         ,        false, PRIMARY_SITE, SIMULATED
            replica, STORAGE,  8, SECOND_SITE,  PT16M45S, PT4M59S, true,  PRIMARY_SITE, SIMULATED
            replica, SITE,     8, SECOND_SITE,  PT16M45S, PT4M51S, true,  LOST,         SIMULATED
            azure,   STORAGE,  8, AZURE,        PT25M,    PT4M59S, true,  PRIMARY_SITE, SIMULATED
            azure,   WAN_LINK, 0, ,             ,         ,        false, PRIMARY_SITE, SIMULATED
            campus,  STORAGE,  0, ,             ,         ,        false, BOTH_SITES,   CALCULATED
            campus,  SITE,     4, SECOND_SITE,  PT5M5S,   PT0S,    false, SECOND_SITE,  CALCULATED
            volumes, SITE,     8, SECOND_SITE,  PT16M45S, PT0S,    true,  LOST,         CALCULATED
            stretch, STORAGE,  4, SECOND_SITE,  PT5M5S,   PT0S,    false, BOTH_SITES,   CALCULATED
            stretch, WITNESS,  0, ,             ,         ,        false, BOTH_SITES,   SIMULATED
            stretch, WAN_LINK, 4, PRIMARY_SITE, PT4M45S,  PT0S,    false, PRIMARY_SITE, CALCULATED
            distant, SITE,     4, SECOND_SITE,  PT20M5S,  PT30S,   true,  SECOND_SITE,  CALCULATED
            backup,  STORAGE,  8, RESTORED,     PT8H15M,  PT12H5M, true,  PRIMARY_SITE, CALCULATED
            """)
    void everyFailureHasAnImpactWithOrWithoutATarget(
            String design,
            Kind kind,
            int stopped,
            @Nullable Location location,
            @Nullable Duration downtime,
            @Nullable Duration dataLoss,
            boolean operator,
            Quorum quorum,
            Basis basis) {
        FailureImpact impact = simulated(design).impact(kind).orElseThrow();

        assertThat(impact.runningVms()).isEqualTo(8);
        assertThat(impact.stopped()).hasSize(stopped).allMatch(vm -> vm.location() == location);
        assertThat(impact.stopped()).allMatch(vm -> vm.cause().isEmpty() == vm.returns());
        assertThat(impact.downtime()).isEqualTo(Optional.ofNullable(downtime));
        assertThat(impact.dataLoss()).isEqualTo(Optional.ofNullable(dataLoss));
        assertThat(impact.needsOperator()).isEqualTo(operator);
        assertThat(impact.quorum()).isEqualTo(quorum);
        assertThat(impact.basis()).isEqualTo(basis);
        assertThat(impact.reason().isEmpty()).isEqualTo(basis == Basis.SIMULATED);
    }

    @Test
    void aDesignHasNoImpactForAComponentThatItLacks() {
        assertThat(simulated("pair").impact(Kind.WITNESS)).isEmpty();
        assertThat(simulated("san").impact(Kind.WAN_LINK)).isEmpty();
    }

    @Test
    void withoutATargetAHostFailureShowsTheVmsThatDoNotFit() {
        DesignResult design =
                DesignSimulation.complete(assess(named("s2dCluster", "noExternalSan: yes", "roundTrip: 1ms")), LIMITS);

        assertThat(design.impact(Kind.HOST).orElseThrow().stopped())
                .filteredOn(vm -> !vm.returns())
                .extracting(StoppedVm::cause)
                .containsOnly("No remaining node has 10 GB of free memory.");
    }

    @Test
    void theOrderOfTheFailuresChangesNoRun() {
        DesignResult assessed = assess(SCENARIOS.getOrDefault("replica", ""));
        var simulation = new DesignSimulation(assessed, LIMITS);
        finish(simulation, FailedPart.SITE);

        assertThat(simulation.design().impacts()).hasSize(1);
        assertThat(runs(simulation.design(), Need.UNPLANNED_HOST_FAILURE)).isEmpty();
        SimulatedResult site = runs(simulation.design(), Need.SITE_DISASTER).orElseThrow();
        assertThat(simulation.design().impact(Kind.SITE)).hasValueSatisfying(impact -> {
            assertThat(impact.downtime()).isEqualTo(site.worstRto());
            assertThat(impact.dataLoss()).isEqualTo(site.worstRpo());
        });

        List.of(FailedPart.values()).reversed().forEach(part -> finish(simulation, part));
        DesignProof inOrder = DesignProof.run(assessed, LIMITS, Proof.SEED);
        assertThat(simulation.result().evidence()).isEqualTo(inOrder.evidence());
        assertThat(simulation.design().requirements())
                .isEqualTo(inOrder.design().requirements());
        assertThat(simulation.design().impacts()).isEqualTo(simulated("replica").impacts());
    }

    @Test
    void anImpactIncludesTheWorkloadsThatHaveNoTarget() {
        DesignResult design = DesignSimulation.complete(assess("""
                needs: { unplannedHostFailure: yes }
                have: { hosts: 2, sharedStorage: yes, vmCount: 6, secondSite: yes, azure: no }
                workloads:
                  - { name: Gold, vms: 2, needs: { siteDisaster: { rpo: 15m, rto: 4h } } }
                """), LIMITS);

        FailureImpact site = design.impact(Kind.SITE).orElseThrow();
        assertThat(site.stopped()).hasSize(6);
        assertThat(site.stopped())
                .filteredOn(StoppedVm::returns)
                .extracting(StoppedVm::workload)
                .containsExactly("Gold", "Gold");
    }

    @Test
    void aSweepReplacesAnImpactOnlyWithAWorseOneOfItsKind() {
        DesignResult design = simulated("san");
        FailureImpact own = design.impact(Kind.HOST).orElseThrow();
        FailureImpact site = design.impact(Kind.SITE).orElseThrow();
        var other = new SingleFailure(Kind.HOST, "other");
        var worse = new FailureImpact(other, 8, site.stopped(), false, Quorum.LOST, Basis.SIMULATED, "");
        var better = new FailureImpact(other, 8, List.of(), false, Quorum.PRIMARY_SITE, Basis.SIMULATED, "");

        assertThat(design.withSweep(List.of(swept(better), swept(site))).impact(Kind.HOST))
                .contains(own);
        assertThat(design.withSweep(List.of(swept(better), swept(worse))).impact(Kind.HOST))
                .contains(worse);
    }

    @Test
    void aFailureThatIsGivenUpSaysWhyAndLeavesTheOthers() {
        var simulation = new DesignSimulation(assess(SCENARIOS.getOrDefault("san", "")), LIMITS);
        simulation.abandon(FailedPart.WITNESS, "No memory.");
        List.of(FailedPart.values()).forEach(part -> finish(simulation, part));

        assertThat(simulation.design().impact(Kind.WITNESS))
                .contains(FailureImpact.unavailable(Kind.WITNESS, "No memory."));
        assertThat(simulation.result().problem()).isEmpty();
        assertThat(simulation.design().impact(Kind.HOST))
                .isEqualTo(simulated("san").impact(Kind.HOST));
    }

    private static FailureResult swept(FailureImpact impact) {
        return new FailureResult(impact.failure(), List.of(), List.of(), "", List.of(), Optional.of(impact), false);
    }

    private static Optional<SimulatedResult> runs(DesignResult design, Need need) {
        return design.requirement(need).orElseThrow().verdicts().getFirst().simulated();
    }

    private static void finish(DesignSimulation simulation, FailedPart part) {
        while (simulation.isOpen(part)) {
            simulation.step(part);
        }
    }

    private static synchronized DesignResult simulated(String name) {
        return SIMULATED.computeIfAbsent(
                name, _ -> DesignSimulation.complete(assess(SCENARIOS.getOrDefault(name, "")), LIMITS));
    }

    private static DesignResult assess(String scenario) {
        return SharedAssessments.of(Scenario.of("test.yaml", "format: faultline/scenario/1\n" + scenario))
                .recommended();
    }

    private static String named(String architecture, String needs, String have) {
        return """
                needs: { %s }
                have: { vmCount: 8, vcpus: 24, vmMemory: 80GB, vmStorage: 2TB, secondSite: yes, betweenSites: 25Gbit/s,
                  writes: 2MB/s, witnessApart: yes, %s }
                target: { strategy: replace, architecture: %s }
                """.formatted(needs, have, architecture);
    }
}
