package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Workload;
import io.faultline.advisor.coverage.VmLimitation;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.environment.CoverageInventory;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.report.AdviceSummary;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.ReportMarkdown;
import io.faultline.planning.report.TestReports;
import io.faultline.planning.report.json.AssessmentJson;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.result.verdict.VmCoverage.UnprotectedVms;
import io.faultline.planning.result.verdict.VmCoverage.WorkloadQuestion;
import io.faultline.planning.simulation.DesignBlueprint;
import io.faultline.planning.simulation.Proof;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// Follows VMs that a technology cannot protect from the inventory to every output.
@NullMarked
class VerdictCoverageTest {
    private static final String REPLICA = "secondSite: yes, betweenSites: 1Gbit/s, roundTrip: 14ms, azure: no";
    private static final String AZURE = "secondSite: no, azure: yes, toAzure: 1Gbit/s";

    private static Assessment assess(String have, String more) {
        Scenario scenario = TestInventories.environment(CoverageInventory.create(), """
                        needs: {unplannedHostFailure: {rto: 10m}, siteDisaster: {rpo: 15m, rto: 4h}}
                        have: {sharedStorage: yes, domain: yes, writes: 2MB/s, %s}
                        target: replace
                        %s
                        """.formatted(have, more))
                .scenario();
        return SharedAssessments.of(scenario);
    }

    private static RequirementVerdict site(DesignResult design) {
        return design.requirements().getLast();
    }

    @Test
    void replicaLeavesOutSharedAndRawDisksInEveryOutput() {
        Assessment assessment = assess(REPLICA, "");
        DesignResult design = assessment.recommended();

        assertThat(site(design).technology()).contains(Technology.HYPER_V_REPLICA);
        assertThat(site(design).coverage().unprotected())
                .extracting(
                        UnprotectedVms::reason,
                        UnprotectedVms::names,
                        vms -> vms.check().rule())
                .containsExactly(
                        tuple(VmLimitation.SHARED_DISKS, List.of("NODE1", "NODE2"), "DCV-001"),
                        tuple(VmLimitation.RAW_DISKS, List.of("RAW1"), "DCV-001"));
        assertThat(design.requirements())
                .extracting(RequirementVerdict::finalVerdict)
                .containsExactly("Met", "Met for 7 of 10 VMs");
        assertThat(design.status()).isEqualTo("2 requirements met for 7 of 10 VMs");
        assertThat(design.notCovered()).containsExactly("site failure (3 VMs)", "data corruption");
        assertThat(design.coverage().briefNames()).isEqualTo("NODE1, NODE2 and RAW1");
        assertThat(design.state()).isEqualTo(VerdictState.MET_IF);
        String record = ReportMarkdown.write(TestReports.write(
                assessment.scenario(),
                List.of(design),
                0,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                DecisionNotes.NONE));
        assertThat(record).containsPattern("\\b7 VMs.{0,10}Recovered here");
        assertThat(List.of(
                        AdviceSummary.write(assessment).replaceAll("\\s+", " "),
                        record.substring(0, record.indexOf("Approved for the customer")),
                        AssessmentJson.of(assessment).toString()))
                .allSatisfy(text -> assertThat(text)
                        .contains(
                                "Met for 7 of 10 VMs",
                                "does not protect NODE1 and NODE2",
                                "Does Exchange Server run on EXCH1?"));
    }

    @Test
    void siteRecoveryAlsoLeavesOutWhatExceedsItsLimits() {
        RequirementVerdict verdict = site(assess(AZURE, "").recommended());

        assertThat(verdict.technology()).contains(Technology.AZURE_SITE_RECOVERY);
        assertThat(verdict.coverage().briefNames()).isEqualTo("NODE1 and 3 other VMs");
        assertThat(verdict.coverage().unprotected())
                .flatExtracting(UnprotectedVms::names)
                .containsExactly("NODE1", "NODE2", "RAW1", "OVER");
        assertThat(verdict.coverage().questions()).isEmpty();
    }

    @Test
    void unprotectedVmsAreNeitherSimulatedNorReplicatedByTheRunbook() {
        for (String have : List.of(REPLICA, AZURE)) {
            Assessment assessment = assess(have, "");
            DesignResult design = assessment.recommended();
            var fabric = DesignBlueprint.fabric(design.design()).blueprint().state();
            List<String> replicated = fabric.replicas().current().stream()
                    .map(one -> one.primary().title())
                    .toList();

            assertThat(replicated)
                    .hasSize(site(design).coverage().coveredVms())
                    .doesNotContain("NODE1", "NODE2", "RAW1");
            assertThat(site(new Proof(design, ProductLimits.shipped(), 2, 1)
                                    .run()
                                    .simulatedDesign())
                            .simulated())
                    .hasValueSatisfying(result ->
                            assertThat(List.of(result.runs(), result.missed())).containsExactly(2, 0));
            RunbookPlan plan = RunbookPlan.of(assessment.scenario(), design);
            assertThat(plan.notes().toString()).contains("Plan the recovery of NODE1, NODE2");
            assertThat(plan.procedures().stream()
                            .filter(procedure -> procedure.kind() == ProcedurePlan.Kind.SITE_FAILURE)
                            .flatMap(procedure -> procedure.steps().stream())
                            .map(StepPlan::script)
                            .toList()
                            .toString())
                    .contains("ATLIMIT")
                    .doesNotContain("NODE1", "RAW1");
        }
    }

    @Test
    void aNameRaisesAQuestionThatIsNeitherAWarningNorUnchecked() {
        DesignResult design = assess(REPLICA, "").recommended();

        assertThat(design.coverage().questions())
                .extracting(WorkloadQuestion::kind, WorkloadQuestion::names)
                .containsExactlyInAnyOrder(
                        tuple(Workload.Kind.EXCHANGE, List.of("EXCH1")),
                        tuple(Workload.Kind.SQL_SERVER, List.of("SQL1")));
        assertThat(design.questions()).isEmpty();
        assertThat(design.unchecked()).noneMatch(check -> check.text().contains("EXCH1"));
        assertThat(design.checks(CheckOutcome.WARNING))
                .noneMatch(check -> check.rule().startsWith("DCV-"));
    }

    @Test
    void aGroupOfTheirOwnGetsAnotherTechnology() {
        DesignResult design = assess(REPLICA, "workloads: [{name: Nodes, kind: guestCluster, match: ['NODE*']}]")
                .recommended();

        assertThat(design.requirements())
                .filteredOn(verdict -> verdict.need() == Need.SITE_DISASTER)
                .extracting(
                        verdict -> verdict.technology().orElseThrow(),
                        verdict -> verdict.coverage().qualifier())
                .containsExactly(
                        tuple(Technology.APPLICATION_AVAILABILITY, ""),
                        tuple(Technology.HYPER_V_REPLICA, " for 7 of 8 VMs"));
    }

    @Test
    void aDisabledRuleIsListedAsNotChecked() {
        DesignResult design = assess(REPLICA, "off: [DCV-001]").recommended();

        assertThat(design.coverage().unprotected()).isEmpty();
        assertThat(design.unchecked()).anyMatch(check -> check.rule().equals("DCV-001"));
    }
}
