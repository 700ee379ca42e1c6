package io.faultline.ui.workshop.today;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ApplicationContext;

/// The same rules judge the current state and the options.
@NullMarked
@Tag("essential")
class TodayAndOptionsTest extends TodayFixture {

    TodayAndOptionsTest(ApplicationContext beans) {
        super(beans);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "38 | policy: {}                    | CPU load reaches 95%",
                "38 | off: [DCU-002]                | ''",
                "26 | policy: {}                    | ''",
                "26 | policy: {headroomPercent: 40} | CPU headroom is below policy"
            })
    void anExceptionOrAPolicyChangesBothSteps(int busyCores, String setting, String finding) {
        SimulatedBrowser visitor = advisor(Scenario.of("test", """
                format: faultline/scenario/1
                needs: { unplannedHostFailure: yes }
                have: { hosts: 3, hostMemory: 256GB, vmMemory: 200GB, hostCores: 20, peakCpuCores: %d, oneCluster: yes,
                  sharedStorage: yes, witness: yes, secondSite: no, azure: no, buy: nothing }
                %s
                """.formatted(busyCores, setting)), FlowStep.TODAY);
        boolean fails = !finding.isEmpty();

        assertThat(TodayFixture.openFindings(visitor).text()).contains(finding);
        visitor.press("Close");
        assertThat(visitor.texts("h1").getFirst().contains("CPU is short")).isEqualTo(fails);
        assertThat(goTo(visitor, FlowStep.OPTIONS).text().contains("the peak CPU load is"))
                .isEqualTo(fails);
    }

    @Test
    void theHeadlineNamesTheRequirementThatIsNotMetToday() {
        var amd = new InventoryHost("b", "C", "", 64L << 30, "AMD EPYC 7543 32-Core Processor", 1, 32, 64, true);
        var inventory = TestInventories.of(
                List.of(TestInventories.host("a", "C", 64), amd), List.of(TestInventories.vm("app", "a", 8)));

        SimulatedBrowser owner = awaitText(workshop(inventory, FlowStep.TODAY), ", but host maintenance is not met.");

        assertThat(owner.texts(".resilience-row").getFirst()).contains("Host maintenance Not covered");
        assertThat(owner.texts(".resilience-row").get(5)).contains("Not compatible");
        assertThat(TodayFixture.openFindings(owner).text()).contains("CPU vendors are mixed");
    }

    @Test
    void aLimitOfThePolicyDoesNotFailAHostFailureThatTheVmsSurvive() {
        SimulatedBrowser owner = workshop(TestInventories.cluster(4, 40), FlowStep.TODAY);
        act(
                owner,
                state -> state.edit(given -> given.with("sharedStorage", "yes")
                        .with("witness", "yes")
                        .with("windows", "2019")
                        .withPolicy(Scenario.of(
                                        "p", "format: faultline/scenario/1\nneeds: {}\npolicy: {oldestWindows: 2022}")
                                .policy())));

        owner.await(
                () -> assertThat(owner.texts(".resilience-row").get(1)).contains("Host failure Covered", "Simulated:"));

        assertThat(owner.texts("h1").getFirst())
                .startsWith("The policy is violated")
                .doesNotContain("not met");
    }
}
