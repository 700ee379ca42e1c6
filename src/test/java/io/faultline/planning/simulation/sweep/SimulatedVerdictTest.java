package io.faultline.planning.simulation.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.answer.ScenarioAnswer;
import io.faultline.planning.result.answer.TechnologyAnswer;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.diagram.UntargetedRecovery;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.MissCause;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.SimulatedMiss;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.runbook.Runbook;
import io.faultline.planning.runbook.RunbookRun;
import io.faultline.planning.runbook.RunbookStep;
import io.faultline.testing.SharedAssessments;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the simulation adds to the calculated verdicts and figures of a design.
@NullMarked
@Tag("long")
class SimulatedVerdictTest {

    private static Assessment maintenance(int priority, String demand) {
        var settings = new InventoryVm.Settings(true, priority, null, List.of(), List.of(), "", null);
        var inventory = TestInventories.of(
                List.of(TestInventories.host("hv1", "Prod", 256), TestInventories.host("hv2", "Prod", 256)),
                List.of(
                        TestInventories.vm("APP01", "hv1", 8),
                        TestInventories.vm(
                                "TEST01", "hv2", 8 * TestInventories.GB, InventoryVm.Status.RUNNING, settings)));
        return SharedAssessments.of(
                TestInventories.environment(inventory, """
                        needs: { plannedHostMaintenance: %s }
                        have: { windows: 2022, domain: yes, oneCluster: yes, witness: yes, sharedStorage: yes }
                        """.formatted(demand)).scenario());
    }

    private static DesignResult simulate(Assessment assessment) {
        return DesignSimulation.complete(assessment.recommended(), ProductLimits.shipped());
    }

    @Test
    void aLowPriorityIsAConditionOfLiveMigration() {
        DesignResult design = simulate(maintenance(VmSpec.LOW, "yes"));

        assertThat(design.finalState()).isEqualTo(VerdictState.MET_IF);
        assertThat(design.changes())
                .filteredOn(change -> change.kind() == ChangeKind.MIGRATION_PRIORITY)
                .singleElement()
                .satisfies(change -> assertThat(change.text()).contains("TEST01"));
        assertThat(maintenance(VmSpec.MEDIUM, "yes").recommended().changes())
                .extracting(Change::kind)
                .doesNotContain(ChangeKind.MIGRATION_PRIORITY);
    }

    @Test
    void theRunbookRaisesALowPriorityBeforeItDrainsAHost() {
        Assessment assessment = maintenance(VmSpec.LOW, "yes");

        Runbook runbook = RunbookRun.complete(assessment.scenario(), assessment.recommended(), ProductLimits.shipped());

        assertThat(runbook.steps())
                .filteredOn(step -> step.script().contains("Priority = " + VmSpec.MEDIUM))
                .hasSize(1);
        assertThat(runbook.count(RunbookStep.Status.FAILED)).isZero();
        assertThat(runbook.missedTargets()).isZero();
    }

    @Test
    void aMissedTargetNamesTheVmItsCauseAndARemedyAndKeepsTheTechnology() {
        Assessment assessment = maintenance(VmSpec.LOW, "{ rto: 6s }");
        DesignResult design = simulate(assessment);
        RequirementVerdict verdict = design.requirements().getFirst();
        SimulatedMiss miss = verdict.simulated().orElseThrow().miss().orElseThrow();
        ScenarioAnswer answer = ScenarioAnswer.of(design, assessment.screening());

        assertThat(verdict.finalState()).isEqualTo(VerdictState.NOT_MET);
        assertThat(miss.vm()).isEqualTo("TEST01");
        assertThat(miss.cause()).isEqualTo(MissCause.QUICK_MIGRATION);
        assertThat(answer.obstacles().getFirst().text())
                .contains(miss.vm(), miss.explanation(), miss.cause().remedy());
        assertThat(answer.technologies())
                .extracting(TechnologyAnswer::technology)
                .containsExactly(Technology.LIVE_MIGRATION);
        assertThat(design.technologies()).containsExactly(Technology.LIVE_MIGRATION);
    }

    @Test
    void aStorageFailureHasTheBootBatchesOfTheSameFailoverAfterASiteFailure() {
        DesignResult design =
                SharedAssessments.of(Scenario.of("test.yaml", """
                        format: faultline/scenario/1
                        needs: { siteDisaster: { rpo: 15m, rto: 1h } }
                        have: { windows: 2025, domain: yes, hosts: 4, hostMemory: 512GB, oneCluster: yes, witness: yes,
                                sharedStorage: yes, vmCount: 120, vmMemory: 700GB, vmStorage: 6TB, writes: 12MB/s,
                                secondSite: yes, secondSiteHosts: 2, secondSiteHostMemory: 512GB,
                                betweenSites: 200Mbit/s, guestBoot: 3m, concurrentVmStarts: 5 }
                        """)).recommended();
        var simulation = new DesignSimulation(design, ProductLimits.shipped());
        for (FailedPart part : List.of(FailedPart.STORAGE, FailedPart.HOST)) {
            while (simulation.isOpen(part)) {
                simulation.step(part);
            }
        }

        // The decision, the failover, and 60 VMs in 12 batches
        assertThat(rto(simulation.design(), FailedPart.STORAGE))
                .isEqualTo(rto(simulation.design(), FailedPart.SITE))
                .isEqualTo(Duration.ofMinutes(15 + 1 + 12 * 3));
        // The resiliency period, and 10 VMs in 2 batches
        assertThat(rto(simulation.design(), FailedPart.HOST))
                .isBetween(Duration.ofMinutes(4 + 2 * 3), Duration.ofMinutes(5 + 2 * 3));
    }

    private static Duration rto(DesignResult design, FailedPart part) {
        return part.need()
                .flatMap(design::requirement)
                .map(RequirementSummary::rto)
                .orElseGet(() -> new UntargetedRecovery(
                                design, design.impact(part.kind().orElseThrow()).orElseThrow())
                        .rto())
                .orElseThrow()
                .value();
    }
}
