package io.faultline.planning.workshop.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.UnitPrices;
import io.faultline.coordination.gate.TestGates;
import io.faultline.coordination.gate.WorkOwner;
import io.faultline.coordination.gate.WorkSteps;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.Report;
import io.faultline.planning.report.ReportMarkdown;
import io.faultline.planning.workshop.BrowserToken;
import io.faultline.planning.workshop.TierRule;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.planning.workshop.WorkshopServicesFixture;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@Tag("long")
class WorkshopRecordTest {

    private final AccountRoom accounts = new AccountRoom();
    private final WorkshopServicesFixture services = new WorkshopServicesFixture(accounts);
    private final Deque<WorkSteps> steps = new ArrayDeque<>();
    private final DesignCalculator calculator = new DesignCalculator(
            Advisor.shipped(), new ScenarioAnalyses(new SimulationQueue(TestGates.stepping(steps::add))));
    private final WorkshopId id;

    WorkshopRecordTest() {
        accounts.actAs(accounts.guests.create());
        id = services.facilitation.create("Plan");
        services.facilitation.importInventory(
                id,
                TestInventories.of(
                        Stream.of("A1", "A2", "B1", "C1")
                                .map(name -> TestInventories.host(name, name.substring(0, 1), 64))
                                .toList(),
                        Stream.of("A1", "A2", "B1", "C1")
                                .map(host -> TestInventories.vm("vm" + host, host, 4))
                                .toList()));
    }

    @AfterEach
    void signOut() {
        accounts.actAsNobody();
    }

    @Test
    void pricesReachTheRecordWithoutANewRevisionOrAssessment() {
        WorkshopDesigns before = designs();
        var prices = new UnitPrices("EUR", Map.of("datacenterCorePack", BigDecimal.TEN), Map.of(), List.of());
        services.facilitation.editScenario(id, given -> given.withPrices(prices));

        assertThat(inputs().revision()).isEqualTo(before.inputs().revision());
        assertThat(designs().job()).containsSame(before.job().orElseThrow());
        assertThat(record(before))
                .contains("640.00 EUR", "datacenterCorePack: 10")
                .doesNotContain("combined load");

        services.facilitation.editScenario(id, given -> given.with("witness", "yes"));
        assertThat(inputs().revision()).isGreaterThan(before.inputs().revision());
        assertThat(inputs().given().prices()).isEqualTo(prices);
    }

    @Test
    void theRecordListsAllClustersAndWarnsOfASharedSecondSite() {
        services.facilitation.setOptions(id, new EnvironmentOptions("B", false, "C"));
        assertThat(calculator.overview(inputs(), (_, _) -> {}).warnings()).isEmpty();
        services.facilitation.setOptions(id, new EnvironmentOptions("A", false, "C"));
        String warning = "Not checked: the combined load of A and B on their second site, C.";

        assertThat(calculator.overview(inputs(), (_, _) -> {}).warnings()).containsOnlyKeys("A", "B");
        assertThat(record(designs()))
                .containsSubsequence("one of 3 in the inventory", warning, "## Appendix", "## All clusters", warning)
                .containsSubsequence("## All clusters", "| A | 2 | 2 | C |", "| B | 1 | 1 | C |", "| C | 1 | 1 |");
    }

    @Test
    void onlyTheDownloadListsAllClusters() {
        Report report = report(designs());

        assertThat(ReportMarkdown.write(report)).contains("## All clusters");
        assertThat(ReportMarkdown.write(report.asPrinted())).doesNotContain("All clusters");
    }

    @Test
    void theAppendixLeavesTodayUnknownUntilReplicationIsRuledOut() {
        services.facilitation.editScenario(
                id,
                given -> given.withDemands(
                        Scenario.of("test.yaml", "format: faultline/scenario/1\nneeds: { siteDisaster: { rpo: 15m } }")
                                .demands()));
        assertThat(record(designs()))
                .contains("| Site failure | Unknown | Are the VMs replicated")
                .doesNotContain("Not met (assumed)");

        services.facilitation.editScenario(id, given -> given.with("secondSite", "no"));
        assertThat(record(designs())).doesNotContain("| Site failure | Unknown |");
    }

    private String record(WorkshopDesigns designs) {
        return ReportMarkdown.write(report(designs));
    }

    private Report report(WorkshopDesigns designs) {
        ScenarioAnalysis analysis = designs.job().orElseThrow().analysis();
        while (analysis.progress().proofs().isEmpty()) {
            analysis.step();
        }
        var draft = new RecordDraft(new FailureSweeps(new SimulationQueue(TestGates.stepping(steps::add))), designs, 0);
        var writer = new RecordWriter(services.workshops, services.facilitation, id, draft);
        var findings = draft.findings(WorkOwner.SERVER, calculator, _ -> {}, (_, _) -> {});
        while (!steps.isEmpty()) {
            if (!steps.element().next()) {
                steps.remove();
            }
        }
        int version = writer.freeze(findings.join(), _ -> DecisionNotes.NONE);
        return services.workshops.report(id, version, BrowserToken.NONE).orElseThrow();
    }

    private WorkshopDesigns designs() {
        return calculator.designs(inputs(), (_, _) -> {});
    }

    private WorkshopInputs inputs() {
        return services.workshops.inputs(id, BrowserToken.NONE);
    }

    @Test
    void aTierFilterFindsAVmByItsNameInTheInventory() {
        services.facilitation.importInventory(
                id,
                TestInventories.of(
                        List.of(TestInventories.host("A1", "A", 64)), List.of(TestInventories.vm("web|01", "A1", 4))));
        var vm = inputs().vms().getFirst();

        assertThat(Stream.of("web|01", "web|*", "web_01", "web|02")
                        .map(filter -> new TierRule("A", filter, "Gold").matches(vm, "")))
                .containsExactly(true, true, true, false);
    }
}
