package io.faultline.planning.report;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.planning.assessment.current.CurrentCluster;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.current.SizingFigure;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.simulation.Proof;
import io.faultline.planning.status.ClusterAssessment;
import io.faultline.planning.status.TodayColumn;
import io.faultline.testing.SharedAssessments;
import io.faultline.testing.TestOutcomes;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/// Reports for tests, with fixed failure results.
public final class TestReports {

    static final String MARKUP = "=1+1 <b>*x*</b> | \"y\"";

    /// A workshop's record of two hosts and four VMs, of which one is a template.
    public static final Report WORKSHOP = workshop();

    private TestReports() {}

    static Scenario scenario(String yaml) {
        return Scenario.of("test.yaml", "format: faultline/scenario/1\n" + yaml);
    }

    static Report of(Scenario scenario, Optional<EnvironmentFindings> findings, DecisionNotes notes) {
        return TestReports.write(
                scenario, SharedAssessments.of(scenario).allDesigns(), 0, Optional.empty(), List.of(), findings, notes);
    }

    /// Writes a record as the product does, with the built-in rules and the default seed.
    public static Report write(
            Scenario scenario,
            List<DesignResult> designs,
            int selected,
            Optional<DesignProof> proof,
            List<Threshold> thresholds,
            Optional<EnvironmentFindings> findings,
            DecisionNotes notes) {
        var rules = new Assessor(Advisor.shipped());
        Optional<TodayColumn> today = findings.map(found -> TodayColumn.of(
                        new ClusterAssessment(CurrentCluster.of(found.environment(), Optional.empty(), rules), rules),
                        List.of()))
                .orElseGet(() -> TodayColumn.of(scenario, rules));
        return DecisionReport.write(scenario, designs, selected, proof, thresholds, findings, today, notes, Proof.SEED);
    }

    private static Report workshop() {
        InventoryVm.Settings settings = InventoryVm.Settings.UNKNOWN;
        Environment environment = TestInventories.environment(
                TestInventories.of(
                        List.of(TestInventories.host("esx1", "Prod", 256), TestInventories.host("esx2", "Prod", 256)),
                        List.of(
                                TestInventories.vm("SQL1", "esx1", 64),
                                TestInventories.vm("007", "esx1", null, InventoryVm.Status.RUNNING, settings),
                                TestInventories.vm("=1+1", "esx2", 8),
                                TestInventories.vm("Golden", "esx2", null, InventoryVm.Status.TEMPLATE, settings))),
                """
                needs: {unplannedHostFailure: {rto: 10m}}
                workloads: [{name: Gold, kind: sqlServer, match: ['SQL*']}]
                """);
        VmOutcome lost = TestOutcomes.vm(
                "SQL1",
                "Gold",
                Optional.empty(),
                Duration.ZERO,
                "",
                VmOutcome.Target.MISSED,
                "No host has 64 GB free.");
        VmOutcome back = TestOutcomes.vm(
                "SQL1",
                "Gold",
                Optional.of(Duration.ofMillis(295_500)),
                Duration.ZERO,
                "esx2",
                VmOutcome.Target.MET,
                "");
        VmOutcome restored = new VmOutcome(
                "SQL1",
                "Gold",
                Optional.empty(),
                Duration.ZERO,
                "",
                VmOutcome.Target.NONE,
                "Backup.",
                Duration.ZERO,
                false,
                Optional.empty());
        EnvironmentFindings findings = findings(
                environment,
                List.of(
                        new SizingFigure(
                                SizingFigure.Kind.MEMORY, Optional.of("8 GB short"), "Without the largest host.", true),
                        new SizingFigure(SizingFigure.Kind.BANDWIDTH, Optional.empty(), "No write rates.", false)),
                List.of(failure(SingleFailure.Kind.HOST, "esx1", lost)),
                List.of(
                        failure(SingleFailure.Kind.HOST, "esx1", back),
                        failure(SingleFailure.Kind.SITE, "Lyon", restored)));
        return of(
                environment.scenario(),
                Optional.of(findings),
                new DecisionNotes(
                        "> Contoso",
                        Optional.of(LocalDate.of(2026, 12, 3)),
                        "Ada",
                        "Decided by cost.\n# No heading",
                        "Too slow.\u001b[2J",
                        Optional.empty(),
                        List.of(new DecisionNotes.Position(
                                "Grace", false, "prefers Backup", "> " + MARKUP + "\nsecond line")),
                        List.of(new DecisionNotes.Action(
                                "Order memory", "Linus", Optional.of(LocalDate.of(2027, 1, 15))))));
    }

    private static FailureResult failure(SingleFailure.Kind kind, String component, VmOutcome outcome) {
        return new FailureResult(new SingleFailure(kind, component), List.of(outcome), List.of(), "");
    }

    static EnvironmentFindings findings(
            Environment environment,
            List<SizingFigure> figures,
            List<FailureResult> current,
            List<FailureResult> design) {
        return new EnvironmentFindings(
                environment,
                Optional.empty(),
                figures,
                current,
                design,
                EnvironmentFindings.ONE_CLUSTER,
                PolicyCompliance.NONE);
    }
}
